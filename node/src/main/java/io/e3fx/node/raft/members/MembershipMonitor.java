package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.MembershipChanges;
import io.e3fx.node.raft.peer.FirstElection;
import io.e3fx.node.raft.peer.PeerCallHandler;
import io.e3fx.node.raft.peer.PeerLinks;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.raft.peer.PeerMessages.Term;
import io.e3fx.node.raft.peer.PeerMessages.Verdict;
import io.e3fx.node.raft.peer.PeerMessages.View;
import io.e3fx.node.raft.peer.PeerMessages.Votes;
import io.e3fx.node.raft.peer.VoteRequests;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.raft.settings.TerminationListener;
import io.e3fx.node.storage.UnusableDataException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges handshakes with the peers, reconciles the voters with the membership while this member is the leader, and
 * stops this member once it is removed. Owns the membership thread. Thread-safe.
 */
public final class MembershipMonitor implements PeerCallHandler.Host, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MembershipMonitor.class);

    private final RaftSettings.Self self;
    private final Parts parts;
    private final MembershipLimits limits;
    private final RaftSettings.Timing timing;
    private final PauseTolerance pauses;
    private final TerminationListener terminationListener;
    private final Handshakes handshakes;
    private final FormatUpgrade formats;
    private final VoterReconciler reconciler;
    private final ElectionGate gate;
    private final BootstrapVoteGate voteGate;
    private final CheckPace pace = new CheckPace();

    /** Delays the first election. Present only on the member that campaigns first; see {@link FirstElection}. */
    private final Optional<StartupQuorum> startupQuorum;

    private final MembershipRequests requests;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("members").factory());

    /**
     * The removed members that are no longer voters. This member rejects their Raft messages, which are either stale or
     * would trigger needless elections.
     */
    private volatile Set<MemberId> formerMembers = Set.of();

    private volatile boolean hasUnknownCaller;
    private volatile boolean isStarted;
    private volatile boolean isStopping;
    private volatile boolean isAdmitted;
    private long leavesAtNanos;
    private boolean isLeaving;

    /**
     * The monitor's dependencies.
     *
     * @param transferLeadership transfers leadership to one of the given voters
     * @param clock timestamps proposals
     */
    public record Parts(
            Consensus consensus,
            KnownMembers known,
            KnownLeader leader,
            PeerLinks links,
            RatisControl control,
            Function<Set<MemberId>, CompletableFuture<Void>> transferLeadership,
            InstantSource clock) {}

    /**
     * Creates a monitor that is idle until {@link #start}.
     *
     * @param terminationListener notified if this member is removed or its data directory is rejected
     */
    public MembershipMonitor(
            RaftSettings settings, MembershipLimits limits, Parts parts, TerminationListener terminationListener) {
        this.self = settings.self();
        this.parts = parts;
        this.limits = limits;
        this.timing = settings.timing();
        // The ticks count after one election timeout of silence, and Ratis steps down only after two.
        this.pauses = new PauseTolerance(timing.electionTimeout().dividedBy(2).dividedBy(limits.tickInterval()));
        this.terminationListener = terminationListener;
        this.isAdmitted = parts.known().isAdmitted(self);
        this.handshakes = new Handshakes(
                self,
                settings.cluster().initialMembers().peerClusterId(),
                parts.links()::sendHandshake,
                limits.handshakes(),
                System::nanoTime);
        this.formats = new FormatUpgrade(parts.consensus(), parts.known(), handshakes, parts.clock());
        this.reconciler = new VoterReconciler(
                self.member(), parts.control(), new ReconcilerCluster(), limits.voters(), System::nanoTime);
        this.gate = new ElectionGate(
                self.member(),
                parts.control(),
                switch (self.entry()) {
                    case INITIAL -> ElectionGate.Position.OPEN;
                    case JOINED -> ElectionGate.Position.CLOSED;
                });
        this.voteGate = new BootstrapVoteGate(
                self.member(), handshakes::isAcceptedBy, limits.bootstrapTimeout(), System::nanoTime);
        this.startupQuorum = FirstElection.isFirst(self.member(), parts.known().clusterInfo())
                ? Optional.of(startupQuorum(settings.timing()))
                : Optional.empty();
        this.requests = new MembershipRequests(
                self.member(),
                parts.consensus(),
                new PeerConnections(),
                new MembershipRequests.Rules(
                        settings.cluster().reconfiguration(),
                        limits.healthInterval(),
                        settings.timing().requestTimeout()),
                System::nanoTime);
    }

    /**
     * Creates the check that delays the first election until enough peers have responded as followers. A response from
     * a leader does not count, because no election is needed while there is a leader.
     */
    private StartupQuorum startupQuorum(RaftSettings.Timing timing) {
        return new StartupQuorum(
                self.member(),
                handshakes::isFollower,
                new StartupQuorum.Timeouts(timing.electionTimeout(), limits.bootstrapTimeout()),
                System::nanoTime);
    }

    /**
     * Starts the periodic checks on a dedicated thread. Ratis must already be running. If a check finds that this
     * member has been removed or rejected, the thread is shut down, possibly before this method returns.
     */
    public void start() {
        if (parts.control().assumeFollowerRole()) {
            gate.markClosed();
        }
        var _ = thread.scheduleWithFixedDelay(
                this::tick, 0, limits.tickInterval().toMillis(), TimeUnit.MILLISECONDS);
        isStarted = true;
    }

    /** Stops the thread and saves the latest membership, which this member needs to find its peers after a restart. */
    @Override
    public void close() {
        WriterShutdown.shutdownAndAwait(thread, limits.shutdownTimeout());
        parts.known().update(parts.consensus().applied());
        parts.known().save();
    }

    /**
     * Marks this member as stopping, so that a stopping leader does not pick it as the next leader. The leader notices
     * because this member now rejects requests for its Raft term.
     */
    public void markStopping() {
        isStopping = true;
    }

    /** Whether this member may ask for votes. */
    public VoteRequests.Eligibility candidacy() {
        if (gate.isClosed()) {
            return VoteRequests.Eligibility.DENIED;
        }
        boolean isComplete = startupQuorum
                .map(all -> all.isDone(parts.known().clusterInfo().voters()))
                .orElse(true);
        if (!mayVote() || !isComplete) {
            // This member may not request votes yet. Deferring the request blocks Ratis, so defer only while this
            // member is still a candidate, and otherwise deny it.
            return startupQuorum.isPresent() && parts.control().isCandidate()
                    ? VoteRequests.Eligibility.DEFERRED
                    : VoteRequests.Eligibility.DENIED;
        }
        if (isAdmitted) {
            return VoteRequests.Eligibility.ALLOWED;
        }
        return parts.control().isCandidate() ? VoteRequests.Eligibility.BOOTSTRAPPING : VoteRequests.Eligibility.DENIED;
    }

    private boolean mayVote() {
        return isAdmitted
                || self.entry() == RaftSettings.Entry.JOINED
                || parts.known()
                        .dataIdOf(self.member())
                        .filter(self.dataId()::equals)
                        .isPresent()
                || voteGate.isDone(members());
    }

    private Set<MemberId> members() {
        return parts.known().membership().byId().keySet();
    }

    public MembershipChanges requests() {
        return requests;
    }

    private void tick() {
        try {
            VoterConfiguration voters = parts.control().configuration();
            checkLeader(voters);
            boolean isWaiting = !isAdmitted || hasUnknownCaller || isLeaving || reconciler.isBusy();
            long raftIndex = parts.consensus().applied().raftIndex();
            if (pace.isQuiet(raftIndex, voters, isWaiting || !handshakes.areAllWelcome()) && !handshakes.isAnyDue()) {
                return;
            }
        } catch (RuntimeException e) {
            log.warn("leader monitoring failed", e);
        }
        tryCheck();
    }

    /** Runs at every tick and at no other time, because it measures time. */
    private void checkLeader(VoterConfiguration voters) {
        RatisControl control = parts.control();
        boolean hasMajority = voters.isMajority(responding(voters, timing.electionTimeout()));
        pauses.tick(control.roleStart(), voters.isReadyLeader(), hasMajority);
        if (parts.leader().tick(voters, responding(voters, timing.maxElectionTimeout()))) {
            log.warn("stepping down, because a majority of the voters does not respond");
            var _ = control.stepDown();
        }
    }

    /** Returns the leader and the followers that have responded to it within this time; nothing on other members. */
    private Set<MemberId> responding(VoterConfiguration voters, Duration within) {
        Set<MemberId> responding = new HashSet<>();
        if (voters.isReadyLeader()) {
            responding.add(self.member());
            responding.addAll(parts.control().respondingFollowers(within));
        }
        return responding;
    }

    private void tryCheck() {
        try {
            check();
        } catch (RuntimeException e) {
            // Only log the exception. If it propagated, the voters would never be reconciled again.
            log.warn("membership monitoring failed", e);
        }
    }

    private void check() {
        gate.tick();
        reconciler.tick();
        Votes votes = reconciler.votes();
        KnownMembers known = parts.known();
        known.update(parts.consensus().applied());
        if (votes.isSettled()) {
            known.update(votes.voters());
        }
        known.save();
        Membership membership = known.membership();
        Set<MemberId> removed = new HashSet<>(membership.removed());
        removed.removeAll(votes.voters());
        formerMembers = Set.copyOf(removed);
        parts.links().disconnect(formerMembers);
        isAdmitted = known.isAdmitted(self);
        if (hasUnknownCaller) {
            hasUnknownCaller = false;
            askForNewMembers();
        }
        handshakes.tick(known.peers());
        if (mayVote() && known.needsDataId(self.member())) {
            recordOwnDataId();
        }
        requests.tick();
        if (votes.isReadyLeader()) {
            formats.raise();
        }
        checkVerdicts();
    }

    /** An initial member that starts late needs a handshake with the leader, which may have been added meanwhile. */
    private void askForNewMembers() {
        for (View peer : handshakes.views()) {
            var _ = parts.links().clusterInfo(peer.member()).thenAcceptAsync(parts.known()::onReported, thread);
        }
    }

    /** Whether the cluster uses this data format or all members support it. */
    public boolean supports(DataFormat format) {
        return formats.supports(format);
    }

    private void checkVerdicts() {
        List<View> views = handshakes.views();
        if (views.stream().anyMatch(view -> view.verdict() == Verdict.OTHER_DATA)) {
            thread.shutdown();
            terminationListener.failed(
                    "member " + self.member() + " has already been bootstrapped",
                    new UnusableDataException("its votes are recorded in another data directory"));
            return;
        }
        if (!mayVote() && !mayMatchMajority()) {
            thread.shutdown();
            terminationListener.failed(
                    "member " + self.member() + " does not start from the same data as its peers",
                    new UnusableDataException("delete its data directory, and start it with their --initial-snapshot,"
                            + " --initial-revision and --initial-v2-index"));
            return;
        }
        if (parts.known().membership().removed().contains(self.member())) {
            handshakes.speedUp();
        }
        if (!isLeaving
                && views.stream()
                        .anyMatch(view -> view.verdict() == Verdict.REMOVED
                                && view.votes().confirmsRemoval(self.member(), 0))) {
            isLeaving = true;
            leavesAtNanos = System.nanoTime() + limits.leaveDelay().toNanos();
        }
        if (isLeaving && System.nanoTime() - leavesAtNanos >= 0) {
            thread.shutdown();
            terminationListener.removed();
        }
    }

    /** Whether a majority may have the same initial state as this member. A peer that is down counts as matching. */
    private boolean mayMatchMajority() {
        Set<MemberId> members = members();
        long others =
                members.stream().filter(parts.links()::hasOtherInitialState).count();
        return 2 * others < members.size();
    }

    @Override
    public MemberId member() {
        return self.member();
    }

    /**
     * Refreshes the cluster info from the applied state and returns it. The info must be current, because a new member
     * may request it as soon as its addition is acknowledged.
     */
    @Override
    public ClusterInfo clusterInfo() {
        parts.known().update(parts.consensus().applied());
        return parts.known().clusterInfo();
    }

    @Override
    public CompletableFuture<View> onHandshake(Handshake handshake) {
        handshakes.views().stream()
                .filter(view -> view.member().equals(handshake.from()))
                .forEach(view -> parts.leader().onHandshake(view.member(), view.votes()));
        onCallFrom(handshake.from());
        if (!parts.known().needsDataId(handshake.from())) {
            return CompletableFuture.completedFuture(view(handshake));
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    recordDataId(handshake.from(), handshake.dataId());
                    return view(handshake);
                },
                thread);
    }

    @Override
    public boolean isRegisteredWithOtherData(Handshake handshake) {
        return verdict(parts.known(), handshake) == Verdict.OTHER_DATA;
    }

    @Override
    public Term term() {
        if (isStopping) {
            throw new IllegalStateException("this member is stopping");
        }
        return new Term(self.member(), self.dataId(), parts.control().term());
    }

    /**
     * Records a call from a peer. If the peer was unreachable until now, sends it a handshake immediately. Both members
     * may need that handshake to finish starting.
     */
    private void onCallFrom(MemberId caller) {
        if (!handshakes.receivedFrom(caller) || !isStarted) {
            return;
        }
        parts.links().retryNow(caller);
        try {
            thread.execute(this::tryCheck);
        } catch (RejectedExecutionException e) {
            log.debug("this member is stopping", e);
        }
    }

    private void recordDataId(MemberId member, DataId dataId) {
        try {
            parts.known().recordDataId(member, dataId);
        } catch (IOException e) {
            log.warn("cannot record the data directory ID of member {}: {}", member, e.toString());
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Persists this member's own data directory ID. After a restart, the stored ID lets this member skip the bootstrap
     * wait for the other initial members.
     */
    private void recordOwnDataId() {
        try {
            parts.known().recordDataId(self.member(), self.dataId());
        } catch (IOException e) {
            log.warn("cannot record this member's data directory ID: {}", e.toString());
        }
    }

    private View view(Handshake handshake) {
        Votes votes = reconciler.votes();
        ClusterInfo known = parts.known().clusterInfo();
        Verdict verdict = verdict(parts.known(), handshake);
        boolean isBehind = verdict == Verdict.REMOVED && votes.raftIndex() < known.raftIndex();
        if (!votes.isReadyLeader()) {
            // Replace the applied index from the last periodic check with the current one. If this member is a learner,
            // the caller uses the index to decide whether it can be promoted.
            votes = votes.withRaftIndex(parts.consensus().applied().raftIndex());
        }
        return new View(
                self.member(),
                self.dataId(),
                DataFormat.NEWEST.number(),
                verdict,
                // A removed caller trusts a leader's voter list to tell it whether it is still a voter. If this list
                // may predate the removal, respond as a follower, so that the caller ignores it.
                isBehind ? votes.asFollower() : votes);
    }

    private static Verdict verdict(KnownMembers known, Handshake handshake) {
        Membership membership = known.membership();
        if (membership.removed().contains(handshake.from())) {
            return Verdict.REMOVED;
        }
        if (membership.member(handshake.from()).isEmpty()) {
            return Verdict.UNKNOWN;
        }
        Optional<DataId> dataId = known.dataIdOf(handshake.from());
        return dataId.isEmpty() || dataId.get().equals(handshake.dataId()) ? Verdict.WELCOME : Verdict.OTHER_DATA;
    }

    @Override
    public Optional<String> rejection(MemberId sender) {
        if (formerMembers.contains(sender)) {
            return Optional.of("member " + sender + " was removed");
        }
        if (isOnlyVoter()) {
            // The only voter needs no Raft requests, so reject them all. After --force-new-cluster, members of the old
            // cluster that this member does not know may still send some.
            return Optional.of("this member is the only voter");
        }
        if (isAdmitted || (mayVote() && handshakes.isAcceptedBy(sender))) {
            return Optional.empty();
        }
        boolean isKnown = parts.known().membership().member(sender).isPresent();
        if (!isKnown && self.entry() == RaftSettings.Entry.JOINED) {
            return Optional.empty(); // This member's data directory was already checked when it joined.
        }
        // The cluster has not registered this member's data directory, so this member may have lost an earlier
        // directory along with its votes. Reject Raft messages until a handshake has completed.
        var _ = handshakes.receivedFrom(sender);
        if (parts.known().peers().member(sender).isEmpty()) {
            hasUnknownCaller = true;
        }
        return Optional.of("the peer handshake is not complete yet");
    }

    /**
     * Returns whether this member is the only voter, in which case no other member can be a leader or candidate. Checks
     * the cached voters first, so that larger clusters need not query Ratis.
     */
    private boolean isOnlyVoter() {
        return parts.known().clusterInfo().voters().size() == 1
                && parts.control().isConfigurationFromLog()
                && parts.control().configuration().all().equals(Set.of(self.member()));
    }

    private final class ReconcilerCluster implements VoterReconciler.Cluster {
        @Override
        public Applied applied() {
            return parts.consensus().applied();
        }

        @Override
        public Optional<DataId> dataIdOf(MemberId member) {
            return handshakes.dataIdOf(member);
        }

        @Override
        public CompletableFuture<?> admit(MemberId member, DataId dataId) {
            return parts.consensus()
                    .propose(new Command.AdmitMember(
                            member, dataId, parts.clock().instant()));
        }

        @Override
        public CompletableFuture<Void> transferLeadership(Set<MemberId> candidates) {
            return parts.transferLeadership().apply(candidates);
        }
    }

    private final class PeerConnections implements MembershipRequests.Connections {
        @Override
        public boolean isConnectedFor(MemberId member, Duration duration) {
            return handshakes.isConnectedFor(member, duration);
        }

        @Override
        public OptionalLong appliedRaftIndex(MemberId member) {
            return handshakes.views().stream()
                    .filter(view -> view.member().equals(member))
                    .mapToLong(view -> view.votes().raftIndex())
                    .findAny();
        }

        @Override
        public boolean supports(DataFormat format) {
            return formats.supports(format);
        }

        @Override
        public CompletableFuture<Void> refresh() {
            return handshakes.refresh();
        }

        @Override
        public void speedUp() {
            handshakes.speedUp();
        }

        @Override
        public Collection<Votes> votes() {
            List<Votes> all = new ArrayList<>();
            all.add(reconciler.votes());
            handshakes.views().forEach(view -> all.add(view.votes()));
            return all;
        }
    }
}
