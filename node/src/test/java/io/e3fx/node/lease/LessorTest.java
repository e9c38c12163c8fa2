package io.e3fx.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryConsensus;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LessorTest {
    private static final Duration TTL = Duration.ofSeconds(2);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ManualConsensus consensus = new ManualConsensus();
    private long nanos;
    private final Lessor lessor = new Lessor(consensus, () -> Instant.EPOCH, () -> nanos);

    @BeforeEach
    void leadWithOneLease() {
        lessor.tick();
        apply(new V3Request.LeaseGrant(1, TTL.toSeconds()));
        lessor.tick();
    }

    @Test
    void revokesExpiredLeaseThroughLog() {
        advance(TTL);
        assertThat(lessor.remainingTtl(1)).isCompletedWithValue(Optional.of(Duration.ZERO));

        consensus.commit();
        assertThat(lessor.remainingTtl(1)).isCompletedWithValue(Optional.empty());
        assertThat(consensus.applied().state().v3().leases().byId()).isEmpty();
    }

    @Test
    void renewalWaitsForPendingRevocationAndThenFindsNoLease() {
        advance(TTL);
        CompletableFuture<Optional<Duration>> renewal = lessor.renew(1);
        assertThat(renewal).isNotDone();

        consensus.commit();
        assertThat(renewal).isCompletedWithValue(Optional.empty());
    }

    @Test
    void retriesFailedRevocation() {
        advance(TTL);
        CompletableFuture<Optional<Duration>> renewal = lessor.renew(1);
        consensus.fail();
        assertThat(renewal).isCompletedExceptionally();

        lessor.tick();
        consensus.commit();
        assertThat(lessor.renew(1)).isCompletedWithValue(Optional.empty());
    }

    @Test
    void newLeaderRenewsLeasesOnlyAfterRestartingTheirTimers() {
        Lessor next = new Lessor(consensus, () -> Instant.EPOCH, () -> nanos);
        assertThat(next.renew(1)).isCompletedExceptionally();
        next.tick();
        assertThat(next.renew(1)).isCompletedExceptionally();

        consensus.commit();
        assertThat(next.renew(1)).isCompletedWithValue(Optional.of(TTL));
    }

    @Test
    void ignoresExpiryProposedByEarlierLeader() {
        advance(TTL);
        Waiting late = consensus.waiting.remove();
        Lessor next = new Lessor(consensus, () -> Instant.EPOCH, () -> nanos);
        next.tick();
        consensus.commit();
        assertThat(next.renew(1)).isCompletedWithValue(Optional.of(TTL));

        late.commit().run();
        assertThat(next.renew(1)).isCompletedWithValue(Optional.of(TTL));
    }

    @Test
    void newLeaderRestartsLeaseTimersEvenDuringCorruptAlarm() {
        Lessor next = new Lessor(consensus, () -> Instant.EPOCH, () -> nanos);
        next.tick();
        consensus.fail();
        apply(new V3Request.Arm(new Alarm(1, Alarm.Kind.CORRUPT)));
        nanos += TTL.toNanos();
        assertThat(lessor.renew(1)).isCompletedWithValue(Optional.of(TTL));

        next.tick();
        consensus.commit();
        apply(new V3Request.Disarm(1, Alarm.Kind.CORRUPT));
        next.tick();
        assertThat(consensus.waiting).as("expirations before the TTL").isEmpty();

        nanos += TTL.toNanos();
        next.tick();
        consensus.commit();
        assertThat(next.remainingTtl(1)).isCompletedWithValue(Optional.empty());
    }

    @Test
    void nonLeaderProposesNothing() {
        consensus.member.loseLeader();
        advance(TTL);

        assertThat(consensus.waiting).isEmpty();
    }

    @Test
    void newLeaderContinuesFromTheCheckpoint() {
        proposeCheckpoint();
        consensus.commit();
        lessor.checkpoint(SECOND);
        assertThat(consensus.waiting).isEmpty();

        assertThat(successor().remainingTtl(1)).isCompletedWithValue(Optional.of(SECOND));
    }

    @Test
    void frequentlyRenewedLeaseNeedsNoCheckpoint() {
        advance(SECOND);
        assertThat(lessor.renew(1)).isCompletedWithValue(Optional.of(TTL));
        advance(SECOND.minusNanos(1));
        lessor.checkpoint(SECOND);

        assertThat(consensus.waiting).isEmpty();
    }

    @Test
    void renewalCompletesOnlyAfterItHasClearedPendingCheckpoint() {
        proposeCheckpoint();
        CompletableFuture<Optional<Duration>> renewal = lessor.renew(1);
        consensus.commit();
        assertThat(renewal).isNotDone();

        consensus.commit();
        assertThat(renewal).isCompletedWithValue(Optional.of(TTL));
        assertThat(lessor.renew(1)).isCompletedWithValue(Optional.of(TTL));
        assertThat(successor().remainingTtl(1)).isCompletedWithValue(Optional.of(TTL));
    }

    @Test
    void renewalClearsPreviousLeadersCheckpointEvenDuringAlarm() {
        proposeCheckpoint();
        consensus.commit();
        Lessor next = successor();
        apply(new V3Request.Arm(new Alarm(1, Alarm.Kind.CORRUPT)));
        CompletableFuture<Optional<Duration>> failing = next.renew(1);
        consensus.fail();
        assertThat(failing).isCompletedExceptionally();

        CompletableFuture<Optional<Duration>> renewal = next.renew(1);
        consensus.commit();
        assertThat(renewal).isCompletedWithValue(Optional.of(TTL));
        assertThat(checkpointSeconds()).isZero();
    }

    @Test
    void lateCheckpointOfAnEarlierLeaderIsIgnored() {
        proposeCheckpoint();
        Waiting late = consensus.waiting.remove();
        assertThat(successor().renew(1)).isCompletedWithValue(Optional.of(TTL));

        late.commit().run();
        assertThat(checkpointSeconds()).isZero();
    }

    private void proposeCheckpoint() {
        advance(SECOND);
        lessor.checkpoint(SECOND);
    }

    private Lessor successor() {
        Lessor next = new Lessor(consensus, () -> Instant.EPOCH, () -> nanos);
        next.tick();
        consensus.commit();
        return next;
    }

    private long checkpointSeconds() {
        return consensus.applied().state().v3().leases().byId().values().stream()
                .mapToLong(V3Lease::checkpointSeconds)
                .sum();
    }

    private void apply(V3Request<?> request) {
        var _ = consensus.member.propose(new Command.V3Operation<>(request, Instant.EPOCH));
    }

    private void advance(Duration time) {
        nanos += time.toNanos();
        lessor.tick();
    }

    private record Waiting(Runnable commit, Runnable fail) {}

    /** Holds each proposal until the test applies or fails it. */
    private static final class ManualConsensus implements Consensus {
        private static final Membership ONE =
                Membership.initial(Map.of("a", List.of(new MemberUrl("http://h:1"))), "t");

        private final InMemoryConsensus member =
                new InMemoryConsensus(ONE.members().getFirst().id(), State.initial(ONE), new NoOpListener());
        private final Queue<Waiting> waiting = new ArrayDeque<>();

        @Override
        public Applied applied() {
            return member.applied();
        }

        @Override
        public <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
            CompletableFuture<Committed<R>> result = new CompletableFuture<>();
            waiting.add(new Waiting(
                    () -> result.complete(member.propose(command).join()),
                    () -> result.completeExceptionally(new NotCommittedException("no"))));
            return result;
        }

        void commit() {
            waiting.remove().commit().run();
        }

        void fail() {
            waiting.remove().fail().run();
        }

        @Override
        public CompletableFuture<Applied> readBarrier() {
            return member.readBarrier();
        }

        @Override
        public Leadership leadership() {
            return member.leadership();
        }
    }

    private static final class NoOpListener implements StateListener {
        @Override
        public void changed(Applied applied, Changes changes) {
            // Ignore the notification, because the tests read the state directly.
        }

        @Override
        public void replaced(Applied applied) {
            // Ignore the notification, because the tests read the state directly.
        }
    }
}
