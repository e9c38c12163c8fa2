package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.raft.settings.RaftSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers the leadership of a member that is stopping, so that the others need not wait for an election timeout. */
final class ShutdownTransfer {
    private static final Logger log = LoggerFactory.getLogger(ShutdownTransfer.class);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    private final RaftAdministration administration;
    private final Function<MemberId, CompletableFuture<?>> probe;
    private final RaftSettings.Timing timing;

    /**
     * Prepares the transfer.
     *
     * @param probe calls a member; fails if it is unreachable or stopping
     */
    ShutdownTransfer(
            RaftAdministration administration,
            Function<MemberId, CompletableFuture<?>> probe,
            RaftSettings.Timing timing) {
        this.administration = administration;
        this.probe = probe;
        this.timing = timing;
    }

    /**
     * Transfers leadership, blocking for at most two election timeouts. Returns immediately if this member is a
     * follower, or if all other voters are down or stopping.
     */
    void run() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timing.maxElectionTimeout().toNanos();
        for (MemberId voter : mostUpToDateFirst()) {
            if (keepsRunning(voter, deadlineNanos)) {
                transferTo(voter, deadlineNanos);
                return;
            }
        }
    }

    private List<MemberId> mostUpToDateFirst() {
        return administration.details().followers().stream()
                .filter(follower -> follower.sinceResponse().compareTo(timing.electionTimeout()) <= 0)
                .sorted(Comparator.comparingLong(RaftDetails.Follower::matchIndex)
                        .reversed()
                        .thenComparing(RaftDetails.Follower::sinceResponse))
                .map(RaftDetails.Follower::member)
                .toList();
    }

    private boolean keepsRunning(MemberId voter, long deadlineNanos) throws InterruptedException {
        try {
            probe.apply(voter).get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private void transferTo(MemberId voter, long deadlineNanos) throws InterruptedException {
        CompletableFuture<Void> transfer = administration.transferLeadership(voter);
        try {
            // Keep probing the target, and give up if it starts to shut down. Ratis itself would wait until the
            // transfer times out.
            while (!completesSoon(transfer)) {
                if (System.nanoTime() - deadlineNanos >= 0 || !keepsRunning(voter, deadlineNanos)) {
                    log.info("leadership transfer abandoned to={}", voter);
                    return;
                }
            }
            log.info("leadership transferred to={}", voter);
        } catch (ExecutionException e) {
            log.warn("leadership transfer failed to={}: {}", voter, e.getMessage());
        }
    }

    private static boolean completesSoon(CompletableFuture<Void> transfer)
            throws InterruptedException, ExecutionException {
        try {
            transfer.get(PROBE_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }
}
