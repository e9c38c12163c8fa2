package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.raft.peer.PeerMessages.Votes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles Ratis's voters with the membership while this member is the leader. Each tick starts from the current
 * state, so it also finishes changes that an earlier leader left incomplete.
 * <ul>
 * <li>Voters are added or removed one at a time, so old and new majorities always overlap. Joint consensus is not
 *     enough: if a leader fails between the two entries of a change, Ratis's next leader uses only the new voters.
 * <li>Voters that are no longer members are removed first, unless no voter would remain. If this member was removed, it
 *     transfers leadership.
 * <li>A member becomes a voter once it responds, its data directory is registered, and it has caught up. A learner
 *     becomes a Ratis listener under the same conditions.
 * <li>A promoted learner is first removed as a listener and then added as a voter. Ratis can do both in one change, but
 *     a leader elected during that change fails to start.
 * <li>The leader steps down if it has stopped replicating to a reachable voter. After a replication failure Ratis
 *     treats the voter as new and drops it with the next failed change; only a new leader resumes replication.
 * </ul> Confined to the membership thread, except for {@link #votes()}.
 */
final class VoterReconciler {
    private static final Logger log = LoggerFactory.getLogger(VoterReconciler.class);

    private final MemberId self;
    private final Ratis ratis;
    private final Cluster cluster;
    private final MembershipLimits.VoterTimeouts timeouts;
    private final LongSupplier nanoTime;

    private volatile Votes votes = new Votes(false, 0, -1, Set.of(), false, Optional.empty());
    private @Nullable Step step;
    private @Nullable MemberId lastNewcomer;
    private boolean isStalled;
    private long stalledSinceNanos;

    /** What the reconciler needs from Ratis. */
    interface Ratis {
        VoterConfiguration configuration();

        /** Lets a member catch up and adds it as a voter. Completes when the change is committed. */
        CompletableFuture<Void> addVoter(Set<MemberId> to, ClusterMember newcomer);

        /** Removes a voter. Completes when the change is committed. */
        CompletableFuture<Void> removeVoter(Set<MemberId> from, MemberId leavingMember);

        /** The members that receive the log without a vote. */
        Set<MemberId> listeners();

        /**
         * Brings a learner up to date and keeps sending it the log. Completes when the change is committed.
         */
        CompletableFuture<Void> addListener(Set<MemberId> voters, ClusterMember learner);

        /** Stops sending the log to a listener. Completes when the change is committed. */
        CompletableFuture<Void> removeListener(Set<MemberId> voters, MemberId listener);

        /** Returns the members to which this member replicates the log while it is the leader. */
        Set<MemberId> followers();

        /** Steps down as the leader, which also aborts a stuck configuration change. */
        CompletableFuture<Void> stepDown();
    }

    /** What the reconciler needs from the cluster. */
    interface Cluster {
        Applied applied();

        /** Returns a member's data directory ID if the member is reachable. */
        Optional<DataId> dataIdOf(MemberId member);

        /** Registers a member's data directory. If it is already registered, the log entry is a no-op. */
        CompletableFuture<?> admit(MemberId member, DataId dataId);

        /** Transfers leadership to one of the given voters. */
        CompletableFuture<Void> transferLeadership(Set<MemberId> candidates);
    }

    VoterReconciler(
            MemberId self,
            Ratis ratis,
            Cluster cluster,
            MembershipLimits.VoterTimeouts timeouts,
            LongSupplier nanoTime) {
        this.self = self;
        this.ratis = ratis;
        this.cluster = cluster;
        this.timeouts = timeouts;
        this.nanoTime = nanoTime;
    }

    /** Returns the voters and this member's Raft status, as of the last tick. */
    Votes votes() {
        return votes;
    }

    /** Whether a step is in progress, or replication seems to have stalled. */
    boolean isBusy() {
        return step != null || isStalled;
    }

    /** Takes at most one reconciliation step. */
    void tick() {
        // The Votes record built below pairs a Raft index with the voters, and the voters must be at least as new as
        // that index. So read the applied state before Ratis' configuration.
        Applied applied = cluster.applied();
        Membership membership = applied.state().membership();
        VoterConfiguration before = ratis.configuration();
        if (step != null && step.isOver(nanoTime.getAsLong(), before, timeouts)) {
            step = null;
        }
        if (before.isReadyLeader()) {
            reconcileAsLeader(before, membership);
        } else {
            isStalled = false;
        }
        // Report the member that is being added, even if its step has just completed. That member is not a voter while
        // it catches up, so a concurrent removal of it could otherwise appear complete too early.
        Optional<MemberId> newcomer = step == null ? Optional.empty() : step.newcomer;
        VoterConfiguration now = ratis.configuration();
        votes = new Votes(
                now.isReadyLeader() && before.isReadyLeader() && now.raftTerm() == before.raftTerm(),
                now.raftTerm(),
                applied.raftIndex(),
                now.all(),
                now.isSettled(),
                newcomer);
    }

    private void reconcileAsLeader(VoterConfiguration configuration, Membership membership) {
        Set<MemberId> leaving = new HashSet<>(configuration.all());
        leaving.removeAll(membership.byId().keySet());
        if (step != null) {
            nudgeOrAbandon(step, leaving, membership);
        } else if (hasStalledReplication(configuration)) {
            log.warn("replication to a member has stalled: stepping down");
            begin("stepping down", Optional.empty(), ratis.stepDown());
        } else if (configuration.isSettled()) {
            Set<MemberId> staying = new HashSet<>(configuration.current());
            staying.removeAll(leaving);
            Optional<MemberId> formerLearner = ratis.listeners().stream()
                    .filter(id -> membership
                            .member(id)
                            .filter(ClusterMember::isLearner)
                            .isEmpty())
                    .findAny();
            // Remove a voter only if at least one other voter stays. Otherwise a new voter must be added first.
            if (!leaving.isEmpty() && !staying.isEmpty()) {
                removeNext(configuration, leaving, staying);
            } else if (formerLearner.isPresent()) {
                begin(
                        "removing listener " + formerLearner.get(),
                        Optional.empty(),
                        ratis.removeListener(configuration.current(), formerLearner.get()));
            } else {
                addNext(configuration, membership);
            }
        }
    }

    /**
     * Whether this leader has stopped replicating to a reachable voter or learner. A brief lack of replication is
     * ignored, because it is normal just after a configuration change.
     */
    private boolean hasStalledReplication(VoterConfiguration configuration) {
        Set<MemberId> expected = new HashSet<>(configuration.current());
        expected.addAll(ratis.listeners());
        expected.removeIf(voter -> voter.equals(self) || cluster.dataIdOf(voter).isEmpty());
        boolean isMissing = configuration.isSettled() && !ratis.followers().containsAll(expected);
        if (isMissing && !isStalled) {
            stalledSinceNanos = nanoTime.getAsLong();
        }
        isStalled = isMissing;
        return isStalled
                && nanoTime.getAsLong() - stalledSinceNanos > timeouts.pause().toNanos();
    }

    private void nudgeOrAbandon(Step current, Set<MemberId> leaving, Membership membership) {
        long now = nanoTime.getAsLong();
        if (current.newcomer.isEmpty() || current.future.isDone()) {
            return;
        }
        MemberId newcomer = current.newcomer.get();
        boolean isWaitedFor = !leaving.isEmpty() || membership.member(newcomer).isEmpty();
        if (isWaitedFor && now - current.startNanos > timeouts.change().toNanos()) {
            log.warn("abandoning the promotion to voter because other changes are waiting member={}", newcomer);
            begin("stepping down", current.newcomer, ratis.stepDown());
        } else if (now - current.nudgedNanos > timeouts.nudge().toNanos()) {
            current.nudgedNanos = now;
            Optional<DataId> dataId = membership.member(newcomer).flatMap(ClusterMember::dataId);
            if (dataId.isPresent()) {
                var _ = cluster.admit(newcomer, dataId.get());
            }
        }
    }

    private void removeNext(VoterConfiguration configuration, Set<MemberId> leaving, Set<MemberId> staying) {
        if (leaving.contains(self)) {
            log.info("this member was removed: transferring leadership");
            begin("transferring leadership", Optional.empty(), cluster.transferLeadership(staying));
        } else {
            MemberId first = leaving.stream().sorted().findFirst().orElseThrow();
            log.info("removing a former member from the voters member={}", first);
            begin("removing voter " + first, Optional.empty(), ratis.removeVoter(configuration.current(), first));
        }
    }

    private void addNext(VoterConfiguration configuration, Membership membership) {
        // Try the previous candidate last, so that a member that keeps failing does not starve the others.
        List<ClusterMember> inTurn = membership.members().stream()
                .sorted(Comparator.comparing(member -> member.id().equals(lastNewcomer)))
                .toList();
        for (ClusterMember member : inTurn) {
            Optional<DataId> dataId = cluster.dataIdOf(member.id());
            if (configuration.current().contains(member.id())
                    || ratis.listeners().contains(member.id())
                    || dataId.isEmpty()) {
                continue;
            }
            if (member.dataId().isEmpty()) {
                begin("admitting " + member.id(), Optional.empty(), cluster.admit(member.id(), dataId.get()));
                return;
            }
            if (member.dataId().equals(dataId)) {
                add(configuration.current(), member);
                return;
            }
        }
    }

    private void add(Set<MemberId> voters, ClusterMember member) {
        lastNewcomer = member.id();
        if (member.isLearner()) {
            log.info("learner is reachable, replicating the log member={}", member.id());
            begin("adding listener " + member.id(), Optional.of(member.id()), ratis.addListener(voters, member));
        } else {
            log.info("member is reachable, replicating the log before it becomes a voter member={}", member.id());
            begin("adding voter " + member.id(), Optional.of(member.id()), ratis.addVoter(voters, member));
        }
    }

    private void begin(String what, Optional<MemberId> newcomer, CompletableFuture<?> future) {
        step = new Step(newcomer, future, nanoTime.getAsLong());
        isStalled = false;
        var _ = future.whenComplete((done, failure) -> {
            if (failure != null) {
                log.info("{} failed: {}", what, failure.getMessage());
            } else {
                log.debug("{} succeeded", what);
            }
        });
    }

    /** A reconciliation step in progress. */
    private static final class Step {
        private final Optional<MemberId> newcomer;
        private final CompletableFuture<?> future;
        private final long startNanos;
        private long nudgedNanos;
        private long doneNanos;
        private boolean isSeenDone;

        Step(Optional<MemberId> newcomer, CompletableFuture<?> future, long now) {
            this.newcomer = newcomer;
            this.future = future;
            this.startNanos = now;
            this.nudgedNanos = now;
        }

        /**
         * Whether the next step may begin. After a failure, this remains false for a short time, to delay the retry.
         */
        boolean isOver(long now, VoterConfiguration configuration, MembershipLimits.VoterTimeouts timeouts) {
            if (!future.isDone()) {
                return false;
            }
            if (!isSeenDone) {
                isSeenDone = true;
                doneNanos = now;
            }
            return !future.isCompletedExceptionally()
                    || !configuration.isReadyLeader()
                    || now - doneNanos > timeouts.pause().toNanos();
        }
    }
}
