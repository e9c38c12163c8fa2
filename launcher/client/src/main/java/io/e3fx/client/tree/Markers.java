package io.e3fx.client.tree;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteEvent;

/** Shows a v3 {@linkplain KeyEntry#MARKER placeholder key} as the directory that it stands for. */
public final class Markers {
    private Markers() {}

    /** Converts a v3 entry to a tree node at the given path. A placeholder key becomes a directory. */
    public static KeyNode node(TreePath path, Stored entry) {
        return KeyEntry.isMarker(entry) ? new DirectoryNode(path, entry.modRevision()) : KeyNode.of(path, entry);
    }

    /** Converts a change of a v3 key to a tree event at the given path. */
    public static Event event(TreePath path, WriteEvent change) {
        return new Event(
                change.type(),
                change.label(),
                node(path, change.node()),
                change.prevNode().map(previous -> node(path, previous)));
    }
}
