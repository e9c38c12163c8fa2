package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class VoterReconcilerTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final InitialMembers INITIAL_MEMBERS =
            new InitialMembers("t", new TreeMap<>(Map.of("a", urls("a"), "b", urls("b"), "c", urls("c"))));
    private static final MemberId A = MemberId.initial(urls("a"), "t");
    private static final MemberId B = MemberId.initial(urls("b"), "t");
    private static final MemberId C = MemberId.initial(urls("c"), "t");
    private static final MemberId D = new MemberId(4);
    private static final DataId DATA = new DataId(7);
    private static final long PAUSE = 20;

    private final FakeRatis ratis = new FakeRatis();
    private final FakeCluster cluster = new FakeCluster();
    private long nanos;
    private final VoterReconciler reconciler = new VoterReconciler(
            A,
            ratis,
            cluster,
            new MembershipLimits.VoterTimeouts(Duration.ofNanos(10), Duration.ofNanos(100), Duration.ofNanos(PAUSE)),
            () -> nanos);

    @Test
    void doesNothingIfVotersMatchMembers() {
        tick();
        assertThat(ratis.requested).isEmpty();
        assertThat(reconciler.votes().confirmsRemoval(D, 0)).isTrue();
    }

    @Test
    void onlyLeaderReconcilesVoters() {
        ratis.leads = false;
        cluster.apply(new Command.RemoveMember(B, NOW));
        tick();
        assertThat(ratis.requested).isEmpty();
        assertThat(reconciler.votes().isReadyLeader()).isFalse();
    }

    @Test
    void doesNotAddUnstartedMemberAsVoter() {
        add(D);
        tick();
        assertThat(ratis.requested).isEmpty();
        assertThat(cluster.requested).isEmpty();
    }

    @Test
    void registersReachableMemberBeforeAddingItAsVoter() {
        add(D);
        cluster.reachable.put(D, DATA);
        tick();
        assertThat(cluster.requested).containsExactly("admit " + D);
        assertThat(ratis.requested).isEmpty();
        tick();
        assertThat(ratis.requested).containsExactly("add " + D);
        assertThat(reconciler.votes().newcomer()).contains(D);
        ratis.commit();
        tick();
        assertThat(ratis.current).containsExactlyInAnyOrder(A, B, C, D);
        assertThat(reconciler.votes().newcomer()).isEmpty();
        assertThat(reconciler.votes().voters()).contains(D);
    }

    @Test
    void addsPromotedLearnerAsVoter() {
        cluster.apply(new Command.AddLearner(D, urls("d"), NOW));
        cluster.apply(new Command.AdmitMember(D, DATA, NOW));
        cluster.reachable.put(D, DATA);
        tick();
        tick();
        assertThat(ratis.requested).containsExactly("add listener " + D);
        cluster.apply(new Command.PromoteMember(D, NOW));
        tick();
        tick();
        assertThat(ratis.requested).containsExactly("add listener " + D, "remove listener " + D, "add " + D);
    }

    @Test
    void doesNotAddVoterWithDifferentDataDirectory() {
        add(D);
        cluster.apply(new Command.AdmitMember(D, DATA, NOW));
        cluster.reachable.put(D, new DataId(8));
        tick();
        assertThat(ratis.requested).isEmpty();
        assertThat(cluster.requested).isEmpty();
    }

    @Test
    void removedMemberLosesItsVote() {
        cluster.apply(new Command.RemoveMember(B, NOW));
        tick();
        assertThat(ratis.requested).containsExactly("remove " + B);
        assertThat(reconciler.votes().confirmsRemoval(B, cluster.raftIndex)).isFalse();
        ratis.commit();
        tick();
        assertThat(reconciler.votes().confirmsRemoval(B, cluster.raftIndex)).isTrue();
        assertThat(reconciler.votes().confirmsRemoval(B, cluster.raftIndex + 1)).isFalse();
    }

    @Test
    void removesVotersOneAtATimeBeforeAdding() {
        add(D);
        cluster.apply(new Command.AdmitMember(D, DATA, NOW));
        cluster.reachable.put(D, DATA);
        cluster.apply(new Command.RemoveMember(B, NOW));
        cluster.apply(new Command.RemoveMember(C, NOW));
        for (int i = 0; i < 3; i++) {
            tick();
            tick();
            ratis.commit();
        }
        assertThat(ratis.requested).hasSize(3);
        assertThat(ratis.requested.subList(0, 2)).containsExactlyInAnyOrder("remove " + B, "remove " + C);
        assertThat(ratis.requested.getLast()).isEqualTo("add " + D);
        assertThat(ratis.current).containsExactlyInAnyOrder(A, D);
    }

    @Test
    void waitsForPendingConfigurationChange() {
        cluster.apply(new Command.RemoveMember(B, NOW));
        ratis.previous = Set.of(A, B, C);
        tick();
        ratis.previous = Set.of();
        ratis.isCommitted = false;
        tick();
        assertThat(ratis.requested).isEmpty();
        assertThat(reconciler.votes().isSettled()).isFalse();
        ratis.isCommitted = true;
        tick();
        assertThat(ratis.requested).containsExactly("remove " + B);
    }

    @Test
    void removedLeaderTransfersLeadershipToRemainingVoter() {
        cluster.apply(new Command.RemoveMember(A, NOW));
        cluster.apply(new Command.RemoveMember(B, NOW));
        tick();
        assertThat(cluster.requested).containsExactly("hand over to " + Set.of(C));
        assertThat(ratis.requested).isEmpty();
    }

    @Test
    void keepsLastVoter() {
        ratis.current = Set.of(A);
        cluster.apply(new Command.RemoveMember(A, NOW));
        tick();
        assertThat(ratis.requested).isEmpty();
        assertThat(cluster.requested).isEmpty();
    }

    @Test
    void addsNewVoterBeforeRemovingLastVoter() {
        ratis.current = Set.of(A);
        cluster.apply(new Command.AdmitMember(B, DATA, NOW));
        cluster.apply(new Command.RemoveMember(A, NOW));
        cluster.reachable.put(B, DATA);
        tick();
        assertThat(ratis.requested).containsExactly("add " + B);
        ratis.commit();
        tick();
        assertThat(cluster.requested).containsExactly("hand over to " + Set.of(B));
    }

    @Test
    void waitsAfterFailedAddAndTriesOtherMembersFirst() {
        MemberId e = new MemberId(5);
        for (MemberId id : List.of(D, e)) {
            add(id);
            cluster.apply(new Command.AdmitMember(id, DATA, NOW));
            cluster.reachable.put(id, DATA);
        }
        tick();
        ratis.fail();
        tick();
        nanos += 20;
        tick();
        assertThat(ratis.requested).containsExactly("add " + D);
        assertThat(reconciler.votes().newcomer()).contains(D);
        nanos += 1;
        tick();
        assertThat(ratis.requested).containsExactly("add " + D, "add " + e);
    }

    @Test
    void appendsExtraLogEntryIfAddingVoterIsSlow() {
        letDVote();
        nanos += 11;
        tick();
        tick();
        assertThat(cluster.requested).containsExactly("admit " + D);
    }

    @Test
    void abandonsSlowVoterAdditionIfOtherChangesArePending() {
        letDVote();
        nanos += 1000;
        tick();
        assertThat(ratis.requested).containsExactly("add " + D);
        cluster.apply(new Command.RemoveMember(B, NOW));
        tick();
        assertThat(ratis.requested).containsExactly("add " + D, "step down");
        assertThat(reconciler.votes().newcomer()).contains(D);
    }

    @Test
    void doesNotConfirmRemovalWhileMemberIsStillBeingAdded() {
        letDVote();
        cluster.apply(new Command.RemoveMember(D, NOW));
        tick();
        assertThat(reconciler.votes().confirmsRemoval(D, cluster.raftIndex)).isFalse();
        ratis.commit();
        tick();
        assertThat(ratis.requested).containsExactly("add " + D, "remove " + D);
        ratis.commit();
        tick();
        assertThat(reconciler.votes().confirmsRemoval(D, cluster.raftIndex)).isTrue();
    }

    @Test
    void restartsVoterChangeAfterRegainingLeadership() {
        letDVote();
        ratis.leads = false;
        ratis.fail();
        tick();
        assertThat(reconciler.votes().newcomer()).isEmpty();
        ratis.leads = true;
        tick();
        assertThat(ratis.requested).containsExactly("add " + D, "add " + D);
    }

    @Test
    void stepsDownWhenReplicationToVoterStalls() {
        cluster.reachable.put(B, DATA);
        ratis.forgotten = Set.of(B);
        tick();
        nanos += PAUSE;
        tick();
        assertThat(ratis.requested).isEmpty();
        nanos++;
        tick();
        tick();
        assertThat(ratis.requested).containsExactly("step down");
    }

    @Test
    void doesNotStepDownIfUnreachableVoterHasNoLogSender() {
        ratis.forgotten = Set.of(B);
        tick();
        nanos += 2 * PAUSE;
        tick();
        assertThat(ratis.requested).isEmpty();
    }

    @Test
    void voterChangeResetsTimerForStalledReplication() {
        cluster.reachable.put(B, DATA);
        ratis.forgotten = Set.of(B);
        tick();
        add(D);
        cluster.apply(new Command.AdmitMember(D, DATA, NOW));
        cluster.reachable.put(D, DATA);
        tick();
        assertThat(ratis.requested).containsExactly("add " + D);
        ratis.fail();
        tick();
        nanos += PAUSE + 1;
        tick();
        assertThat(ratis.requested).doesNotContain("step down");
    }

    @Test
    void toleratesMissingLogSenderDuringAndShortlyAfterVoterChange() {
        cluster.reachable.put(B, DATA);
        ratis.forgotten = Set.of(B);
        ratis.isCommitted = false;
        tick();
        nanos += 2 * PAUSE;
        tick();
        ratis.isCommitted = true;
        tick();
        nanos += PAUSE;
        tick();
        ratis.forgotten = Set.of();
        tick();
        ratis.forgotten = Set.of(B);
        tick();
        assertThat(ratis.requested).isEmpty();
    }

    @Test
    void timeAsFollowerDoesNotCountAsStalledReplication() {
        cluster.reachable.put(B, DATA);
        ratis.forgotten = Set.of(B, C);
        tick();
        ratis.leads = false;
        nanos += 2 * PAUSE;
        tick();
        ratis.leads = true;
        tick();
        assertThat(ratis.requested).isEmpty();
    }

    private void letDVote() {
        add(D);
        cluster.apply(new Command.AdmitMember(D, DATA, NOW));
        cluster.reachable.put(D, DATA);
        tick();
        assertThat(ratis.requested).containsExactly("add " + D);
    }

    private void add(MemberId id) {
        cluster.apply(new Command.AddMember(id, urls("m" + id), NOW));
    }

    private void tick() {
        reconciler.tick();
    }

    private static List<MemberUrl> urls(String host) {
        return List.of(new MemberUrl("http://" + host + ":1"));
    }

    private static final class FakeRatis implements VoterReconciler.Ratis {
        private final List<String> requested = new ArrayList<>();
        private final Set<MemberId> listeners = new HashSet<>();
        private boolean leads = true;
        private boolean isCommitted = true;
        private Set<MemberId> current = Set.of(A, B, C);
        private Set<MemberId> previous = Set.of();
        private Set<MemberId> forgotten = Set.of();
        private Set<MemberId> next = Set.of();
        private CompletableFuture<Void> pending = new CompletableFuture<>();

        @Override
        public VoterConfiguration configuration() {
            return new VoterConfiguration(leads, 1, current, previous, isCommitted);
        }

        @Override
        public CompletableFuture<Void> addVoter(Set<MemberId> to, ClusterMember newcomer) {
            assertThat(to).isEqualTo(current);
            requested.add("add " + newcomer.id());
            Set<MemberId> more = new HashSet<>(to);
            more.add(newcomer.id());
            return begin(more);
        }

        @Override
        public CompletableFuture<Void> removeVoter(Set<MemberId> from, MemberId leavingMember) {
            assertThat(from).isEqualTo(current);
            requested.add("remove " + leavingMember);
            Set<MemberId> less = new HashSet<>(from);
            less.remove(leavingMember);
            return begin(less);
        }

        @Override
        public Set<MemberId> listeners() {
            return Set.copyOf(listeners);
        }

        @Override
        public CompletableFuture<Void> addListener(Set<MemberId> voters, ClusterMember learner) {
            requested.add("add listener " + learner.id());
            listeners.add(learner.id());
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> removeListener(Set<MemberId> voters, MemberId listener) {
            requested.add("remove listener " + listener);
            listeners.remove(listener);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public Set<MemberId> followers() {
            Set<MemberId> followers = new HashSet<>(current);
            followers.addAll(listeners);
            followers.remove(A);
            followers.removeAll(forgotten);
            return followers;
        }

        @Override
        public CompletableFuture<Void> stepDown() {
            requested.add("step down");
            return new CompletableFuture<>();
        }

        private CompletableFuture<Void> begin(Set<MemberId> voters) {
            next = Set.copyOf(voters);
            pending = new CompletableFuture<>();
            return pending;
        }

        void commit() {
            current = next;
            pending.complete(null);
        }

        void fail() {
            pending.completeExceptionally(new IllegalStateException("no"));
        }
    }

    private static final class FakeCluster implements VoterReconciler.Cluster {
        private final List<String> requested = new ArrayList<>();
        private final Map<MemberId, DataId> reachable = new HashMap<>();
        private State state = State.initial(INITIAL_MEMBERS.membership());
        private long raftIndex = 1;

        void apply(Command<?> command) {
            state = state.apply(command).next();
            raftIndex++;
        }

        @Override
        public Applied applied() {
            return new Applied(state, raftIndex, 1);
        }

        @Override
        public Optional<DataId> dataIdOf(MemberId member) {
            return Optional.ofNullable(reachable.get(member));
        }

        @Override
        public CompletableFuture<?> admit(MemberId member, DataId data) {
            requested.add("admit " + member);
            apply(new Command.AdmitMember(member, data, NOW));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> transferLeadership(Set<MemberId> candidates) {
            requested.add("hand over to " + candidates);
            return new CompletableFuture<>();
        }
    }
}
