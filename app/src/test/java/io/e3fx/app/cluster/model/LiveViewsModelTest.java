package io.e3fx.app.cluster.model;

import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After random faults, membership changes, grants and revokes, the members, the leases and the accounts of a tab equal
 * those of the cluster. {@code -De3fx.views.seed} and {@code -De3fx.views.seeds} select other seeds for the long run.
 */
class LiveViewsModelTest {

    private static final int ROUNDS = 3;
    private static final int STEPS_PER_ROUND = 14;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void viewsEqualTheCluster(long seed) throws Exception {
        check(seed);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void viewsEqualTheClusterWithMoreSeeds(long seed) throws Exception {
        check(seed);
    }

    static LongStream seeds() {
        long first = Long.getLong("e3fx.views.seed", 3);
        return LongStream.range(first, first + Long.getLong("e3fx.views.seeds", 20));
    }

    private void check(long seed) throws Exception {
        List<Step> steps = Step.random(seed, ROUNDS, STEPS_PER_ROUND);
        Optional<String> difference = run(seed, steps);
        if (difference.isEmpty()) {
            return;
        }
        // Drop ever smaller blocks of steps, but never the last check, while the run still fails.
        for (int size = steps.size() / 2; size > 0; size /= 2) {
            for (int end = steps.size() - 1; end >= size; end -= size) {
                List<Step> shorter = new ArrayList<>(steps);
                shorter.subList(end - size, end).clear();
                Optional<String> found = run(seed, shorter);
                if (found.isPresent()) {
                    steps = shorter;
                    difference = found;
                }
            }
        }
        fail("seed %d: %s%n%s", seed, steps, difference.get());
    }

    private Optional<String> run(long seed, List<Step> steps) throws Exception {
        try (KitCluster cluster = new KitCluster(seed);
                ViewsRun run = new ViewsRun(cluster, folder)) {
            return run.run(steps);
        }
    }
}
