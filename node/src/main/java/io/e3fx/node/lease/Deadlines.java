package io.e3fx.node.lease;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Tracks lease deadlines. A lease's timer starts when this class first sees the lease, and again whenever a log entry
 * restarts it. The timer runs for the full TTL or, if the lease has a checkpoint, for the TTL in that checkpoint.
 * Thread-safe.
 *
 * <p>Clients cannot renew their leases while this process is paused, so at most {@link #MAX_GAP} of a pause counts
 * against a TTL. This also covers systems whose clock keeps running while the machine sleeps.
 */
final class Deadlines {
    /**
     * The longest normal interval between two readings of the clock. The clock is read twice a second, so a longer gap
     * means that the process was paused.
     */
    static final Duration MAX_GAP = Duration.ofSeconds(2);

    /**
     * The maximum number of leases revoked per batch. Matches etcd's rate limit, so that other requests are not
     * starved.
     */
    static final int MAX_BATCH_LEASES = 500;

    /**
     * Limits the keys that one batch of expired leases deletes: no further lease is added once this count is reached.
     * The batch occupies the apply thread for about 10 µs per key.
     */
    static final int MAX_BATCH_KEYS = 2000;

    private final LongSupplier nanoTime;

    // Guarded by this.
    private final Map<Long, Deadline> byLease = new HashMap<>();
    private long seenSequence;
    private long lastReadNanos;
    private long pausedNanos;

    Deadlines(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.lastReadNanos = nanoTime.getAsLong();
    }

    private record Deadline(long startSequence, long endNanos, Phase phase) {}

    private enum Phase {
        RUNNING,
        /** Expired; the revocation may be in progress. */
        EXPIRED
    }

    /** Starts the timers of new leases and drops those of revoked leases. */
    synchronized void syncWith(V3Leases leases) {
        long now = now();
        if (leases.lastSequence() != seenSequence) {
            seenSequence = leases.lastSequence();
            leases.byId().values().forEach(lease -> current(leases, lease, now));
        }
        if (byLease.size() > leases.byId().size()) {
            byLease.keySet().removeIf(id -> !leases.byId().containsKey(id));
        }
    }

    /**
     * Resets a lease to its full TTL.
     *
     * @return false if the lease is already marked as expired
     */
    synchronized boolean renew(V3Leases leases, V3Lease lease) {
        long now = now();
        Deadline deadline = current(leases, lease, now);
        boolean isRunning = deadline.phase() == Phase.RUNNING;
        if (isRunning) {
            byLease.put(lease.id(), running(deadline.startSequence(), lease.ttlSeconds(), now));
        }
        return isRunning;
    }

    /** Discards all deadlines, so that each lease's timer restarts when the lease is next seen. */
    synchronized void clear() {
        byLease.clear();
        seenSequence = 0;
    }

    /** Returns the remaining TTL, which is never negative. */
    synchronized Duration remaining(V3Leases leases, V3Lease lease) {
        long now = now();
        return Duration.ofNanos(Math.max(0, current(leases, lease, now).endNanos() - now));
    }

    /** Returns a batch of expired leases, and marks them so that they can no longer be renewed. */
    synchronized List<V3Leases.Run> expired(V3Leases leases) {
        long now = now();
        List<V3Leases.Run> expired = new ArrayList<>();
        int keys = 0;
        for (Map.Entry<Long, Deadline> entry : byLease.entrySet()) {
            Deadline deadline = entry.getValue();
            if (deadline.endNanos() - now > 0) {
                continue;
            }
            Optional<V3Lease> lease = Optional.ofNullable(leases.byId().get(entry.getKey()));
            if (lease.isEmpty()) {
                continue;
            }
            expired.add(new V3Leases.Run(entry.getKey(), deadline.startSequence()));
            entry.setValue(new Deadline(deadline.startSequence(), deadline.endNanos(), Phase.EXPIRED));
            keys += lease.get().keys().size();
            if (expired.size() >= MAX_BATCH_LEASES || keys >= MAX_BATCH_KEYS) {
                break;
            }
        }
        return expired;
    }

    /**
     * Returns the checkpoints that are due, up to one batch. A lease is due if its remaining TTL is at least
     * {@code interval} below the stored TTL. The stored TTL is the last checkpoint, or the full TTL if there is none.
     *
     * @param selected called with the ID of each returned lease, while renewals are blocked
     */
    synchronized List<V3Leases.Checkpoint> checkpoints(V3Leases leases, Duration interval, LongConsumer selected) {
        long now = now();
        List<V3Leases.Checkpoint> due = new ArrayList<>();
        for (V3Lease lease : leases.byId().values()) {
            long leftSeconds = Math.ceilDiv(current(leases, lease, now).endNanos() - now, SECONDS.toNanos(1));
            if (leftSeconds > 0 && lease.remainingSeconds() - leftSeconds >= interval.toSeconds()) {
                due.add(new V3Leases.Checkpoint(
                        new V3Leases.Run(lease.id(), leases.startSequence(lease)), leftSeconds));
                selected.accept(lease.id());
            }
            if (due.size() >= MAX_BATCH_LEASES) {
                break;
            }
        }
        return due;
    }

    /**
     * Returns a lease's deadline. Starts the timer if the lease is new, or if a log entry has restarted it. An outdated
     * {@code leases} argument never resets a timer that was started from a newer state.
     */
    private Deadline current(V3Leases leases, V3Lease lease, long now) {
        Deadline known = byLease.get(lease.id());
        if (known != null && known.startSequence() >= leases.startSequence(lease)) {
            return known;
        }
        Deadline first = running(leases.startSequence(lease), lease.remainingSeconds(), now);
        byLease.put(lease.id(), first);
        return first;
    }

    private static Deadline running(long startSequence, long seconds, long now) {
        return new Deadline(startSequence, now + SECONDS.toNanos(seconds), Phase.RUNNING);
    }

    private long now() {
        long now = nanoTime.getAsLong();
        pausedNanos += Math.max(0, now - lastReadNanos - MAX_GAP.toNanos());
        lastReadNanos = now;
        return now - pausedNanos;
    }
}
