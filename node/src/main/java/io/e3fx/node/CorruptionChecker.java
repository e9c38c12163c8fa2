package io.e3fx.node;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.config.NodeConfig.CorruptionChecks;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.HashRequest;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.settings.TerminationListener;
import io.e3fx.node.storage.UnusableDataException;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the hash of this member's v3 keys with its peers' hashes, on a dedicated thread. A peer is skipped if it
 * returns no hash for the requested revision, for whatever reason.
 *
 * <p>Unlike etcd's, the initial check runs after the member has caught up, and passes if a majority has its hash. It
 * delays startup by at most a second, but a later mismatch still ends the member. {@code CompactHashCheck} computes
 * its hashes when it runs. If no majority agrees, the alarm is for member ID 0.
 */
final class CorruptionChecker implements AutoCloseable {
    /** How long the initial check may delay a start. */
    static final Duration MAX_START_DELAY = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(CorruptionChecker.class);

    private final MemberId self;
    private final Consensus consensus;
    private final Peers peers;
    private final InstantSource clock;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("corruption-check").factory());

    /** The newest compacted revision at which all members had the same hash. Confined to the checker's thread. */
    private long checkedCompactedRevision;

    interface Peers {
        /** Requests a peer's hash. The future completes or fails within a bounded time. */
        CompletableFuture<OptionalInt> hashOf(MemberId member, HashRequest request);
    }

    CorruptionChecker(MemberId self, Consensus consensus, Peers peers, InstantSource clock) {
        this.self = self;
        this.consensus = consensus;
        this.peers = peers;
        this.clock = clock;
    }

    /** Starts the periodic checks that are enabled. */
    void start(CorruptionChecks checks) {
        schedule(this::checkCurrentRevision, checks.interval());
        schedule(this::checkCompaction, checks.compactionInterval());
    }

    private void schedule(Runnable check, Duration interval) {
        Runnable guarded = () -> {
            try {
                check.run();
            } catch (RuntimeException e) {
                // Log the exception, because the executor would cancel all later checks if it propagated.
                log.warn("corruption check failed", e);
            }
        };
        if (interval.isPositive()) {
            var _ = thread.scheduleWithFixedDelay(guarded, interval.toNanos(), interval.toNanos(), NANOSECONDS);
        }
    }

    /**
     * Compares this member's hash with its peers' hashes, without blocking. A mismatch stops this member, unless a
     * majority agrees with it.
     *
     * <p>Call this only after the member has caught up. Before that, it could compare itself with former peers that
     * {@code --force-new-cluster} has removed, whose data may have diverged.
     *
     * @param maxDelay after this time, startup continues while the check runs in the background
     * @param proceed continues startup; not called if a mismatch is found within {@code maxDelay}
     */
    void checkAtStart(Duration maxDelay, Runnable proceed, TerminationListener terminationListener) {
        var _ = CompletableFuture.completedFuture(terminationListener)
                .thenApplyAsync(this::passesAtStart, thread)
                .exceptionally(failure -> {
                    log.warn("initial corruption check skipped", failure);
                    return true;
                })
                .completeOnTimeout(true, maxDelay.toNanos(), NANOSECONDS)
                .thenAccept(passed -> {
                    if (passed) {
                        proceed.run();
                    }
                });
    }

    private boolean passesAtStart(TerminationListener terminationListener) {
        State state = consensus.applied().state();
        MemberHashes hashes = compare(state, state.v3().revision());
        if (hashes.suspects().contains(self)) {
            terminationListener.failed(
                    "member " + self + " found data inconsistency with peers",
                    new UnusableDataException(
                            hashes.text()
                                    + "; remove the member whose data is corrupt, and add it again with an empty data directory"));
            return false;
        }
        log.info("initial corruption check passed {} differing={}", hashes.text(), hashes.suspects());
        return true;
    }

    /**
     * If this member is the leader, compares the members' hashes at its current revision, and raises the CORRUPT alarm
     * if they differ. Blocks.
     */
    void checkCurrentRevision() {
        if (isLeader()) {
            State state = consensus.applied().state();
            raiseAlarms(compare(state, state.v3().revision()));
        }
    }

    /**
     * Compares the members' hashes at the last compacted revision. Does nothing if this member is not the leader, or if
     * all hashes have already matched at that revision. Blocks.
     */
    void checkCompaction() {
        State state = consensus.applied().state();
        long compactedRevision = state.v3().keyspace().compactedRevision();
        if (isLeader() && compactedRevision > checkedCompactedRevision) {
            MemberHashes hashes = compare(state, compactedRevision);
            raiseAlarms(hashes);
            if (hashes.agree() && hashes.isComplete()) {
                checkedCompactedRevision = compactedRevision;
            }
        }
    }

    private boolean isLeader() {
        return consensus.leadership().role() == Leadership.Role.LEADER;
    }

    private MemberHashes compare(State state, long revision) {
        Keyspace keyspace = state.v3().keyspace();
        HashRequest request = new HashRequest(revision, keyspace.compactedRevision());
        Set<MemberId> members = state.membership().byId().keySet();
        Map<MemberId, CompletableFuture<OptionalInt>> responses = new HashMap<>();
        for (MemberId member : members) {
            if (!member.equals(self)) {
                responses.put(member, peers.hashOf(member, request).exceptionally(_ -> OptionalInt.empty()));
            }
        }
        Map<MemberId, Integer> hashes = new HashMap<>();
        hashes.put(self, request.hash(state).orElseThrow());
        responses.forEach((member, response) -> response.join().ifPresent(hash -> hashes.put(member, hash)));
        return new MemberHashes(revision, hashes, members.size());
    }

    /** Proposes the CORRUPT alarms. If a proposal fails, the next check raises the alarm again. */
    private void raiseAlarms(MemberHashes hashes) {
        for (long member : hashes.alarmIds()) {
            Alarm alarm = new Alarm(member, Alarm.Kind.CORRUPT);
            if (!consensus.applied().state().v3().spaceQuota().alarms().contains(alarm)) {
                log.error("members have different data {}", hashes.text());
                var _ = consensus.propose(new Command.V3Operation<>(new V3Request.Arm(alarm), clock.instant()));
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
