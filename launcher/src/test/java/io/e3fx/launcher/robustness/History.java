package io.e3fx.launcher.robustness;

import java.util.List;
import java.util.Optional;

/**
 * A record of what the clients sent and received. All times are from one monotonic clock.
 *
 * @param log all events since the first revision, as one watcher received them; the checker verifies this log rather
 *     than trusting it
 * @param compactions the revisions of all compactions that were requested
 * @param remainingLeases the leases that still existed long after the last renewal
 */
record History(
        List<Event> log,
        List<Operation> operations,
        List<Watch> watches,
        List<Long> compactions,
        List<LeaseCall> leaseCalls,
        List<Long> remainingLeases,
        List<Hash> hashes) {

    record Entry(String key, String value, long createRevision, long modRevision, long version, long lease) {}

    /** A put, or a deletion if there is no entry. */
    record Event(long revision, String key, Optional<Entry> entry) {}

    record Operation(String member, long startNanos, long endNanos, Request request, Outcome outcome) {}

    sealed interface Outcome {}

    /**
     * A successful response.
     *
     * @param succeeded false if the comparison of a transaction failed
     * @param entries the results of all ranges and the previous entries of all writes, in order
     */
    record Response(long revision, boolean succeeded, List<Entry> entries) implements Outcome {}

    enum Failure implements Outcome {
        /** The outcome is unknown. The request may take effect at most once, at any time after it was sent. */
        UNKNOWN,
        COMPACTED,
        LEASE_NOT_FOUND
    }

    /** One watch stream; a reconnect starts another. */
    record Watch(String member, String prefix, long startRevision, List<Notification> notifications) {}

    sealed interface Notification {}

    record Events(long receivedNanos, List<Event> events) implements Notification {}

    /** All events up to this revision were sent. */
    record Progress(long revision) implements Notification {}

    /** The member cancelled the watch. The revision is 0 if the reason is not a compaction. */
    record Cancelled(long compactRevision) implements Notification {}

    /**
     * A recorded lease request. A request is recorded if it shows whether the lease existed, or if it may have revoked
     * the lease.
     */
    record LeaseCall(long lease, long startNanos, long endNanos, Kind kind, long ttlSeconds) {
        enum Kind {
            /** A grant or a renewal succeeded. */
            RENEWED,
            /** A revoke request was sent. It may or may not have succeeded. */
            REVOKING,
            /** A revocation succeeded, or a member reported that the lease does not exist. */
            GONE
        }
    }

    record Hash(String member, long revision, long compactRevision, int hash) {}
}
