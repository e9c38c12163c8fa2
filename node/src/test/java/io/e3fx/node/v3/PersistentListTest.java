package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistentListTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 63, 64, 65, 4096, 4097, 300_000})
    void preservesElementOrderAtAnySize(int size) {
        List<Integer> source = IntStream.range(0, size).boxed().toList();

        PersistentList<Integer> sequence = PersistentList.of(source);

        assertThat(sequence).hasSize(size);
        assertThat(sequence.equals(source)).isTrue();
        assertThat(sequence.partitionPoint(element -> element < size / 2)).isEqualTo(size / 2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomEditsMatchReferenceList(long seed) {
        Random random = new Random(seed);
        List<Integer> expected = new ArrayList<>();
        PersistentList<Integer> sequence = PersistentList.of(expected);
        for (int step = 0; step < 20_000; step++) {
            boolean isGrowing = step / 5000 % 2 == 0;
            int position = random.nextInt(expected.size() + 1);
            if (position == expected.size() || random.nextInt(10) < (isGrowing ? 6 : 2)) {
                expected.add(position, step);
                sequence = sequence.inserted(position, step);
            } else if (random.nextInt(4) == 0) {
                expected.set(position, step);
                sequence = sequence.replaced(position, step);
            } else {
                expected.remove(position);
                sequence = sequence.removed(position);
            }
            if (step % 500 == 0) {
                assertThat(sequence.equals(expected))
                        .as("seed %d, step %d", seed, step)
                        .isTrue();
            }
        }
        assertThat(sequence).isEqualTo(PersistentList.of(expected));
    }

    @Test
    void preservesElementsWhenUsedAsQueue() {
        PersistentList<Integer> sequence = PersistentList.of(List.of());
        for (int i = 0; i < 50_000; i++) {
            sequence = sequence.inserted(sequence.size(), i);
            if (i >= 1000) {
                sequence = sequence.removed(0);
            }
        }

        assertThat(sequence.equals(IntStream.range(49_000, 50_000).boxed().toList()))
                .isTrue();
    }

    @Test
    void isImmutable() {
        PersistentList<String> before = PersistentList.of(List.of("a", "b"));

        before.inserted(0, "x").replaced(1, "y").removed(2);

        assertThat(before).containsExactly("a", "b");
        assertThatThrownBy(() -> before.set(0, "x")).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void rejectsOutOfBoundsPositions() {
        PersistentList<String> one = PersistentList.of(List.of("a"));

        assertThatThrownBy(() -> one.get(1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> one.removed(1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> one.replaced(-1, "b")).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> one.inserted(2, "b")).isInstanceOf(IndexOutOfBoundsException.class);
    }
}
