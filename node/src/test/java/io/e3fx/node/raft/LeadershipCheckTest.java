package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.raft.members.VoterConfiguration;
import io.e3fx.node.raft.peer.PeerMessages.Term;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeadershipCheckTest {
    private static final long TERM = 7;
    private static final MemberId A = new MemberId(1);
    private static final MemberId B = new MemberId(2);
    private static final MemberId C = new MemberId(3);
    private static final MemberId D = new MemberId(4);
    private static final MemberId E = new MemberId(5);
    private static final DataId DATA = new DataId(9);

    private final Map<MemberId, CompletableFuture<Term>> probed = new HashMap<>();
    private VoterConfiguration voters = leading(Set.of(A, B, C), Set.of());
    private Runnable whenSlow = () -> {};
    private final LeadershipCheck leader = new LeadershipCheck(A, () -> voters, new LeadershipCheck.Peers() {
        @Override
        public CompletableFuture<Term> term(MemberId voter) {
            return probed.computeIfAbsent(voter, _ -> new CompletableFuture<>());
        }

        @Override
        public boolean isFrom(MemberId voter, Term reply) {
            return reply.member().equals(voter) && reply.dataId().equals(DATA);
        }

        @Override
        public void ifSlow(CompletableFuture<?> proof, Runnable action) {
            whenSlow = action;
        }
    });

    @Test
    void succeedsOnceMajorityReportsLeadersTerm() {
        CompletableFuture<Void> proof = confirm();
        assertThat(proof).isNotDone();

        reply(B, TERM);

        assertThat(proof).isCompleted();
    }

    @Test
    void voterInEarlierTermCountsTowardMajority() {
        CompletableFuture<Void> proof = confirm();

        reply(C, TERM - 2);

        assertThat(proof).isCompleted();
    }

    @Test
    void failsIfOneVoterHasLaterTermAndOtherIsUnreachable() {
        CompletableFuture<Void> proof = confirm();

        reply(B, TERM + 1);
        assertThat(proof).isNotDone();
        probed.get(C).completeExceptionally(new IOException("no connection"));

        assertUncertain(proof);
    }

    /**
     * A voter that has lost its registered data directory may have forgotten a later term, so its response cannot
     * confirm the leader.
     */
    @Test
    void ignoresVoterWithDifferentDataDirectory() {
        CompletableFuture<Void> proof = confirm();

        probed.get(B).complete(new Term(B, new DataId(10), TERM));
        probed.get(C).complete(new Term(C, new DataId(10), TERM));

        assertUncertain(proof);
    }

    /** Simulates a wrong peer URL: the request for voter C reaches B, whose response must not count twice. */
    @Test
    void ignoresResponseFromWrongMember() {
        voters = leading(Set.of(A, B, C, D, E), Set.of());
        CompletableFuture<Void> proof = confirm();

        reply(B, TERM);
        probed.get(C).complete(new Term(B, DATA, TERM));
        assertThat(proof).isNotDone();
        reply(D, TERM);

        assertThat(proof).isCompleted();
    }

    @Test
    void failsOnceMajorityIsImpossible() {
        voters = leading(Set.of(A, B, C, D, E), Set.of());
        CompletableFuture<Void> proof = confirm();

        reply(B, TERM + 1);
        reply(C, TERM + 1);
        assertThat(proof).isNotDone();
        reply(D, TERM + 1);

        assertUncertain(proof);
    }

    @Test
    void singleVoterIsMajority() {
        voters = leading(Set.of(A), Set.of());

        assertThat(confirm()).isCompleted();
        assertThat(probed).isEmpty();
    }

    @Test
    void requiresThreeOfFiveVoters() {
        voters = leading(Set.of(A, B, C, D, E), Set.of());
        CompletableFuture<Void> proof = confirm();

        reply(B, TERM);
        assertThat(proof).isNotDone();
        reply(C, TERM);

        assertThat(proof).isCompleted();
    }

    @Test
    void jointConsensusRequiresMajorityOfBothOldAndNewVoters() {
        voters = leading(Set.of(A, B, C), Set.of(A, D, E));
        CompletableFuture<Void> proof = confirm();

        reply(B, TERM);
        reply(C, TERM);
        assertThat(proof).isNotDone();
        reply(D, TERM);

        assertThat(proof).isCompleted();
    }

    @Test
    void leaderDoesNotCountItselfIfItIsNotAVoter() {
        voters = leading(Set.of(B, C, D), Set.of());
        CompletableFuture<Void> proof = confirm();

        reply(B, TERM);
        assertThat(proof).isNotDone();
        reply(C, TERM);

        assertThat(proof).isCompleted();
    }

    @Test
    void failsImmediatelyAfterLeadershipLossOrTermChange() {
        voters = new VoterConfiguration(false, TERM, Set.of(A, B, C), Set.of(), true);
        assertUncertain(confirm());

        voters = new VoterConfiguration(true, TERM + 2, Set.of(A, B, C), Set.of(), true);
        assertUncertain(confirm());
        assertThat(probed).isEmpty();
    }

    @Test
    void queriesOnlyVotersThatConfirmedPreviousCheck() {
        CompletableFuture<Void> proof = confirmAfterAMajorityWith(C);
        assertThat(probed).containsOnlyKeys(C);
        assertThat(proof).isNotDone();

        reply(C, TERM);

        assertThat(proof).isCompleted();
    }

    @Test
    void queriesOtherVotersIfFirstQueriedVoterHasLaterTerm() {
        CompletableFuture<Void> proof = confirmAfterAMajorityWith(C);

        reply(C, TERM + 1);
        reply(B, TERM + 1);

        assertUncertain(proof);
    }

    @Test
    void probesAnotherVoterIfOneIsSlow() {
        CompletableFuture<Void> proof = confirmAfterAMajorityWith(C);

        whenSlow.run();
        reply(B, TERM);

        assertThat(proof).isCompleted();
        probed.clear();
        assertThat(confirm()).isNotDone();
        assertThat(probed).containsOnlyKeys(B);
    }

    @Test
    void queriesAllVotersIfVoterFromPreviousCheckWasRemoved() {
        var _ = confirm();
        reply(C, TERM);
        probed.clear();
        voters = leading(Set.of(A, B, D), Set.of());

        assertThat(confirm()).isNotDone();
        assertThat(probed).containsOnlyKeys(B, D);
    }

    private CompletableFuture<Void> confirmAfterAMajorityWith(MemberId voter) {
        var _ = confirm();
        reply(voter, TERM);
        probed.clear();
        return confirm();
    }

    private CompletableFuture<Void> confirm() {
        return leader.confirm(TERM);
    }

    private void reply(MemberId voter, long term) {
        probed.get(voter).complete(new Term(voter, DATA, term));
    }

    private static VoterConfiguration leading(Set<MemberId> current, Set<MemberId> previous) {
        return new VoterConfiguration(true, TERM, current, previous, true);
    }

    private static void assertUncertain(CompletableFuture<Void> proof) {
        assertThat(proof)
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseExactlyInstanceOf(NotCommittedException.class);
    }
}
