package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Runs the steps of the members' AOT training. On a busy machine, any request can time out or meet an election, and a
 * cache that lacks one step is much better than none.
 *
 * @param awaitReady waits until the cluster is ready, and fails if it is broken
 * @param warnings receives a message for each skipped step
 */
record TrainingSteps(Step awaitReady, Consumer<String> warnings) {
    static final int MAX_ATTEMPTS = 3;

    @FunctionalInterface
    interface Step {
        void run() throws EtcdException, ClusterException, IOException, InterruptedException;
    }

    /** Repeats a step that fails, and finally skips it. Fails if the cluster does not recover. */
    void run(Step step) throws EtcdException, ClusterException, IOException, InterruptedException {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            try {
                step.run();
                return;
            } catch (EtcdException | ClusterException | IOException e) {
                awaitReady.run();
                if (attempt == MAX_ATTEMPTS) {
                    warnings.accept("skipped a step of the members' AOT training: " + e.getMessage());
                }
            }
        }
    }
}
