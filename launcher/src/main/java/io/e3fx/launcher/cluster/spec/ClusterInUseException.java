package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.transport.Endpoint;
import java.util.List;

/** Thrown when the cluster is already owned by another process, or by another {@code LocalCluster} in this one. */
public final class ClusterInUseException extends ClusterException {

    private static final long serialVersionUID = 1L;

    private final transient List<Endpoint> endpoints;

    public ClusterInUseException(ClusterRejection rejection, List<Endpoint> endpoints) {
        super(rejection);
        this.endpoints = List.copyOf(endpoints);
    }

    /** The client URLs of the members; empty when the owner has not written them yet. */
    public List<Endpoint> endpoints() {
        return endpoints;
    }
}
