package io.e3fx.app.keys.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Nodes and events for tests. */
public final class KeyNodes {

    private KeyNodes() {}

    public static KeyRow key(String key, String value, long modRevision) {
        return new KeyRow(
                TreePath.of(key),
                Optional.of(Bytes.of(value)),
                Optional.empty(),
                Optional.empty(),
                modRevision,
                modRevision);
    }

    public static KeyRow expiring(String key, String value, long modRevision, Instant expiration) {
        return new KeyRow(
                TreePath.of(key),
                Optional.of(Bytes.of(value)),
                Optional.of(expiration),
                Optional.of(Duration.ofSeconds(1)),
                modRevision,
                modRevision);
    }

    public static DirectoryNode directory(String key, long modRevision, KeyNode... children) {
        return new DirectoryNode(TreePath.of(key), Optional.empty(), Optional.empty(), modRevision, modRevision);
    }

    /** Returns the ID of the tree line that shows a key or directory. */
    public static LineId line(String key) {
        return LineId.of(TreePath.of(key));
    }

    /** Formats the ID of a tree line for assertions. */
    public static String text(LineId id) {
        return id.key() + (id.isPlaceholder() ? "//remark" : "");
    }

    public static Event set(KeyNode node) {
        return Event.put(node, Optional.empty());
    }

    public static Event removal(String label, String key, boolean isDirectory, long modRevision) {
        KeyNode node = isDirectory
                ? new DirectoryNode(TreePath.of(key), Optional.empty(), Optional.empty(), modRevision, 1)
                : new KeyRow(TreePath.of(key), Optional.empty(), Optional.empty(), Optional.empty(), modRevision, 1);
        return new Event(EventType.DELETE, label, node, Optional.empty());
    }
}
