package io.e3fx.node.api.v3;

import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds the watchers whose range contains a key, without scanning all watchers. Each range is indexed by the common
 * prefix of its keys. A search does one lookup for each prefix length in the index. Not thread-safe.
 *
 * @param <T> the watcher type
 */
final class KeyIndex<T> {
    /** The maximum length of an indexed prefix. Longer ones are truncated, to limit the number of lookups per key. */
    private static final int MAX_PREFIX_BYTES = 128;

    private final Map<ByteString, Map<T, KeyRange>> byPrefix = new HashMap<>();

    /** The number of prefixes of each length. */
    private final int[] prefixCounts = new int[MAX_PREFIX_BYTES + 1];

    private int size;

    /** Adds a watcher, which must not be present yet. */
    void add(KeyRange keys, T watcher) {
        size++;
        ByteString prefix = prefix(keys);
        byPrefix.computeIfAbsent(prefix, added -> {
                    prefixCounts[added.length()]++;
                    return HashMap.newHashMap(1);
                })
                .put(watcher, keys);
    }

    /** Removes a watcher if it is present. */
    void remove(KeyRange keys, T watcher) {
        byPrefix.computeIfPresent(prefix(keys), (prefix, readers) -> {
            size -= readers.remove(watcher) == null ? 0 : 1;
            if (!readers.isEmpty()) {
                return readers;
            }
            prefixCounts[prefix.length()]--;
            return null;
        });
    }

    int size() {
        return size;
    }

    /** Visits each watcher whose range contains {@code key}. */
    void forEach(ByteString key, Consumer<? super T> consumer) {
        int longest = Math.min(key.length(), MAX_PREFIX_BYTES);
        for (int length = 0; length <= longest; length++) {
            if (prefixCounts[length] > 0) {
                byPrefix.getOrDefault(key.first(length), Map.of()).forEach((watcher, keys) -> {
                    if (keys.contains(key)) {
                        consumer.accept(watcher);
                    }
                });
            }
        }
    }

    /** Visits all watchers. */
    void forEach(Consumer<? super T> consumer) {
        byPrefix.values().forEach(readers -> readers.keySet().forEach(consumer));
    }

    private static ByteString prefix(KeyRange keys) {
        ByteString prefix = keys.commonPrefix();
        return prefix.first(Math.min(prefix.length(), MAX_PREFIX_BYTES));
    }
}
