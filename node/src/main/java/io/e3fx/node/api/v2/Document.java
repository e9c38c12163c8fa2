package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;

/** JSON of any length that is rendered piece by piece. Confined to one thread at a time. */
@FunctionalInterface
interface Document {
    /**
     * Renders the next part of the document. Stops at the end of the document, or once {@code out} holds at least
     * {@code targetBytes} bytes.
     *
     * @return whether the document is complete
     */
    boolean writeTo(JsonBytes out, int targetBytes);

    /**
     * Responds with 200 and this document. A document larger than one chunk is rendered while it is sent.
     *
     * @param initialCapacity the initial buffer size in bytes
     * @param chunkBytes the approximate number of bytes rendered at a time
     */
    default void respond(ServerExchange exchange, int initialCapacity, int chunkBytes) {
        JsonBytes chunk = new JsonBytes(initialCapacity);
        if (writeTo(chunk, chunkBytes)) {
            exchange.respond(200, ContentType.JSON, chunk.toBuffer());
            return;
        }
        exchange.respondLarge(ContentType.JSON, chunk.toBuffer(), () -> {
            chunk.truncate(0);
            boolean isLast = writeTo(chunk, chunkBytes);
            return new ServerExchange.Piece(chunk.toBuffer(), isLast);
        });
    }
}
