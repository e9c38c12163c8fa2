package io.e3fx.app.keys.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Event;
import io.e3fx.client.kv.KeyNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Nodes and events for tests. */
public final class KeyNodes {

    private KeyNodes() {}

    public static KeyNode key(String key, String value, long modRevision) {
        return new KeyNode(
                Key.of(key),
                Optional.of(Bytes.of(value)),
                false,
                Optional.empty(),
                Optional.empty(),
                modRevision,
                modRevision);
    }

    public static KeyNode expiring(String key, String value, long modRevision, Instant expiration) {
        return new KeyNode(
                Key.of(key),
                Optional.of(Bytes.of(value)),
                false,
                Optional.of(expiration),
                Optional.of(Duration.ofSeconds(1)),
                modRevision,
                modRevision);
    }

    public static KeyNode directory(String key, long modRevision, KeyNode... children) {
        return new KeyNode(
                Key.of(key), Optional.empty(), true, Optional.empty(), Optional.empty(), modRevision, modRevision);
    }

    /** The line of a key or directory. */
    public static LineId line(String key) {
        return LineId.of(Key.of(key));
    }

    /** Formats a line ID for assertions. */
    public static String text(LineId id) {
        return id.key() + (id.isPlaceholder() ? "//remark" : "");
    }

    public static Event set(KeyNode node) {
        return Event.put(node, Optional.empty());
    }

    public static Event removal(String label, String key, boolean isDirectory, long modRevision) {
        KeyNode node = new KeyNode(
                Key.of(key), Optional.empty(), isDirectory, Optional.empty(), Optional.empty(), modRevision, 1);
        return new Event(Event.Type.DELETE, label, node, Optional.empty());
    }
}
