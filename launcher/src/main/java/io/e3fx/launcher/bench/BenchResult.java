package io.e3fx.launcher.bench;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The throughput and latency of a benchmark run.
 *
 * @param perSecond responses per second
 * @param p50Micros the median latency
 * @param p99Micros the 99th percentile of the latency
 */
public record BenchResult(double perSecond, double p50Micros, double p99Micros) {

    /** Computes the percentiles of the given latencies, which must not be empty. */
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

    private static double median(List<BenchResult> rounds, ToDoubleFunction<BenchResult> metric) {
        double[] sorted = rounds.stream().mapToDouble(metric).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
