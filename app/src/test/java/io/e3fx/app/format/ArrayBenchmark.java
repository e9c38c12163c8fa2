package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the CPU time of comparing two arrays in which every element has changed. */
class ArrayBenchmark {

    private static final int ELEMENTS = 10_000;
    private static final int WARM_UP_ROUNDS = 6;
    private static final int ROUNDS = 9;

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'host':'n%d','port':%d}",
                "{'service':'n%d','port':%d}",
                "{'id':%d,'update_time':%d}",
                "['n%d',%d]"
            })
    void comparesChangedElements(String form) {
        Bytes before = array(form, 1);
        Bytes after = array(form, 2);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long[] millis = new long[WARM_UP_ROUNDS + ROUNDS];
        for (int round = 0; round < millis.length; round++) {
            long startNanos = threads.getCurrentThreadCpuTime();
            ValueChange change = ValueChange.between(Key.EMPTY, before, after);
            millis[round] = (threads.getCurrentThreadCpuTime() - startNanos) / 1_000_000;
            assertThat(change)
                    .isInstanceOfSatisfying(
                            ValueChange.Fields.class,
                            fields -> assertThat(fields.count()).isEqualTo(ELEMENTS));
        }
        double median = GoalChecks.median(Arrays.copyOfRange(millis, WARM_UP_ROUNDS, millis.length));
        System.out.printf("%s: first %d ms, median %.0f ms%n", form, millis[0], median);
        goals.addMillis(Goal.ARRAY_COMPARISON, median);
    }

    private static Bytes array(String form, int value) {
        return Bytes.of(IntStream.range(0, ELEMENTS)
                .mapToObj(i -> form.formatted(i, value))
                .toList()
                .toString()
                .replace('\'', '"'));
    }
}
