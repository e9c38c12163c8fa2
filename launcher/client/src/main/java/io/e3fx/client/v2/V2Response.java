package io.e3fx.client.v2;

import io.e3fx.client.http.JsonBody;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.tree.Event;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The body of a successful response from {@code /v2/keys}. Immutable. */
public record V2Response(Action action, V2Node node, Optional<V2Node> prevNode) {

    /** Parses a raw reply; absent if the request failed or was not for a key, or the body was truncated. */
    public static Optional<V2Response> parse(RawReply reply) {
        byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
        if (!reply.isSuccess() || bytes.length == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonBody.read(new ByteArrayInputStream(bytes), bytes.length, KeysCodec::response));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    public Event event() {
        return new Event(action.type(), action.wireName(), node.entry(), prevNode.map(V2Node::entry));
    }
}
