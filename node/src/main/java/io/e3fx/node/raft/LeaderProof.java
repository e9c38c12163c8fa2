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
 * Finds out whether this member still leads, with no clock and no disk. A majority has the answered entries of a later term
 * in its logs, and a voter forgets neither its log nor the terms in it. So while a majority, asked now, knows of no later
 * term, no other leader has answered anything before now (the question of Raft's dissertation, section 6.4, by terms instead
 * of heartbeats).
 *
 * <p>It asks the voters that made the last majority first, and the others only if those disagree or are slow. Thread-safe;
 * nothing blocks.
 */
final class LeaderProof {
    private final MemberId self;
    private final Supplier<VoterConfiguration> configuration;
    private final Peers peers;
    private volatile Set<MemberId> lastMajority = Set.of();

    /** The other voters. Thread-safe. */
    interface Peers {
        /** Asks a voter for its term. */
        CompletableFuture<Term> term(MemberId voter);

        /** Whether the answer is from this voter, with the data directory that its log is in. */
        boolean isOf(MemberId voter, Term answer);

        /** Runs {@code action} unless {@code proof} completes soon. */
        void ifSlow(CompletableFuture<?> proof, Runnable action);
    }

    LeaderProof(MemberId self, Supplier<VoterConfiguration> configuration, Peers peers) {
        this.self = self;
        this.configuration = configuration;
        this.peers = peers;
    }

    /**
     * Completes when this member was the only leader from the beginning of its lead in {@code term} until after this call.
     *
     * @return a future that fails when that is not certain; the caller bounds the time
     */
    CompletableFuture<Void> confirm(long term) {
        VoterConfiguration voters = configuration.get();
        if (!voters.leads() || voters.raftTerm() != term) {
            return CompletableFuture.failedFuture(uncertain());
        }
        Round round = new Round(voters);
        round.heard(self, true);
        Set<MemberId> first = lastMajority;
        if (round.areMajority(first)) {
            round.ask(first);
            peers.ifSlow(round.result, () -> round.ask(voters.all()));
        } else {
            round.ask(voters.all());
        }
        return round.result;
    }

    private boolean agrees(MemberId voter, @Nullable Term answer, long term) {
        return answer != null && answer.term() <= term && peers.isOf(voter, answer);
    }

    private static NotCommittedException uncertain() {
        return new NotCommittedException("cannot confirm that this member is the leader");
    }

    /** One question to the voters. */
    private final class Round {
        private final VoterConfiguration voters;
        private final Set<MemberId> agreeing = new HashSet<>();
        private final Set<MemberId> possible;
        private final Set<MemberId> asked = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<Void> result = new CompletableFuture<>();

        Round(VoterConfiguration voters) {
            this.voters = voters;
            this.possible = voters.all();
        }

        void ask(Set<MemberId> members) {
            for (MemberId voter : voters.all()) {
                if (members.contains(voter) && !voter.equals(self) && asked.add(voter)) {
                    var _ = peers.term(voter)
                            .whenComplete((answer, failure) ->
                                    heard(voter, failure == null && agrees(voter, answer, voters.raftTerm())));
                }
            }
        }

        void heard(MemberId voter, boolean agrees) {
            boolean isCertain;
            boolean isPossible;
            synchronized (this) {
                if (agrees) {
                    agreeing.add(voter);
                } else {
                    possible.remove(voter);
                }
                isCertain = areMajority(agreeing);
                isPossible = areMajority(possible);
                if (isCertain && !result.isDone()) {
                    lastMajority = Set.copyOf(agreeing);
                }
            }
            if (isCertain) {
                result.complete(null);
            } else if (!isPossible) {
                result.completeExceptionally(uncertain());
            } else if (!agrees) {
                ask(voters.all());
            }
        }

        private boolean areMajority(Set<MemberId> some) {
            return areMajority(some, voters.current())
                    && (voters.previous().isEmpty() || areMajority(some, voters.previous()));
        }

        private static boolean areMajority(Set<MemberId> some, Set<MemberId> group) {
            return 2 * group.stream().filter(some::contains).count() > group.size();
        }
    }
}
