package io.e3fx.launcher.cluster.spec;

/** Thrown when an operation requires a running cluster, but the cluster is stopped. */
public final class NotRunningException extends ClusterException {

    public NotRunningException(String cluster) {
        super("cluster '" + cluster + "' is not running: start it with '" + ClusterName.commandLine("up", cluster)
                + "'");
    }
}
