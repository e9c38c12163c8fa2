package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.peer.LogSenders;
import io.e3fx.node.raft.peer.RatisPeers;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/** Queries and controls Ratis's voter configuration and elections. Thread-safe and non-blocking. */
public final class RatisControl implements VoterReconciler.Ratis, ElectionGate.Ratis {
    private final Supplier<RaftServer.Division> division;
    private final LogSenders senders;
    private final Duration stepDownTimeout;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private volatile @Nullable VoterIds lastVoterIds;

    /** The parsed IDs of an immutable configuration, which every tick and every linearizable read needs. */
    private record VoterIds(RaftConfiguration source, Set<MemberId> current, Set<MemberId> previous) {}

    /**
     * Creates a controller.
     *
     * @param stepDownTimeout the timeout for a leader to step down
     */
    public RatisControl(Supplier<RaftServer.Division> division, LogSenders senders, Duration stepDownTimeout) {
        this.division = division;
        this.senders = senders;
        this.stepDownTimeout = stepDownTimeout;
    }

    @Override
    public VoterConfiguration configuration() {
        DivisionInfo info = division.get().getInfo();
        // LeadershipCheck relies on the order of the following reads: first the voters, then the role, then the term.
        RaftConfiguration configuration = division.get().getRaftConf();
        long committed = division.get().getRaftLog().getLastCommittedIndex();
        VoterIds voters = voterIds(configuration);
        return new VoterConfiguration(
                isReadyLeader(),
                info.getCurrentTerm(),
                voters.current(),
                voters.previous(),
                configuration.getLogEntryIndex() >= 0 && configuration.getLogEntryIndex() <= committed);
    }

    private VoterIds voterIds(RaftConfiguration configuration) {
        VoterIds known = lastVoterIds;
        if (known == null || !known.source().equals(configuration)) {
            known = new VoterIds(
                    configuration,
                    Set.copyOf(ids(configuration.getCurrentPeers())),
                    Set.copyOf(ids(configuration.getPreviousPeers())));
            lastVoterIds = known;
        }
        return known;
    }

    private static Set<MemberId> ids(Collection<RaftPeer> peers) {
        Set<MemberId> ids = new HashSet<>();
        // Throw on an invalid ID, because skipping a voter would shrink the required majority.
        peers.forEach(peer -> ids.add(RatisPeers.memberId(peer.getId()).orElseThrow()));
        return ids;
    }

    /**
     * Makes this member a follower that does not campaign, and returns whether its role changed. See
     * {@link FollowerRole#assume}.
     */
    boolean assumeFollowerRole() {
        return FollowerRole.assume(division.get());
    }

    /** The leader, as far as this member knows. */
    public Optional<MemberId> leader() {
        return Optional.ofNullable(division.get().getInfo().getLeaderId()).flatMap(RatisPeers::memberId);
    }

    /** Whether this member is the leader and has applied all entries committed before its term. */
    public boolean isReadyLeader() {
        DivisionInfo info = division.get().getInfo();
        return info.isLeader() && info.isLeaderReady();
    }

    /** The index up to which this member knows the log to be committed. */
    public long committedIndex() {
        return division.get().getRaftLog().getLastCommittedIndex();
    }

    public long term() {
        return division.get().getInfo().getCurrentTerm();
    }

    boolean isCandidate() {
        return division.get().getInfo().isCandidate();
    }

    @Override
    public boolean isConfigurationFromLog() {
        return division.get().getRaftConf().getLogEntryIndex() >= 0;
    }

    @Override
    public Set<MemberId> listeners() {
        return ids(currentListeners());
    }

    private List<RaftPeer> currentListeners() {
        return List.copyOf(division.get().getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER));
    }

    @Override
    public CompletableFuture<Void> addVoter(Set<MemberId> to, ClusterMember newcomer) {
        List<RaftPeer> before = peers(to);
        return setConfiguration(before, with(before, RatisPeers.peer(newcomer)), currentListeners());
    }

    @Override
    public CompletableFuture<Void> removeVoter(Set<MemberId> from, MemberId leavingMember) {
        List<RaftPeer> before = peers(from);
        return setConfiguration(before, without(before, leavingMember), currentListeners());
    }

    @Override
    public CompletableFuture<Void> addListener(Set<MemberId> voters, ClusterMember learner) {
        RaftPeer listener = RaftPeer.newBuilder(RatisPeers.peer(learner))
                .setStartupRole(RaftPeerRole.LISTENER)
                .build();
        return setConfiguration(peers(voters), peers(voters), with(currentListeners(), listener));
    }

    @Override
    public CompletableFuture<Void> removeListener(Set<MemberId> voters, MemberId listener) {
        return setConfiguration(peers(voters), peers(voters), without(currentListeners(), listener));
    }

    private static List<RaftPeer> with(List<RaftPeer> peers, RaftPeer added) {
        return Stream.concat(peers.stream(), Stream.of(added)).toList();
    }

    private static List<RaftPeer> without(List<RaftPeer> peers, MemberId member) {
        return peers.stream()
                .filter(peer -> !peer.getId().equals(RatisPeers.peerId(member)))
                .toList();
    }

    private List<RaftPeer> peers(Set<MemberId> members) {
        return division.get().getRaftConf().getCurrentPeers().stream()
                .filter(peer -> RatisPeers.memberId(peer.getId())
                        .filter(members::contains)
                        .isPresent())
                .toList();
    }

    private CompletableFuture<Void> setConfiguration(List<RaftPeer> from, List<RaftPeer> to, List<RaftPeer> listeners) {
        RaftServer.Division here = division.get();
        SetConfigurationRequest request = new SetConfigurationRequest(
                clientId,
                here.getId(),
                here.getGroup().getGroupId(),
                callIds.incrementAndGet(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInCurrentConf(from)
                        .setServersInNewConf(to)
                        .setListenersInCurrentConf(currentListeners())
                        .setListenersInNewConf(listeners)
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build());
        try {
            return here.getRaftServer().setConfigurationAsync(request).thenCompose(RatisControl::checkReply);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Set<MemberId> followers() {
        return senders.followers();
    }

    /** See {@link PauseTolerance#roleStart}. */
    AtomicReference<Timestamp> roleStart() {
        return PauseTolerance.roleStart(division.get());
    }

    /** Returns the voters that have responded to this member's replication within this time. */
    Set<MemberId> respondingFollowers(Duration within) {
        Set<MemberId> responding = new HashSet<>();
        for (var follower : senders.followers(division.get().getRaftConf())) {
            if (follower.sinceResponse().compareTo(within) <= 0) {
                responding.add(follower.member());
            }
        }
        return responding;
    }

    @Override
    public CompletableFuture<Void> stepDown() {
        RaftServer.Division here = division.get();
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                clientId,
                here.getId(),
                here.getGroup().getGroupId(),
                callIds.incrementAndGet(),
                null,
                stepDownTimeout.toMillis());
        try {
            return here.getRaftServer().transferLeadershipAsync(request).thenCompose(RatisControl::checkReply);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<Void> setElections(ElectionGate.Position position) {
        RaftServer.Division here = division.get();
        long callId = callIds.incrementAndGet();
        LeaderElectionManagementRequest request = switch (position) {
            case OPEN ->
                LeaderElectionManagementRequest.newResume(
                        clientId, here.getId(), here.getGroup().getGroupId(), callId);
            case CLOSED ->
                LeaderElectionManagementRequest.newPause(
                        clientId, here.getId(), here.getGroup().getGroupId(), callId);
        };
        return here.getRaftServer().leaderElectionManagementAsync(request).thenCompose(RatisControl::checkReply);
    }

    private static CompletableFuture<Void> checkReply(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new IOException(
                        "Ratis rejected the request: " + reply.getException().getMessage(), reply.getException()));
    }
}
