package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class KeyIndexTest {
    private static final int LONG = 200;

    private final Random random = new Random(1);
    private final KeyIndex<Integer> index = new KeyIndex<>();

    @Test
    void findsOnlyReadersWhoseRangeContainsKey() {
        Map<Integer, KeyRange> readers = new HashMap<>();
        int found = 0;
        for (int i = 0; i < 3000; i++) {
            int reader = random.nextInt(100);
            KeyRange wanted = readers.remove(reader);
            if (wanted == null) {
                KeyRange keys = new KeyRange(key(), random.nextBoolean() ? ByteString.EMPTY : key());
                readers.put(reader, keys);
                index.add(keys, reader);
            } else {
                index.remove(wanted, reader);
                index.remove(wanted, reader);
            }
            ByteString key = key();
            Set<Integer> expected = readers.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(key))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
            assertThat(readersOf(key)).as("step %d, %s", i, key).isEqualTo(expected);
            assertThat(index.size()).isEqualTo(readers.size());
            found += expected.size();
        }
        assertThat(found).isGreaterThan(3000);
    }

    private Set<Integer> readersOf(ByteString key) {
        Set<Integer> readers = new HashSet<>();
        index.forEach(key, readers::add);
        return readers;
    }

    /**
     * Returns a random key from a small alphabet that includes the zero byte. Some keys are longer than the longest
     * prefix that the index stores.
     */
    private ByteString key() {
        String start = random.nextInt(4) == 0 ? "a".repeat(LONG) : "";
        return ByteString.of(start
                + random.ints(random.nextInt(4), 0, 3)
                        .mapToObj(letter -> "\0ab".substring(letter, letter + 1))
                        .collect(Collectors.joining()));
    }
}
