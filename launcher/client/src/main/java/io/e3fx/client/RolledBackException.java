package io.e3fx.client;

/** The cluster has lost changes that it had reported, so the connection can no longer be used. */
public final class RolledBackException extends ClientException {
    private final transient ClusterIdentity.Rollback rollback;

    public RolledBackException(ClusterIdentity.Rollback rollback) {
        super(Reason.ROLLED_BACK, rollback.describe("revision") + ", as by a restore");
        this.rollback = rollback;
    }

    public ClusterIdentity.Rollback rollback() {
        return rollback;
    }
}
