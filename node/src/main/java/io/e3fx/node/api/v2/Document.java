package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;

/** JSON of any length that is rendered piece by piece. Confined to one thread at a time. */
@FunctionalInterface
interface Document {
    /** Writes on until all is written (true) or {@code out} holds {@code enough} bytes or more (false). */
    boolean writeTo(JsonBytes out, int enough);

    /**
     * Answers 200 with it: at once if it is short, else the rest is rendered while it is sent.
     *
     * @param room about how many bytes a short one has
     * @param chunkBytes about how many bytes are rendered at a time
     */
    default void answer(ServerExchange exchange, int room, int chunkBytes) {
        JsonBytes chunk = new JsonBytes(room);
        if (writeTo(chunk, chunkBytes)) {
            exchange.answer(200, ContentType.JSON, chunk.toBuffer());
            return;
        }
        exchange.answerLong(ContentType.JSON, chunk.toBuffer(), () -> {
            chunk.truncate(0);
            boolean isLast = writeTo(chunk, chunkBytes);
            return new ServerExchange.Piece(chunk.toBuffer(), isLast);
        });
    }
}
