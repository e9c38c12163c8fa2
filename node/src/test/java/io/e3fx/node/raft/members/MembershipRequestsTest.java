package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.peer.PeerMessages.Votes;
import io.e3fx.node.raft.settings.RaftSettings.Reconfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests requests that change the membership. The expected errors and messages come from the etcd 3.5.30 source. */
class MembershipRequestsTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final String NOT_ENOUGH = "etcdserver: re-configuration failed due to not enough started members";
    private static final String UNHEALTHY = "etcdserver: unhealthy cluster";
    private static final Duration HEALTH = Duration.ofSeconds(5);
    private static final MemberId NEW = new MemberId(99);

    private final FakeConnections connections = new FakeConnections();
    private long nanos;

    @Test
    void allowsAddToHealthyClusterOfOneOrThreeMembers() {
        for (int members : new int[] {1, 3}) {
            FakeConsensus consensus = healthy(members);
            assertAccepted(strict(consensus).request(add(NEW)));
        }
    }

    @Test
    void rejectsAddUntilEnoughMembersAreConnectedForFiveSeconds() {
        FakeConsensus consensus = healthy(3);
        connections.since.put(consensus.id(2), HEALTH.minusMillis(1));
        assertRejected(strict(consensus).request(add(NEW)), UNHEALTHY);
        assertAccepted(any(consensus).request(add(NEW)));
    }

    @Test
    void rejectsAddIfExistingMemberHasJustStopped() {
        FakeConsensus consensus = healthy(3);
        connections.lostOnRequest.add(consensus.id(2));
        assertRejected(strict(consensus).request(add(NEW)), UNHEALTHY);
        assertThat(consensus.applied().state().membership().member(NEW)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 1, false", "3, 1, false", "4, 1, true", "4, 2, false", "5, 1, true", "5, 2, false"})
    void addNeedsQuorumOfTheLargerClusterWithoutTheNewMember(int voters, int down, boolean isAccepted) {
        for (Command.MemberChange change : List.of(add(NEW), new Command.AddLearner(NEW, urls("new"), NOW))) {
            FakeConsensus consensus = healthy(voters);
            IntStream.rangeClosed(1, down).forEach(i -> connections.since.remove(consensus.id(i)));

            if (isAccepted) {
                assertAccepted(strict(consensus).request(change));
            } else {
                assertRejected(strict(consensus).request(change), UNHEALTHY);
            }
        }
    }

    @Test
    void promotesLearnerWhileVoterIsDown() {
        FakeConsensus consensus = healthy(3);
        consensus.apply(new Command.AddLearner(NEW, urls("new"), NOW));
        connections.applied.put(NEW, consensus.raftIndex);
        connections.since.remove(consensus.id(1));

        assertAccepted(strict(consensus).request(new Command.PromoteMember(NEW, NOW)));
    }

    @Test
    void rejectsAddIfTooManyMembersAreUnstarted() {
        FakeConsensus three = healthy(3);
        three.apply(add(NEW));
        assertAccepted(strict(three).request(add(new MemberId(100))));
        assertRejected(strict(three).request(add(new MemberId(101))), NOT_ENOUGH);
        FakeConsensus one = healthy(1);
        one.apply(add(NEW));
        assertRejected(strict(one).request(add(new MemberId(100))), NOT_ENOUGH);
        assertAccepted(any(one).request(add(new MemberId(100))));
    }

    @Test
    void learnerMustCatchUpToBePromotedButNotToBeRemoved() {
        FakeConsensus consensus = healthy(3);
        assertAccepted(strict(consensus).request(new Command.AddLearner(NEW, urls("new"), NOW)));
        Command.MemberChange promotion = new Command.PromoteMember(NEW, NOW);
        Optional<Membership.Problem> notInSync = Optional.of(Membership.Problem.NO_LEARNER_IN_SYNC);
        assertThat(strict(consensus).request(promotion)).isCompletedWithValue(notInSync);
        connections.since.put(NEW, Duration.ZERO);
        consensus.raftIndex = 100;
        connections.applied.put(NEW, 89L);
        assertThat(strict(consensus).request(promotion)).isCompletedWithValue(notInSync);
        connections.applied.put(NEW, 90L);
        assertAccepted(strict(consensus).request(promotion));
        connections.applied.put(NEW, 101L);
        assertThat(strict(consensus).request(promotion))
                .isCompletedWithValue(Optional.of(Membership.Problem.NOT_LEARNER));

        FakeConsensus away = healthy(3);
        away.apply(new Command.AddLearner(NEW, urls("new"), NOW));
        connections.since.clear();
        assertWaiting(strict(away).request(remove(NEW)));
    }

    @Test
    void allowsOnlyOneLearnerUntilAllMembersSupportDataFormatThree() {
        FakeConsensus consensus = healthy(3);
        Optional<Membership.Problem> tooMany = Optional.of(Membership.Problem.TOO_MANY_LEARNERS);
        Command.MemberChange second = new Command.AddLearner(new MemberId(100), urls("second"), 2, NOW);
        assertThat(strict(consensus).request(new Command.AddLearner(NEW, urls("new"), 0, NOW)))
                .isCompletedWithValue(tooMany);
        connections.newest = DataFormat.TWO;
        assertAccepted(strict(consensus).request(new Command.AddLearner(NEW, urls("new"), 2, NOW)));
        assertThat(strict(consensus).request(second)).isCompletedWithValue(tooMany);
        assertThat(consensus.state.format()).isLessThan(DataFormat.THREE);

        connections.newest = DataFormat.THREE;
        assertAccepted(strict(consensus).request(second));
        assertThat(consensus.state.format()).isEqualTo(DataFormat.THREE);
    }

    @Test
    void peerUrlUpdateSkipsHealthCheck() {
        FakeConsensus consensus = healthy(3);
        connections.since.clear();
        assertAccepted(strict(consensus).request(new Command.MoveMember(consensus.id(1), urls("n"), NOW)));
    }

    @Test
    void removesUnreachableMemberIfQuorumRemains() {
        FakeConsensus consensus = healthy(3);
        connections.since.remove(consensus.id(1));
        assertWaiting(strict(consensus).request(remove(consensus.id(1))));
    }

    @Test
    void rejectsRemovalThatWouldLoseQuorum() {
        FakeConsensus consensus = healthy(3);
        connections.since.put(consensus.id(2), Duration.ofSeconds(1));
        assertRejected(strict(consensus).request(remove(consensus.id(1))), UNHEALTHY);
        assertRejected(strict(consensus).request(remove(consensus.id(0))), UNHEALTHY);
        assertWaiting(any(consensus).request(remove(consensus.id(1))));
    }

    @Test
    void allowsRemovalOfUnstartedMember() {
        FakeConsensus consensus = healthy(3);
        consensus.apply(add(NEW));
        assertWaiting(strict(consensus).request(remove(NEW)));
    }

    @Test
    void rejectsRemovalOfLastMember() {
        FakeConsensus one = healthy(1);
        assertRejected(strict(one).request(remove(one.id(0))), NOT_ENOUGH);
        assertThat(any(one).request(remove(one.id(0))))
                .isCompletedWithValue(Optional.of(Membership.Problem.LAST_MEMBER));
    }

    @Test
    void stateMachineRejectsRemovalOfUnknownMember() {
        CompletableFuture<Optional<Membership.Problem>> response =
                strict(healthy(1)).request(remove(NEW));
        assertThat(response).isCompletedWithValue(Optional.of(Membership.Problem.ID_NOT_FOUND));
    }

    @Test
    void removalCompletesOnceLeaderHasRemovedVoter() {
        FakeConsensus consensus = healthy(3);
        MembershipRequests requests = strict(consensus);
        CompletableFuture<Optional<Membership.Problem>> response = requests.request(remove(consensus.id(1)));
        long raftIndex = consensus.raftIndex;
        assertThat(connections.isSpedUp).isTrue();
        Set<MemberId> rest = Set.of(consensus.id(0), consensus.id(2));
        connections.votes = List.of(
                new Votes(false, 1, raftIndex, rest, true, Optional.empty()),
                new Votes(true, 1, raftIndex - 1, rest, true, Optional.empty()));
        requests.tick();
        assertWaiting(response);
        connections.votes = List.of(new Votes(true, 2, raftIndex, rest, true, Optional.empty()));
        requests.tick();
        assertAccepted(response);
    }

    @Test
    void removalOutcomeIsUnknownOnTimeout() {
        FakeConsensus consensus = healthy(3);
        MembershipRequests requests = strict(consensus);
        CompletableFuture<Optional<Membership.Problem>> response = requests.request(remove(consensus.id(1)));
        nanos += Duration.ofSeconds(7).toNanos();
        requests.tick();
        assertThat(response.exceptionNow())
                .isInstanceOf(CommitUnknownException.class)
                .hasMessage("etcdserver: request timed out");
    }

    private FakeConsensus healthy(int members) {
        FakeConsensus consensus = new FakeConsensus(members);
        for (int i = 1; i < members; i++) {
            connections.since.put(consensus.id(i), HEALTH);
        }
        return consensus;
    }

    private MembershipRequests strict(FakeConsensus consensus) {
        return requests(consensus, Reconfiguration.STRICT);
    }

    private MembershipRequests any(FakeConsensus consensus) {
        return requests(consensus, Reconfiguration.ANY);
    }

    private MembershipRequests requests(FakeConsensus consensus, Reconfiguration which) {
        return new MembershipRequests(
                consensus.id(0),
                consensus,
                connections,
                new MembershipRequests.Rules(which, HEALTH, Duration.ofSeconds(7)),
                () -> nanos);
    }

    private static Command.AddMember add(MemberId id) {
        return new Command.AddMember(id, urls("m" + id), NOW);
    }

    private static Command.RemoveMember remove(MemberId id) {
        return new Command.RemoveMember(id, NOW);
    }

    private static List<MemberUrl> urls(String host) {
        return List.of(new MemberUrl("http://" + host + ":1"));
    }

    private static void assertAccepted(CompletableFuture<Optional<Membership.Problem>> response) {
        assertThat(response).isCompletedWithValue(Optional.empty());
    }

    private static void assertWaiting(CompletableFuture<Optional<Membership.Problem>> response) {
        assertThat(response).isNotDone();
    }

    private static void assertRejected(CompletableFuture<Optional<Membership.Problem>> response, String reason) {
        assertThat(response.exceptionNow())
                .isInstanceOf(NotCommittedException.class)
                .hasMessage(reason);
    }

    private static final class FakeConnections implements MembershipRequests.Connections {
        private final Map<MemberId, Duration> since = new HashMap<>();
        private final List<MemberId> lostOnRequest = new ArrayList<>();
        private boolean isSpedUp;
        private DataFormat newest = DataFormat.NEWEST;
        private final Map<MemberId, Long> applied = new HashMap<>();
        private Collection<Votes> votes = new ArrayList<>();

        @Override
        public OptionalLong appliedRaftIndex(MemberId member) {
            return applied.containsKey(member) ? OptionalLong.of(applied.get(member)) : OptionalLong.empty();
        }

        @Override
        public boolean isConnectedFor(MemberId member, Duration duration) {
            return since.containsKey(member) && since.get(member).compareTo(duration) >= 0;
        }

        @Override
        public boolean supports(DataFormat format) {
            return newest.compareTo(format) >= 0;
        }

        @Override
        public CompletableFuture<Void> refresh() {
            since.keySet().removeAll(lostOnRequest);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void speedUp() {
            isSpedUp = true;
        }

        @Override
        public Collection<Votes> votes() {
            return votes;
        }
    }

    /** A cluster whose initial members have all published their attributes. Applies commands immediately. */
    private static final class FakeConsensus implements Consensus {
        private final List<MemberId> ids = new ArrayList<>();
        private State state;
        private long raftIndex = 1;

        FakeConsensus(int members) {
            TreeMap<String, List<MemberUrl>> initialMembers = new TreeMap<>();
            for (int i = 0; i < members; i++) {
                initialMembers.put("m" + i, urls("m" + i));
            }
            state = State.initial(new InitialMembers("t", initialMembers).membership());
            state.membership().members().forEach(member -> ids.add(member.id()));
            ids.forEach(id -> apply(new Command.Publish(id, "m", urls("c"), new DataId(1), 1, NOW)));
        }

        MemberId id(int position) {
            return ids.get(position);
        }

        <R> R apply(Command<R> command) {
            State.Transition<R> transition = state.apply(command);
            state = transition.next();
            raftIndex++;
            return transition.outcome();
        }

        @Override
        public Applied applied() {
            return new Applied(state, raftIndex, 1);
        }

        @Override
        public <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
            return CompletableFuture.completedFuture(new Committed<>(apply(command), applied()));
        }

        @Override
        public CompletableFuture<Applied> readBarrier() {
            return CompletableFuture.completedFuture(applied());
        }

        @Override
        public Leadership leadership() {
            return new Leadership(Leadership.Role.LEADER, Optional.of(ids.getFirst()), Instant.EPOCH, 1);
        }
    }
}
