package io.e3fx.app.local;

import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSpec;

/** What the user has asked a new cluster to be. It is kept until a start succeeds, so that a retry repeats it. */
@FunctionalInterface
public interface ClusterRequest {
    /** Starts an existing cluster as it is, or creates one of three members. */
    ClusterRequest ANY = () -> ClusterSpec.ANY;

    /** Returns the settings for one attempt. The caller closes their seed. Blocks. */
    ClusterSpec spec() throws ClusterException, InterruptedException;

    /** Deletes the request's temporary files. Blocks. */
    default void discard() {}
}
