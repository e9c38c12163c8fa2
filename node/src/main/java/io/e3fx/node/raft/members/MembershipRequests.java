package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.MembershipChanges;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.raft.peer.PeerMessages.Votes;
import io.e3fx.node.raft.settings.RaftSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Implements {@link MembershipChanges} on the member that receives the request. It runs etcd's safety checks and then
 * proposes the change. A removal completes only after a leader has removed the member from the voters. Thread-safe and
 * non-blocking.
 *
 * <p>An added member receives the snapshot and the log before it votes. A learner is a Ratis listener. A leader that is
 * being removed transfers leadership first.
 */
final class MembershipRequests implements MembershipChanges {
    private final MemberId self;
    private final Consensus consensus;
    private final Connections connections;
    private final Rules rules;
    private final LongSupplier nanoTime;
    private final Queue<Removal> removals = new ConcurrentLinkedQueue<>();

    /** This member's view of its peers. */
    interface Connections {
        /** Whether a peer has responded to every handshake for at least {@code duration}. */
        boolean isConnectedFor(MemberId member, Duration duration);

        /** Returns a peer's applied Raft index, or empty if the peer did not respond to the last call. */
        OptionalLong appliedRaftIndex(MemberId member);

        /** Whether all members can read this data format. */
        boolean supports(DataFormat format);

        /** Probes all peers; completes when each probe has succeeded or failed. */
        CompletableFuture<Void> refresh();

        /** Temporarily probes the peers more often. */
        void speedUp();

        /** Returns the voter status as seen by this member and by each responding peer. */
        Collection<Votes> votes();
    }

    /**
     * The settings for membership changes.
     *
     * @param reconfiguration whether changes that endanger the quorum are rejected
     * @param healthInterval how long a member must have been connected to count as healthy: 5 s, as in etcd
     * @param requestTimeout the request timeout
     */
    record Rules(RaftSettings.Reconfiguration reconfiguration, Duration healthInterval, Duration requestTimeout) {}

    MembershipRequests(
            MemberId self, Consensus consensus, Connections connections, Rules rules, LongSupplier nanoTime) {
        this.self = self;
        this.consensus = consensus;
        this.connections = connections;
        this.rules = rules;
        this.nanoTime = nanoTime;
    }

    @Override
    public CompletableFuture<Optional<Membership.Problem>> request(Command.MemberChange change) {
        long deadline = nanoTime.getAsLong() + rules.requestTimeout().toNanos();
        boolean isStrict = rules.reconfiguration() == RaftSettings.Reconfiguration.STRICT;
        // Probe the peers before a health check, so that a member that has just stopped does not count as connected.
        boolean isChecked =
                change instanceof Command.PromoteMember || (isStrict && !(change instanceof Command.MoveMember));
        CompletableFuture<Void> requested = isChecked
                ? connections
                        .refresh()
                        .completeOnTimeout(null, rules.requestTimeout().toNanos(), TimeUnit.NANOSECONDS)
                : CompletableFuture.completedFuture(null);
        return requested.thenCompose(done -> checkAndPropose(change, deadline));
    }

    private CompletableFuture<Optional<Membership.Problem>> checkAndPropose(
            Command.MemberChange change, long deadline) {
        Membership membership = consensus.applied().state().membership();
        if (change instanceof Command.PromoteMember) {
            Optional<Membership.Problem> problem = promotionProblem(membership, change.member());
            if (problem.isPresent()) {
                return CompletableFuture.completedFuture(problem);
            }
        }
        if (change instanceof Command.AddLearner add && add.needsFormatThree()) {
            // This command needs data format 3, and would upgrade the cluster to it even if the state machine rejected
            // the command. So validate the command before proposing it.
            if (membership.addLearner(add.member(), add.peerUrls(), add.maxLearners())
                    instanceof Membership.Change.Rejected(var problem)) {
                return CompletableFuture.completedFuture(Optional.of(problem));
            }
            if (!connections.supports(DataFormat.THREE)) {
                return checkAndPropose(
                        new Command.AddLearner(add.member(), add.peerUrls(), add.acceptedAt()), deadline);
            }
        }
        Optional<String> rejection = rejection(membership, change);
        if (rejection.isPresent()) {
            return CompletableFuture.failedFuture(new NotCommittedException(rejection.get()));
        }
        return consensus
                .propose(change)
                .thenCompose(committed -> change instanceof Command.RemoveMember
                                && committed.outcome().isEmpty()
                        ? awaitRemoval(change.member(), committed, deadline)
                        : CompletableFuture.completedFuture(committed.outcome()));
    }

    /**
     * Returns why a member cannot be promoted; empty if it can. As in etcd, the "not in sync" error takes precedence
     * over the "not a learner" error.
     */
    private Optional<Membership.Problem> promotionProblem(Membership membership, MemberId member) {
        if (membership.member(member).isPresent() && !isInSync(member)) {
            return Optional.of(Membership.Problem.NO_LEARNER_IN_SYNC);
        }
        return membership.promote(member) instanceof Membership.Change.Rejected(var problem)
                ? Optional.of(problem)
                : Optional.empty();
    }

    /** Whether a member has applied at least 90% as many entries as this member, which is etcd's threshold. */
    private boolean isInSync(MemberId member) {
        long raftIndex = consensus.applied().raftIndex();
        return member.equals(self) || connections.appliedRaftIndex(member).orElse(-1) >= raftIndex - raftIndex / 10;
    }

    private boolean isConnected(MemberId member) {
        return connections.isConnectedFor(member, Duration.ZERO);
    }

    private Optional<String> rejection(Membership membership, Command.MemberChange change) {
        boolean isStrict = rules.reconfiguration() == RaftSettings.Reconfiguration.STRICT;
        return switch (change) {
            case Command.AddMember _ ->
                isStrict ? startedRejection(membership).or(() -> healthRejection(membership)) : Optional.empty();
            case Command.AddLearner _ -> isStrict ? healthRejection(membership) : Optional.empty();
            // A learner that is in sync makes up for the larger quorum.
            case Command.PromoteMember _ -> isStrict ? startedRejection(membership) : Optional.empty();
            case Command.MoveMember _ -> Optional.empty();
            case Command.RemoveMember remove ->
                isStrict ? removeRejection(membership, remove.member()) : Optional.empty();
        };
    }

    private Optional<String> startedRejection(Membership membership) {
        int members = membership.voters().size() + 1;
        long started =
                membership.voters().stream().filter(ClusterMember::isStarted).count();
        boolean isSecondMember = started == 1 && members == 2;
        if (!isSecondMember && started < quorum(members)) {
            return Optional.of("etcdserver: re-configuration failed due to not enough started members");
        }
        return Optional.empty();
    }

    /** As in etcd 3.5.30, the connected voters must be a quorum of the larger cluster, even if a learner is added. */
    private Optional<String> healthRejection(Membership membership) {
        int voters = membership.voters().size();
        return voters == 1 || connectedVoterCount(membership) >= quorum(voters + 1)
                ? Optional.empty()
                : Optional.of("etcdserver: unhealthy cluster");
    }

    private Optional<String> removeRejection(Membership membership, MemberId member) {
        if (membership.member(member).filter(ClusterMember::isLearner).isPresent()) {
            return Optional.empty();
        }
        int members = (int) others(membership, member).count();
        long started =
                others(membership, member).filter(ClusterMember::isStarted).count();
        if (started < quorum(members)) {
            return Optional.of("etcdserver: re-configuration failed due to not enough started members");
        }
        if (!member.equals(self) && !isConnected(member)) {
            return Optional.empty(); // Removing an unreachable member cannot endanger the quorum.
        }
        return connectedVoterCount(membership) - 1 >= quorum(membership.voters().size() - 1)
                ? Optional.empty()
                : Optional.of("etcdserver: unhealthy cluster");
    }

    private static Stream<ClusterMember> others(Membership membership, MemberId member) {
        return membership.voters().stream().filter(other -> !other.id().equals(member));
    }

    private long connectedVoterCount(Membership membership) {
        return membership.voters().stream()
                .map(ClusterMember::id)
                .filter(id -> id.equals(self) || connections.isConnectedFor(id, rules.healthInterval()))
                .count();
    }

    private static int quorum(int members) {
        return members / 2 + 1;
    }

    private CompletableFuture<Optional<Membership.Problem>> awaitRemoval(
            MemberId member, Consensus.Committed<Optional<Membership.Problem>> committed, long deadline) {
        CompletableFuture<Optional<Membership.Problem>> done = new CompletableFuture<>();
        connections.speedUp();
        removals.add(new Removal(
                member,
                committed.applied().raftIndex(),
                deadline,
                () -> done.complete(committed.outcome()),
                done::completeExceptionally));
        return done;
    }

    /** Completes each pending removal whose member is no longer a voter. */
    void tick() {
        if (removals.isEmpty()) {
            return;
        }
        Collection<Votes> votes = connections.votes();
        removals.removeIf(removal -> {
            if (votes.stream().anyMatch(seen -> seen.confirmsRemoval(removal.member(), removal.raftIndex()))) {
                removal.done().run();
                return true;
            }
            if (nanoTime.getAsLong() - removal.deadlineNanos() >= 0) {
                removal.failed().accept(new CommitUnknownException("etcdserver: request timed out"));
                return true;
            }
            return false;
        });
    }

    private record Removal(
            MemberId member, long raftIndex, long deadlineNanos, Runnable done, Consumer<Throwable> failed) {}
}
