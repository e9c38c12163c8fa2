package io.e3fx.app.session.history;

import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;

/** A write to a key, without its values. */
public record KeyChange(TreePath key, long revision, boolean isCreate, boolean isDelete) {

    public static KeyChange of(Event event) {
        TreePath key = event.node().path();
        return new KeyChange(key.isOwnKey() ? key.parent() : key, event.revision(), event.isCreate(), event.isDelete());
    }

    public boolean affects(TreePath path) {
        return key.bytes().equals(path.bytes()) || key.isAtOrBelow(path);
    }
}
