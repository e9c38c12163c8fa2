package io.e3fx.app.awkward;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.node.v3.KeyValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The model from which the tests compute the expected keys; it has no directories. Names and values are Latin-1
 * strings, which have one character per byte.
 */
final class FlatKeys {

    /** A placeholder for the ID of any lease that the feature under test has granted. */
    static final long NEW_LEASE = -1;

    record Entry(String value, long lease) {}

    private FlatKeys() {}

    static Map<String, Entry> of(List<KeyValue> entries) {
        Map<String, Entry> keys = new TreeMap<>();
        entries.forEach(entry -> keys.put(name(entry), entry(entry)));
        return keys;
    }

    static Map<String, Entry> filter(Map<String, Entry> keys, Predicate<String> isWanted) {
        Map<String, Entry> wanted = new TreeMap<>(keys);
        wanted.keySet().removeIf(isWanted.negate());
        return wanted;
    }

    static Predicate<String> atOrBelow(String path) {
        return name -> path.equals("/") || name.equals(path) || name.startsWith(path + "/");
    }

    static String name(KeyValue entry) {
        return text(entry.key().unsafeArray());
    }

    static String name(TreePath key) {
        return text(key.bytes().toArray());
    }

    static Entry entry(KeyValue stored) {
        return new Entry(text(stored.value().unsafeArray()), stored.lease());
    }

    static Entry entry(KeyNode node) {
        return new Entry(text(node.value().orElseThrow().toArray()), node.lease());
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static TreePath key(String name) {
        return TreePath.of(Bytes.of(name.getBytes(StandardCharsets.ISO_8859_1)), TreePath.SLASH);
    }
}
