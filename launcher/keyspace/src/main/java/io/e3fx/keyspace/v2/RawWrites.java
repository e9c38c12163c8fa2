package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Response;
import io.e3fx.keyspace.request.ApiRequest;
import java.util.Optional;

/** Describes the v2 key writes that the user wrote by hand. */
public final class RawWrites {

    private RawWrites() {}

    /** The change that a write made; absent unless it succeeded. */
    public static Optional<WriteEvent> event(RawReply reply) {
        return V2Response.parse(reply).map(V2Response::event).map(Event::toWriteEvent);
    }

    public static Key key(ApiRequest.V2Write write) {
        return TreePath.of(write.path()).key();
    }
}
