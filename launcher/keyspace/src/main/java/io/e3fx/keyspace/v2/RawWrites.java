package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.kv.Action;

/** Parses raw requests that write v2 keys. */
public final class RawWrites {

    private static final String KEYS = "/v2/keys";

    private RawWrites() {}

    public static boolean isV2Write(RawRequest request) {
        return !request.isRead() && request.path().startsWith(KEYS);
    }

    public static Action action(RawRequest write) {
        return write.method().equals("DELETE") ? Action.DELETE : Action.SET;
    }

    public static Key key(RawRequest write) {
        return Key.of(write.path().substring(KEYS.length()));
    }
}
