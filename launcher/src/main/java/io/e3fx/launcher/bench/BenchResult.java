package io.e3fx.launcher.bench;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * How quickly questions were answered. Immutable.
 *
 * @param perSecond answers
 * @param p50Micros half of the answers took no longer
 * @param p99Micros 99 of 100 took no longer
 */
public record BenchResult(double perSecond, double p50Micros, double p99Micros) {

    /** The figures of the times of all answers; there is at least one. */
    static BenchResult of(double perSecond, int[] micros) {
        int[] sorted = micros.clone();
        Arrays.sort(sorted);
        return new BenchResult(perSecond, sorted[sorted.length / 2], sorted[(int) (sorted.length * 0.99)]);
    }

    /** The median of each figure over several rounds. */
    public static BenchResult median(List<BenchResult> rounds) {
        return new BenchResult(
                median(rounds, BenchResult::perSecond),
                median(rounds, BenchResult::p50Micros),
                median(rounds, BenchResult::p99Micros));
    }

    private static double median(List<BenchResult> rounds, ToDoubleFunction<BenchResult> figure) {
        double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
