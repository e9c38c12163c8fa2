package io.e3fx.app.ui;

import io.e3fx.client.kv.LeaseTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides what is shown as the time left on a lease, and when it is read again. No watch reports a renewal, so a
 * countdown from one reading would soon show values that the lease never had. Therefore:
 *
 * <ul>
 *   <li>A reading counts down by less than a twentieth. A lease with under 40 s left shows only what was read.
 *   <li>Once a lease was seen renewed, it says so, and counts down only to the lowest value that it was renewed at.
 *   <li>A reading that could not be refreshed in time is not shown.
 * </ul>
 *
 * @param latestEnd the latest time at which the lease can expire if it has not been renewed since the last reading
 * @param renewedAtSeconds the lowest reading that a renewal followed; empty unless the lease is being renewed
 */
record LeaseCountdown(LeaseTime last, Instant latestEnd, Optional<Long> renewedAtSeconds) {

    private static final int READS_PER_TTL = 20;
    private static final long MAX_INTERVAL_SECONDS = 30;

    /** How long a reading is shown after its countdown has stopped. */
    private static final long GRACE_SECONDS = 5;

    /** Clocks may drift apart by one part in this many. */
    private static final int DRIFT = 1000;

    static LeaseCountdown of(LeaseTime first) {
        return new LeaseCountdown(first, first.expiration().plusSeconds(1), Optional.empty());
    }

    /** Returns the state after another reading. */
    LeaseCountdown after(LeaseTime next) {
        long seconds = next.remaining().toSeconds();
        Instant ownEnd = of(next).latestEnd();
        // A third below the value at which the owner renewed the lease, the owner has evidently stopped.
        Optional<Long> stillRenewed = renewedAtSeconds.filter(lowest -> 3 * seconds >= 2 * lowest);
        if (next.raftTerm() != last.raftTerm() || seconds == 0) {
            return new LeaseCountdown(next, ownEnd, stillRenewed);
        }
        Instant knownEnd =
                latestEnd.plusMillis(last.receivedAt().until(next.receivedAt()).toMillis() / DRIFT);
        if (next.sentAt().plus(next.remaining()).isBefore(knownEnd)) {
            return new LeaseCountdown(next, ownEnd.isBefore(knownEnd) ? ownEnd : knownEnd, stillRenewed);
        }
        long before = last.remaining().toSeconds();
        return new LeaseCountdown(next, ownEnd, Optional.of(Math.min(before, renewedAtSeconds.orElse(before))));
    }

    /** When to read the lease again. It is a little early, so that a caller that ticks every second is not late. */
    Instant nextRead() {
        return last.sentAt()
                .plusSeconds(Math.min(trustedSeconds(), MAX_INTERVAL_SECONDS))
                .minusMillis(250);
    }

    Optional<TimeLeft> at(Instant now) {
        long read = last.remaining().toSeconds();
        long elapsed = Math.max(0, last.receivedAt().until(now).toSeconds());
        if (elapsed >= trustedSeconds() + GRACE_SECONDS) {
            return Optional.empty();
        }
        long floor = renewedAtSeconds.filter(lowest -> lowest <= read).orElse(read - (trustedSeconds() - 1));
        return Optional.of(new TimeLeft(
                Duration.ofSeconds(Math.max(read - elapsed, floor)), last.grantedTtl(), renewedAtSeconds.isPresent()));
    }

    private long trustedSeconds() {
        return Math.max(1, last.remaining().toSeconds() / READS_PER_TTL);
    }
}
