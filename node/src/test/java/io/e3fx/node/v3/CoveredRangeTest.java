package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares range coverage with a brute-force check of individual keys. */
class CoveredRangeTest {
    private static final List<String> LETTERS = List.of("", "\0", "a", "b", "\u007f");

    /** The keys at which the tested ranges begin and end. */
    private static final List<ByteString> BOUNDS = LETTERS.stream()
            .flatMap(one -> LETTERS.stream().map(other -> one + other))
            .distinct()
            .map(ByteString::of)
            .toList();

    /**
     * The keys for the brute-force check: each of the {@code BOUNDS} and the key directly after it. This puts a key
     * into every gap between two bounds.
     */
    private static final List<ByteString> KEYS = BOUNDS.stream()
            .flatMap(bound -> Stream.of(bound, bound.successor()))
            .filter(key -> !key.isEmpty())
            .toList();

    @Test
    void rangeIsCoveredIfAllItsKeysAreCovered() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        int covered = 0;
        for (int i = 0; i < 50_000; i++) {
            KeyRange wanted = range(random);
            List<KeyRange> others = Stream.generate(() -> range(random))
                    .limit(random.nextInt(5))
                    .sorted()
                    .toList();
            boolean expected = KEYS.stream()
                    .filter(wanted::contains)
                    .allMatch(key -> others.stream().anyMatch(each -> each.contains(key)));

            assertThat(wanted.isCoveredBy(others))
                    .as("seed %d: %s by %s", seed, wanted, others)
                    .isEqualTo(expected);
            covered += expected && !others.isEmpty() ? 1 : 0;
        }
        assertThat(covered).isBetween(5_000, 45_000);
    }

    private static KeyRange range(Random random) {
        return new KeyRange(BOUNDS.get(random.nextInt(BOUNDS.size())), BOUNDS.get(random.nextInt(BOUNDS.size())));
    }
}
