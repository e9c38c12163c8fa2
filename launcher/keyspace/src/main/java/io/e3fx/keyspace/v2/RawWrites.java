package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Response;
import java.util.Optional;

/** Parses raw requests that write v2 keys. */
public final class RawWrites {

    private static final String KEYS = "/v2/keys";

    private RawWrites() {}

    public static boolean isV2Write(RawRequest request) {
        return !request.isRead() && request.path().startsWith(KEYS);
    }

    /** The change that a request made; absent unless it was a successful v2 write. */
    public static Optional<WriteEvent> event(RawRequest request, RawReply reply) {
        return isV2Write(request)
                ? V2Response.parse(reply).map(V2Response::event).map(Event::toWriteEvent)
                : Optional.empty();
    }

    public static EventType type(RawRequest write) {
        return write.method().equals("DELETE") ? EventType.DELETE : EventType.PUT;
    }

    public static Key key(RawRequest write) {
        return TreePath.of(write.path().substring(KEYS.length())).key();
    }
}
