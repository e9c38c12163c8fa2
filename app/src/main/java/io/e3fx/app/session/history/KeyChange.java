package io.e3fx.app.session.history;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Event;

/** A write to a key, without its values. */
public record KeyChange(Key key, long revision, boolean isCreate, boolean isDelete) {

    public static KeyChange of(Event event) {
        Key key = event.node().key();
        return new KeyChange(key.isOwn() ? key.parent() : key, event.revision(), event.isCreate(), event.isDelete());
    }

    public boolean affects(Key path) {
        return key.bytes().equals(path.bytes()) || key.isAtOrBelow(path);
    }
}
