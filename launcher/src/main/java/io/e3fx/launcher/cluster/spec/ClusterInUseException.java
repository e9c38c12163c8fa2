package io.e3fx.launcher.cluster.spec;

/** Thrown when the cluster is already owned by another process, or by another {@code LocalCluster} in this one. */
public final class ClusterInUseException extends ClusterException {

    public ClusterInUseException(ClusterRejection rejection) {
        super(rejection);
    }
}
