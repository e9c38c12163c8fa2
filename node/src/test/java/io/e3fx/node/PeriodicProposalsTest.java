package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.config.Retention;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPaths;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeriodicProposalsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Membership ONE = Membership.initial(Map.of("a", List.of(new MemberUrl("http://h:1"))), "t");
    private static final MemberId SELF = ONE.members().getFirst().id();
    private static final Command.Publish PUBLICATION =
            new Command.Publish(SELF, "a", List.of(new MemberUrl("http://h:2")), new DataId(1), 1, NOW);
    private static final Command<?> SET_CLUSTER_VERSION = new Command.DecideClusterVersion("3.4.0", NOW);

    private final Cluster cluster = new Cluster();
    private volatile Instant now = NOW;
    private final PeriodicProposals proposals = new PeriodicProposals(
            cluster, () -> now, PUBLICATION, MovedPeers.NONE, false, () -> {}, v3(cluster), Duration.ofMillis(10));

    private static V3PeriodicProposals v3(Consensus consensus) {
        return new V3PeriodicProposals(
                consensus,
                () -> NOW,
                () -> 0,
                new V3PeriodicProposals.Quota(SELF.value(), 0),
                new AutoCompaction(new Retention.Everything()),
                () -> {});
    }

    @AfterEach
    void close() {
        proposals.close();
    }

    @Test
    void leaderSetsClusterVersionOnce() {
        proposals.tick();
        assertThat(cluster.proposed).containsExactly(SET_CLUSTER_VERSION);
        cluster.commit();
        proposals.tick();
        assertThat(cluster.proposed).isEmpty();
        assertThat(cluster.applied().state().clusterVersion()).contains("3.4.0");
    }

    @Test
    void leaderExpiresKeysOnlyWhenDue() {
        settled();
        cluster.apply(expiring("/a", 10));
        now = NOW.plusSeconds(10).minusNanos(1);
        proposals.tick();
        assertThat(cluster.proposed).isEmpty();
        now = NOW.plusSeconds(10);
        proposals.tick();
        assertThat(cluster.proposed).containsExactly(new Command.Expire(now));
        cluster.commit();
        assertThat(cluster.applied().state().v2().store().nextExpiration()).isEmpty();
        proposals.tick();
        assertThat(cluster.proposed).isEmpty();
    }

    @Test
    void ignoresKeysWithoutTtl() {
        settled();
        cluster.apply(new Command.V2Write(
                new KeyCommand.Set(KeyPaths.of("/a"), new Content.Value(Bytes.of("1")), Expiry.NEVER), NOW));
        now = Instant.MAX;
        proposals.tick();
        assertThat(cluster.proposed).isEmpty();
    }

    @Test
    void onlyLeaderProposesClusterVersionAndExpiry() {
        for (Leadership.Role role : List.of(Leadership.Role.FOLLOWER, Leadership.Role.CANDIDATE)) {
            cluster.role = role;
            proposals.tick();
            assertThat(cluster.proposed).isEmpty();
        }
        cluster.apply(expiring("/a", 1));
        now = NOW.plusSeconds(2);
        proposals.tick();
        assertThat(cluster.proposed).isEmpty();
        cluster.role = Leadership.Role.LEADER;
        proposals.tick();
        assertThat(cluster.proposed).hasSize(1);
    }

    @Test
    void keepsAtMostOneProposalInFlight() {
        settled();
        cluster.apply(expiring("/a", 1));
        now = NOW.plusSeconds(2);
        proposals.tick();
        proposals.tick();
        assertThat(cluster.proposed).hasSize(1);
        cluster.commit();
        cluster.apply(expiring("/b", 1));
        proposals.tick();
        assertThat(cluster.proposed).hasSize(1);
    }

    @Test
    void retriesFailedProposal() {
        proposals.tick();
        cluster.fail();
        proposals.tick();
        assertThat(cluster.proposed).containsExactly(SET_CLUSTER_VERSION);
    }

    @Test
    void tickDoesNotPropagateExceptions() {
        cluster.faults.set(1);
        proposals.tick();
        proposals.tick();
        assertThat(cluster.proposed).containsExactly(SET_CLUSTER_VERSION);
    }

    @Test
    void exceptionDoesNotStopTicker() throws Exception {
        cluster.faults.set(3);
        proposals.start();
        assertThat(List.of(cluster.take(), cluster.take())).containsExactlyInAnyOrder(PUBLICATION, SET_CLUSTER_VERSION);
        assertThat(cluster.faults).hasValueLessThanOrEqualTo(0);
    }

    @Test
    void retriesPublishingClientUrlsUntilCommitted() throws Exception {
        cluster.role = Leadership.Role.FOLLOWER;
        proposals.start();
        for (int i = 0; i < 3; i++) {
            cluster.await(PUBLICATION);
            cluster.fail();
        }
        cluster.await(PUBLICATION);
        cluster.commit();
        assertThat(ONE.member(SELF).orElseThrow().clientUrls()).isEmpty();
        assertThat(cluster.applied()
                        .state()
                        .membership()
                        .member(SELF)
                        .orElseThrow()
                        .clientUrls())
                .isEqualTo(PUBLICATION.clientUrls());
        // Check that the client URLs are not published again. The ticker proposes from a single thread, so a second
        // publication would arrive before SET_CLUSTER_VERSION.
        cluster.role = Leadership.Role.LEADER;
        assertThat(cluster.take()).isEqualTo(SET_CLUSTER_VERSION);
    }

    @Test
    void retriesPublishingClientUrlsAfterException() throws Exception {
        cluster.role = Leadership.Role.FOLLOWER;
        cluster.rejections.set(2);
        proposals.start();
        assertThat(cluster.take()).isEqualTo(PUBLICATION);
        assertThat(cluster.rejections).hasValueLessThan(0);
    }

    @Test
    void closeStopsTicker() throws Exception {
        proposals.start();
        var _ = cluster.take();
        Thread ticker = cluster.proposer;
        assertThat(ticker.isAlive()).isTrue();

        proposals.close();

        assertThat(ticker.join(Duration.ofSeconds(30)))
                .as("the ticker has stopped")
                .isTrue();
    }

    private void settled() {
        cluster.apply(SET_CLUSTER_VERSION);
    }

    private static Command<?> expiring(String key, long ttlSeconds) {
        return new Command.V2Write(
                new KeyCommand.Set(KeyPaths.of(key), new Content.Value(Bytes.of("1")), Expiry.after(ttlSeconds, NOW)),
                NOW);
    }

    private record Waiting<R>(Command<R> command, CompletableFuture<Consensus.Committed<R>> result) {}

    /** Holds each proposal until the test applies or fails it. */
    private static final class Cluster implements Consensus {
        private final BlockingQueue<Command<?>> proposed = new LinkedBlockingQueue<>();
        private final BlockingQueue<Waiting<?>> waiting = new LinkedBlockingQueue<>();
        private final AtomicInteger faults = new AtomicInteger();
        private final AtomicInteger rejections = new AtomicInteger();
        private volatile Applied applied = new Applied(State.initial(ONE), 1, 1);
        private volatile Thread proposer;
        private volatile Leadership.Role role = Leadership.Role.LEADER;

        @Override
        public Applied applied() {
            return applied;
        }

        @Override
        public <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
            if (rejections.getAndDecrement() > 0) {
                throw new IllegalStateException("refused for the test");
            }
            Waiting<R> proposal = new Waiting<>(command, new CompletableFuture<>());
            proposer = Thread.currentThread();
            waiting.add(proposal);
            proposed.add(command);
            return proposal.result();
        }

        @Override
        public CompletableFuture<Applied> readBarrier() {
            return CompletableFuture.completedFuture(applied);
        }

        @Override
        public Leadership leadership() {
            if (faults.getAndDecrement() > 0) {
                throw new IllegalStateException("failed for the test");
            }
            return new Leadership(role, Optional.of(SELF), NOW, 1);
        }

        void apply(Command<?> command) {
            applied = new Applied(applied.state().apply(command).next(), applied.raftIndex() + 1, 1);
        }

        /** Applies the oldest pending proposal. */
        void commit() {
            proposed.remove();
            commit(waiting.remove());
        }

        private <R> void commit(Waiting<R> proposal) {
            State.Transition<R> transition = applied.state().apply(proposal.command());
            applied = new Applied(transition.next(), applied.raftIndex() + 1, 1);
            proposal.result().complete(new Committed<>(transition.outcome(), applied));
        }

        /** Fails the oldest pending proposal. */
        void fail() {
            proposed.remove();
            waiting.remove().result().completeExceptionally(new NotCommittedException("no leader"));
        }

        void await(Command<?> command) throws InterruptedException {
            Command<?> next = take();
            assertThat(next).isEqualTo(command);
            proposed.add(next);
        }

        Command<?> take() throws InterruptedException {
            Command<?> next = proposed.poll(30, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("nothing was proposed");
            }
            return next;
        }
    }
}
