package io.e3fx.app.session;

import io.e3fx.client.EtcdException;
import io.e3fx.client.lease.Lease;
import java.util.Optional;

/**
 * What has become of a lease that the user wanted to revoke. Immutable.
 *
 * @param lease the lease with its keys as last read
 * @param revision the revision that has deleted its keys; 0 if it was not revoked, or the response was lost
 */
public record Revocation(Lease lease, State state, long revision, Optional<EtcdException> failure) {

    public enum State {
        REVOKED,
        /** It had already expired, or another client had revoked it. */
        GONE,
        /** It was not revoked, because it has keys that the user has not seen. */
        CHANGED,
        /** It was not revoked, because of its own failure or that of another lease, or because the user has stopped. */
        KEPT,
        UNKNOWN
    }

    static Revocation of(Lease lease, State state) {
        return new Revocation(lease, state, 0, Optional.empty());
    }

    static Revocation failed(Lease lease, State state, EtcdException failure) {
        return new Revocation(lease, state, 0, Optional.of(failure));
    }

    /** Whether the lease may still exist. */
    public boolean mayRemain() {
        return state != State.REVOKED && state != State.GONE;
    }
}
