package io.e3fx.app.local;

import io.e3fx.launcher.cluster.spec.ClusterException;
import java.util.Optional;

/** A blocking operation on a local cluster. */
@FunctionalInterface
interface ClusterChange<C> {

    void apply(C cluster) throws ClusterException, InterruptedException;

    /** Runs the operation and returns the error message if it failed. An interruption is not a failure. */
    default Optional<String> attempt(C cluster, ClusterTexts texts) {
        try {
            apply(cluster);
        } catch (ClusterException failure) {
            return Optional.of(texts.message(failure));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}
