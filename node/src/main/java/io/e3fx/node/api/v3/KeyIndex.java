package io.e3fx.node.api.v3;

import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds the readers of a key without a look at the others. All keys of a range begin alike, so the ranges stand by that
 * beginning, and a key is looked up once for each length of a beginning. Not thread-safe.
 *
 * @param <T> the readers
 */
final class KeyIndex<T> {
    /** Longer beginnings are cut, so that long keys cost no more than others. */
    private static final int MAX_BEGINNING_BYTES = 128;

    private final Map<ByteString, Map<T, KeyRange>> byBeginning = new HashMap<>();

    /** How many beginnings there are of each length. */
    private final int[] beginnings = new int[MAX_BEGINNING_BYTES + 1];

    private int size;

    /** Adds a reader that is not there yet. */
    void add(KeyRange keys, T reader) {
        size++;
        ByteString beginning = beginning(keys);
        byBeginning
                .computeIfAbsent(beginning, added -> {
                    beginnings[added.length()]++;
                    return HashMap.newHashMap(1);
                })
                .put(reader, keys);
    }

    /** Takes back {@link #add}; a missing reader is no error. */
    void remove(KeyRange keys, T reader) {
        byBeginning.computeIfPresent(beginning(keys), (beginning, readers) -> {
            size -= readers.remove(reader) == null ? 0 : 1;
            if (!readers.isEmpty()) {
                return readers;
            }
            beginnings[beginning.length()]--;
            return null;
        });
    }

    int size() {
        return size;
    }

    /** Passes on all readers of {@code key}. */
    void forEach(ByteString key, Consumer<? super T> consumer) {
        int longest = Math.min(key.length(), MAX_BEGINNING_BYTES);
        for (int length = 0; length <= longest; length++) {
            if (beginnings[length] > 0) {
                byBeginning.getOrDefault(key.first(length), Map.of()).forEach((reader, keys) -> {
                    if (keys.contains(key)) {
                        consumer.accept(reader);
                    }
                });
            }
        }
    }

    /** Passes on all readers. */
    void forEach(Consumer<? super T> consumer) {
        byBeginning.values().forEach(readers -> readers.keySet().forEach(consumer));
    }

    private static ByteString beginning(KeyRange keys) {
        ByteString beginning = keys.beginning();
        return beginning.first(Math.min(beginning.length(), MAX_BEGINNING_BYTES));
    }
}
