package io.e3fx.client;

/** The cluster is at an earlier revision than before, so the connection can no longer be used. */
public final class RolledBackException extends ClientException {
    private final transient ClusterIdentity.Rollback rollback;

    public RolledBackException(ClusterIdentity.Rollback rollback) {
        super(
                Reason.ROLLED_BACK,
                "the cluster was rolled back from revision " + rollback.fromIndex() + " to " + rollback.toIndex()
                        + ", as by a restore");
        this.rollback = rollback;
    }

    public ClusterIdentity.Rollback rollback() {
        return rollback;
    }
}
