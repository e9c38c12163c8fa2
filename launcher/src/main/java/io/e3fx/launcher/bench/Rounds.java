package io.e3fx.launcher.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The number and length of the rounds in which a workload is measured.
 *
 * @param count the number of measured rounds; an additional warm-up round runs first
 * @param duration the duration of one round on one cluster
 */
public record Rounds(int count, Duration duration) {

    public Rounds {
        if (count < 1 || !duration.isPositive()) {
            throw new IllegalArgumentException("the number of rounds and their duration must be positive");
        }
    }

    /**
     * Runs the rounds, and returns each cluster's median result. Each round measures all clusters, one after another.
     */
    public List<BenchResult> measure(List<MeasuredCluster> clusters, Load load, int connections)
            throws IOException, InterruptedException {
        List<Generator> generators = new ArrayList<>();
        List<List<BenchResult>> results = new ArrayList<>();
        try {
            for (MeasuredCluster cluster : clusters) {
                generators.add(cluster.prepare(load, connections));
                results.add(new ArrayList<>());
            }
            for (int round = 0; round <= count; round++) {
                for (int i = 0; i < clusters.size(); i++) {
                    BenchResult result = generators.get(i).send(duration);
                    if (round > 0) {
                        results.get(i).add(result);
                    }
                }
            }
        } finally {
            for (Generator generator : generators) {
                generator.close();
            }
        }
        return results.stream().map(BenchResult::median).toList();
    }
}
