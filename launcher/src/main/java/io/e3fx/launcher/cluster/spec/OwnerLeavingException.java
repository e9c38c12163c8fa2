package io.e3fx.launcher.cluster.spec;

/** Thrown by an owner that is releasing its cluster. The command was not executed, so it can be repeated. */
public final class OwnerLeavingException extends ClusterException {

    public OwnerLeavingException() {
        super("the cluster was closed by its owner: try again");
    }
}
