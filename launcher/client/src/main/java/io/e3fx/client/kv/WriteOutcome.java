package io.e3fx.client.kv;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import java.util.Optional;

/** The outcome of a write. Immutable. */
public sealed interface WriteOutcome {
    static WriteOutcome of(EtcdException failure) {
        return failure.is(EtcdException.Reason.OUTCOME_UNKNOWN) ? new Unknown(failure) : new Rejected(failure);
    }

    /** The outcome of a write whose thread was interrupted. Restores the interrupt status. */
    static WriteOutcome interrupted() {
        Thread.currentThread().interrupt();
        return new Unknown(
                new ClientException(EtcdException.Reason.OUTCOME_UNKNOWN, "the connection was closed by the app"));
    }

    /** Whether the write was rejected because its lease no longer exists. */
    default boolean isLeaseGone() {
        return this instanceof Rejected(var failure) && failure.is(EtcdException.Reason.LEASE_NOT_FOUND);
    }

    record Applied(WriteEvent event) implements WriteOutcome {}

    /** The write was certainly not applied. */
    record Rejected(EtcdException failure) implements WriteOutcome {}

    /**
     * The guard did not hold.
     *
     * @param current the entry that was found instead; absent if the key does not exist, and for a prefix delete
     */
    record Conflict(Key key, Optional<Stored> current) implements WriteOutcome {}

    /** The write was sent, but no response arrived. It may have been applied, or may be applied later. */
    record Unknown(EtcdException failure) implements WriteOutcome {}
}
