package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.raft.members.VoterConfiguration;
import io.e3fx.node.raft.peer.PeerMessages.Term;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that this member is still the leader, without clocks or disk writes. The check succeeds if a majority of the
 * voters report no later term than this leader's. This follows section 6.4 of the Raft dissertation, but compares terms
 * instead of sending heartbeats.
 *
 * <p>The check is safe because a write acknowledged by a newer leader would be in the logs of a majority. Voters never
 * forget the terms in their logs, so every majority would include a voter that reports the later term.
 *
 * <p>The voters that formed the majority in the previous check are queried first. If one of them reports a later term,
 * fails or is slow, the remaining voters are queried too. Thread-safe and non-blocking.
 */
final class LeadershipCheck {
    private final MemberId self;
    private final Supplier<VoterConfiguration> configuration;
    private final Peers peers;
    private volatile Set<MemberId> lastMajority = Set.of();

    /** Queries the other voters. Thread-safe. */
    interface Peers {
        /** Asks a voter for its term. */
        CompletableFuture<Term> term(MemberId voter);

        /**
         * Whether the response has this voter's member ID and the data directory ID that is registered for the voter.
         */
        boolean isFrom(MemberId voter, Term response);

        /**
         * Runs {@code action} if {@code proof}, the result of a leadership check, is not complete after a short delay.
         */
        void ifSlow(CompletableFuture<?> proof, Runnable action);
    }

    LeadershipCheck(MemberId self, Supplier<VoterConfiguration> configuration, Peers peers) {
        this.self = self;
        this.configuration = configuration;
        this.peers = peers;
    }

    /**
     * Confirms that this member, which was elected in {@code term}, had not been replaced as leader when this method
     * was called.
     *
     * @return a future that fails if this cannot be confirmed; the caller must apply a timeout
     */
    CompletableFuture<Void> confirm(long term) {
        VoterConfiguration voters = configuration.get();
        if (!voters.isReadyLeader() || voters.raftTerm() != term) {
            return CompletableFuture.failedFuture(uncertain());
        }
        Round round = new Round(voters);
        round.onResponse(self, true);
        Set<MemberId> first = lastMajority;
        if (voters.isMajority(first)) {
            round.probeVoters(first);
            peers.ifSlow(round.result, () -> round.probeVoters(voters.all()));
        } else {
            round.probeVoters(voters.all());
        }
        return round.result;
    }

    private boolean agrees(MemberId voter, @Nullable Term response, long term) {
        return response != null && response.term() <= term && peers.isFrom(voter, response);
    }

    private static NotCommittedException uncertain() {
        return new NotCommittedException("cannot confirm that this member is the leader");
    }

    /** One round of term requests to the voters. */
    private final class Round {
        private final VoterConfiguration voters;
        private final Set<MemberId> agreeing = new HashSet<>();
        private final Set<MemberId> possible;
        private final Set<MemberId> probed = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<Void> result = new CompletableFuture<>();

        Round(VoterConfiguration voters) {
            this.voters = voters;
            this.possible = voters.all();
        }

        void probeVoters(Set<MemberId> members) {
            for (MemberId voter : voters.all()) {
                if (members.contains(voter) && !voter.equals(self) && probed.add(voter)) {
                    var _ = peers.term(voter)
                            .whenComplete((response, failure) ->
                                    onResponse(voter, failure == null && agrees(voter, response, voters.raftTerm())));
                }
            }
        }

        void onResponse(MemberId voter, boolean agrees) {
            boolean isCertain;
            boolean isPossible;
            synchronized (this) {
                if (agrees) {
                    agreeing.add(voter);
                } else {
                    possible.remove(voter);
                }
                isCertain = voters.isMajority(agreeing);
                isPossible = voters.isMajority(possible);
                if (isCertain && !result.isDone()) {
                    lastMajority = Set.copyOf(agreeing);
                }
            }
            if (isCertain) {
                result.complete(null);
            } else if (!isPossible) {
                result.completeExceptionally(uncertain());
            } else if (!agrees) {
                probeVoters(voters.all());
            }
        }
    }
}
