package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Effect;
import io.e3fx.node.faults.Fault;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Leadership;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Injects faults between real peer ports, and checks how the cluster reacts and recovers. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
final class InjectedFaultsTest {
    private static final Set<Direction> BOTH = EnumSet.allOf(Direction.class);

    @TempDir
    private Path folder;

    private RaftCluster cluster;

    private void start(RaftCluster unstarted) throws Exception {
        cluster = unstarted;
        for (MemberId id : cluster.ids()) {
            cluster.faults.put(id, new Faults(System::nanoTime));
        }
        cluster.startAll();
        cluster.set(cluster.leader(), "/before", "x");
        cluster.awaitFormatUpgrade();
        cluster.awaitSameState();
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
    }

    static Effect[] cuts() {
        return new Effect[] {new Effect.Drop(), new Effect.Refuse()};
    }

    @ParameterizedTest
    @MethodSource("cuts")
    void partitionedLeaderStepsDownAndRejoinsAsFollower(Effect cut) throws Exception {
        start(new RaftCluster(folder, 3, 1_000_000));
        MemberId old = cluster.leader();
        // This read makes the leader confirm its leadership before the partition. The read after the partition must
        // fail instead of reusing that confirmation.
        cluster.member(old).readBarrier().get(30, TimeUnit.SECONDS);
        Applied stale = cluster.member(old).applied();
        begin(old, new Fault(Optional.empty(), BOTH, cut));

        RaftCluster.await("another leader", () -> othersFollowAnother(old));
        MemberId other =
                cluster.ids().stream().filter(id -> !id.equals(old)).findFirst().orElseThrow();
        cluster.set(other, "/during", "x");

        assertThat(cluster.member(old).applied()).isEqualTo(stale);
        CompletableFuture<Applied> barrier = cluster.member(old).readBarrier();
        assertThat(barrier).failsWithin(Duration.ofSeconds(30));

        cluster.faults.get(old).heal();
        cluster.awaitSameState();
        cluster.set(old, "/after", "x");
        assertThat(cluster.failures).isEmpty();
    }

    @Test
    void faultExpiresAutomatically() throws Exception {
        start(new RaftCluster(folder, 3, 1_000_000));
        MemberId follower = cluster.follower();
        cluster.faults
                .get(follower)
                .inject(new Fault(Optional.empty(), BOTH, new Effect.Drop()), Duration.ofMillis(300));
        cluster.set(cluster.leader(), "/during", "x");
        cluster.awaitSameState();
    }

    @Test
    void dropsCallsInOnlyOneDirection() throws Exception {
        start(new RaftCluster(folder, 3, 1_000_000));
        MemberId leader = cluster.leader();
        MemberId follower = cluster.follower();
        // Drop the follower's calls to both peers, because either peer may become the leader during the test.
        cluster.ids().stream()
                .filter(peer -> !peer.equals(follower))
                .forEach(peer ->
                        begin(follower, new Fault(Optional.of(peer), EnumSet.of(Direction.OUT), new Effect.Drop())));

        cluster.set(leader, "/a", "x");
        RaftCluster.await(
                "the leader's entries arrive",
                () -> cluster.member(follower)
                        .applied()
                        .state()
                        .v2()
                        .store()
                        .equals(cluster.member(leader).applied().state().v2().store()));
        assertThat(cluster.member(follower).readBarrier()).failsWithin(Duration.ofSeconds(30));
    }

    @Test
    void delayedFollowerDoesNotBlockWritesThroughLeader() throws Exception {
        start(RaftCluster.withStableLeader(folder, 3, 1_000_000));
        MemberId leader = cluster.leader();
        MemberId follower = cluster.follower();
        Duration delay = Duration.ofMillis(100);
        begin(follower, new Fault(Optional.empty(), BOTH, new Effect.Delay(delay)));

        long start = System.nanoTime();
        cluster.set(follower, "/through/slow", "x");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(delay);
        for (int i = 0; i < 20; i++) {
            cluster.set(leader, "/quick/" + i, "x");
        }
        cluster.awaitSameState();
        assertThat(cluster.member(leader).leadership().role()).isEqualTo(Leadership.Role.LEADER);
    }

    /**
     * The fault must delay messages concurrently. Heartbeats are less than 100 ms apart, so delaying one message after
     * another by 100 ms would build up a backlog.
     */
    @Test
    void injectedDelayDoesNotAccumulateAcrossWrites() throws Exception {
        start(RaftCluster.withStableLeader(folder, 3, 1_000_000));
        MemberId follower = cluster.follower();
        begin(follower, new Fault(Optional.empty(), BOTH, new Effect.Delay(Duration.ofMillis(100))));
        long before = cluster.set(follower, "/n", "0").applied().raftIndex();

        for (int i = 1; i <= 10; i++) {
            long index = cluster.set(follower, "/n", "" + i).applied().raftIndex();
            // Each write must add exactly one log entry. Two entries would mean that its batch was delayed long enough
            // to be resent.
            assertThat(index).isEqualTo(before + i);
        }
    }

    @Test
    void leadershipTransferWithUnknownOutcomeSucceedsIfTargetIsLeader() throws Exception {
        start(RaftCluster.withStableLeader(folder, 3, 1_000_000));
        MemberId leader = cluster.leader();
        MemberId contacted = cluster.follower();
        // Make the outcome of the leadership transfer unknown. The fault drops the request, and clearing the fault then
        // breaks the connection.
        begin(contacted, new Fault(Optional.of(leader), EnumSet.of(Direction.OUT), new Effect.Drop()));
        CompletableFuture<Leadership> transfer =
                cluster.member(contacted).administration().makeLeader(leader);
        cluster.faults.get(contacted).heal();

        assertThat(transfer.get(30, TimeUnit.SECONDS).leader()).contains(leader);
    }

    @Test
    void failedLeadershipTransferSaysThatTheLeaderIsUnchanged() throws Exception {
        start(RaftCluster.withStableLeader(folder, 3, 1_000_000));
        MemberId leader = cluster.leader();
        List<MemberId> followers =
                cluster.ids().stream().filter(id -> !id.equals(leader)).toList();
        MemberId slow = followers.getFirst();
        RaftCluster.await(
                "both followers respond",
                () -> cluster.member(leader).administration().details().followers().stream()
                        .allMatch(follower -> follower.matchIndex() > 0));
        // The first transfer waits for a member that lacks an entry, so Ratis rejects the second.
        begin(slow, new Fault(Optional.of(leader), EnumSet.of(Direction.IN), new Effect.Drop()));
        cluster.set(leader, "/missed", "x");
        var _ = cluster.member(leader).administration().makeLeader(slow);

        assertThat(cluster.member(leader).administration().makeLeader(followers.getLast()))
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .havingCause()
                .withMessage("member " + followers.getLast() + " did not take over, so the leader is unchanged");
    }

    private boolean othersFollowAnother(MemberId old) {
        return cluster.ids().stream()
                .filter(id -> !id.equals(old))
                .map(id -> cluster.member(id).leadership().leader())
                .allMatch(leader -> leader.isPresent() && !leader.get().equals(old));
    }

    private void begin(MemberId id, Fault fault) {
        assertThat(cluster.faults.get(id).inject(fault, Duration.ofMinutes(1))).isTrue();
    }
}
