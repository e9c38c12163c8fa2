package io.e3fx.node.raft;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.lease.Lessor;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.HashRequest;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.MembershipChanges;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.peer.PeerServer;
import io.e3fx.node.raft.log.AppliedIndexFile;
import io.e3fx.node.raft.log.CacheEviction;
import io.e3fx.node.raft.log.InitialDigestFile;
import io.e3fx.node.raft.log.LogFiles;
import io.e3fx.node.raft.log.LogRecovery;
import io.e3fx.node.raft.log.SnapshotFiles;
import io.e3fx.node.raft.members.KnownLeader;
import io.e3fx.node.raft.members.KnownMembers;
import io.e3fx.node.raft.members.MembershipMonitor;
import io.e3fx.node.raft.members.PauseTolerance;
import io.e3fx.node.raft.members.RatisControl;
import io.e3fx.node.raft.peer.FirstElection;
import io.e3fx.node.raft.peer.LogSenders;
import io.e3fx.node.raft.peer.PeerCallHandler;
import io.e3fx.node.raft.peer.PeerCalls;
import io.e3fx.node.raft.peer.PeerLinks;
import io.e3fx.node.raft.peer.PeerTransport;
import io.e3fx.node.raft.peer.RatisPeers;
import io.e3fx.node.raft.settings.Measurements;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.raft.settings.TerminationListener;
import io.e3fx.node.storage.UnusableDataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements consensus with an embedded Apache Ratis server. Thread-safe. */
public final class RaftConsensus implements Consensus, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RaftConsensus.class);

    private final MemberId self;
    private final ReplicatedState machine;
    private final RaftServer server;
    private final Path logFolder;
    private final AppliedIndexFile appliedIndex;
    private final RaftGroupId groupId;
    private final LogSenders senders;
    private final PeerNetwork network;
    private final PeerLinks links;
    private final GroupCommit commits;
    private final QuorumReads reads;
    private final KnownLeader knownLeader;
    private final InstantSource clock;
    private final RaftSettings.Timing timing;
    private final RaftAdministration administration;
    private final MembershipMonitor members;
    private final Lessor lessor;
    private final LeaseTimes leases;
    private final TerminationListener terminationListener;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private volatile boolean isRunning;

    /**
     * Builds the server, which is idle until {@link #start}.
     *
     * @param maxRequestBytes the maximum v3 request size
     * @param listener notified of each state change, on the apply thread
     * @param clock timestamps read barriers and leader changes
     * @param terminationListener notified when this member fails or is removed
     * @throws IOException if the log or the snapshots cannot be opened
     */
    public RaftConsensus(
            RaftSettings settings,
            int maxRequestBytes,
            StateListener listener,
            Measurements measurements,
            InstantSource clock,
            TerminationListener terminationListener)
            throws IOException {
        this(
                settings,
                limits(settings, maxRequestBytes),
                listener,
                measurements,
                clock,
                System::nanoTime,
                terminationListener);
    }

    /**
     * Returns size limits that suit both new requests and the existing log. The log may have been written with a higher
     * {@code --max-request-bytes}, and Ratis cannot read an entry that exceeds the current limit.
     */
    private static RaftLimits limits(RaftSettings settings, int maxRequestBytes) throws IOException {
        int storedBytes = LogFiles.in(settings.storage().log()).maxFileBytes();
        return RaftLimits.of(settings.heap(), Math.max(RaftLimits.entryBytesFor(maxRequestBytes), storedBytes));
    }

    RaftConsensus(
            RaftSettings settings,
            RaftLimits limits,
            StateListener listener,
            Measurements measurements,
            InstantSource clock,
            LongSupplier leaseNanoTime,
            TerminationListener terminationListener)
            throws IOException {
        this.self = settings.self().member();
        this.terminationListener = terminationListener;
        this.clock = clock;
        this.timing = settings.timing();
        State initial = State.initial(settings.cluster().initialMembers().membership());
        ClusterId clusterId = settings.cluster().initialMembers().peerClusterId();
        this.groupId = groupId(clusterId);
        RaftSettings.Port port = settings.port();
        this.network = new PeerNetwork(Optional.of(self), port.tls(), port.faults(), PeerCalls.MAX_RESPONSE_BYTES);
        this.senders = new LogSenders(
                network,
                new LogSenders.Pace(settings.timing().heartbeatInterval(), limits.maxInFlightAppends()),
                measurements);
        OptionalLong initialDigest = InitialDigestFile.read(settings.storage());
        this.links = new PeerLinks(clusterId, initialDigest, network, limits.attemptTimeout());
        this.commits = new GroupCommit(
                settings.self().origin(), this::send, limits, settings.timing().requestTimeout(), System::nanoTime);
        RaftSettings.Storage storage = settings.storage();
        SnapshotFiles snapshots = new SnapshotFiles(storage.snapshots(), storage.retainedSnapshots());
        this.appliedIndex = AppliedIndexFile.of(settings);
        this.machine = new ReplicatedState(
                initial,
                snapshots,
                appliedIndex,
                new SnapshotSchedule(storage.snapshotEntries()),
                settings.heap(),
                listener,
                new Events(measurements, initial.membership()));
        this.knownLeader = new KnownLeader(self, timing.maxElectionTimeout(), limits.members(), clock);
        this.administration = new RaftAdministration(
                this, new RaftAdministration.Parts(machine, senders, links, commits, settings.timing()));
        MovedPeers moved = settings.cluster().movedPeers();
        moved.urls().forEach(network::remember);
        KnownMembers known = new KnownMembers(
                settings.cluster().initialMembers(),
                settings.storage().peers(),
                membership -> network.updateUrls(moved.applyTo(membership)));
        RatisControl control =
                new RatisControl(this::division, senders, settings.timing().appendTimeout());
        this.reads = new QuorumReads(
                settings.self(),
                new QuorumReads.Parts(clusterId, known, control, links, machine, this::readThroughLog),
                settings.timing().readIndexTimeout());
        this.members = new MembershipMonitor(
                settings,
                limits.members(),
                new MembershipMonitor.Parts(
                        this, known, knownLeader, links, control, administration::transferLeadership, clock),
                terminationListener);
        this.lessor = new Lessor(this, clock, leaseNanoTime);
        this.leases = new LeaderLeases(
                control::leader,
                member -> member.equals(self) ? lessor : links.leases(member),
                settings.timing().requestTimeout(),
                limits.retryPause());
        disableRatisSystemExit();
        this.logFolder = storage.log();
        LogRecovery.checkComplete(storage, snapshots, groupId.getUuid(), appliedIndex.raftIndex());
        LogRecovery.run(storage, snapshots, groupId.getUuid(), self, log::warn);
        LogRecovery.checkVoters(settings, snapshots, groupId.getUuid(), limits.entryBytes());
        LogRecovery.repairConfiguration(storage, groupId.getUuid(), log::warn);
        Parameters parameters = new Parameters();
        PeerCallHandler.Parts handlerParts = new PeerCallHandler.Parts(
                clusterId,
                initialDigest,
                limits.entryBytes(),
                new LeaderHandler(),
                members,
                measurements::appendReceived,
                request -> request.hashAsync(this));
        parameters.put(
                PeerTransport.Parts.KEY,
                new PeerTransport.Parts(
                        network,
                        links,
                        senders,
                        members::candidacy,
                        follower -> new PeerServer(
                                port.listen(),
                                port.tls(),
                                port.faults(),
                                limits.messageBytes(),
                                trackingLeader(new PeerCallHandler(handlerParts, follower)))),
                PeerTransport.Parts.class);
        RatisMeters.ofThisProcess().register(self, measurements, this::guardElection);
        RaftProperties properties = RatisProperties.of(settings, limits);
        if (FirstElection.isFirst(self, known.clusterInfo())) {
            FirstElection.campaignImmediately(properties);
        }
        this.server = RaftServer.newBuilder()
                .setServerId(RatisPeers.peerId(self))
                .setGroup(RaftGroup.valueOf(groupId, initialPeers(settings, known.clusterInfo())))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(machine)
                .setProperties(properties)
                .setParameters(parameters)
                .build();
        PauseTolerance.disableMonitor(server);
    }

    private void guardElection() {
        try {
            ElectionGuard.install(division());
        } catch (ReflectiveOperationException | RuntimeException e) {
            terminationListener.failed("cannot start an election", e);
            throw new IllegalStateException("an unguarded election must not run", e);
        }
    }

    private PeerServer.Service trackingLeader(PeerCallHandler handler) {
        return (kind, content) -> kind == PeerCalls.APPEND || kind == PeerCalls.SNAPSHOT
                ? knownLeader.receive(() -> handler.serve(kind, content))
                : handler.serve(kind, content);
    }

    static RaftGroupId groupId(ClusterId clusterId) {
        return RaftGroupId.valueOf(new UUID(clusterId.value(), clusterId.value()));
    }

    /**
     * Prevents Ratis from exiting the JVM on a fatal error; this member reports the error instead. Ratis would exit
     * even during tests, and would print nothing if its logging is off.
     */
    private static void disableRatisSystemExit() {
        Thread.UncaughtExceptionHandler ours = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(ours);
    }

    /**
     * Returns the Raft peers to use until the log contains a configuration. A joining member lists itself as a peer, so
     * that it can vote even before it learns that it has become a voter. {@link MembershipMonitor} keeps that member
     * from campaigning too early.
     */
    private static List<RaftPeer> initialPeers(RaftSettings settings, ClusterInfo known) {
        MemberId self = settings.self().member();
        List<ClusterMember> peers = switch (settings.self().entry()) {
            case INITIAL -> settings.cluster().initialMembers().membership().members();
            case JOINED ->
                known.membership().members().stream()
                        .filter(member ->
                                member.id().equals(self) || known.voters().contains(member.id()))
                        .toList();
        };
        List<RaftPeer> first =
                new ArrayList<>(peers.stream().map(RatisPeers::peer).toList());
        if (peers.stream().noneMatch(member -> member.id().equals(self))) {
            // Include this member although it was removed: its vote may still be needed to commit the removal.
            first.add(RatisPeers.peer(
                    self, "localhost", settings.port().listen().getFirst().getPort()));
        }
        return first;
    }

    /**
     * Opens the peer port and starts Raft.
     *
     * @throws IOException with a one-line message if the log or snapshot is corrupt or unreadable
     */
    public void start() throws IOException {
        try (var _ = NoJmx.duringStart()) {
            server.start();
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (cause instanceof CompletionException && cause.getCause() != null) {
                cause = cause.getCause();
            }
            Optional<String> corruption = LogFiles.in(logFolder).corruption();
            if (corruption.isPresent()) {
                throw new UnusableDataException(corruption.get(), e);
            }
            throw new IOException("this member cannot start: " + cause.getMessage(), e);
        }
        commits.start();
        isRunning = true;
        members.start();
    }

    @Override
    public Applied applied() {
        return machine.applied();
    }

    @Override
    public <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
        int entryBytes = RaftLimits.entryBytesFor(command.bytes());
        return entryBytes == RaftLimits.MIN_ENTRY_BYTES
                ? commits.propose(command)
                : checkPeersAccept(entryBytes).thenCompose(_ -> commits.propose(command));
    }

    /**
     * Fails if the entry exceeds any peer's size limit. Once in the log, such an entry would block all further
     * replication to that peer.
     */
    private CompletableFuture<Void> checkPeersAccept(int entryBytes) {
        return CompletableFuture.allOf(applied().state().membership().members().stream()
                .map(ClusterMember::id)
                .filter(member -> !member.equals(self))
                .map(member -> links.rejectsEntry(member, entryBytes)
                        .thenCompose(rejects -> rejects
                                ? CompletableFuture.failedFuture(
                                        new NotCommittedException(
                                                NotCommittedException.TOO_LARGE + member
                                                        + ": raise its --max-request-bytes, and its heap if its log asks for a larger -Xmx"))
                                : CompletableFuture.completedFuture(null)))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public CompletableFuture<Applied> readBarrier() {
        return reads.await();
    }

    private CompletableFuture<Applied> readThroughLog() {
        return commits.propose(new Command.Barrier(clock.instant())).thenApply(Committed::applied);
    }

    @Override
    public Leadership leadership() {
        DivisionInfo info = division().getInfo();
        Leadership.Role role = switch (info.getCurrentRole()) {
            case LEADER -> Leadership.Role.LEADER;
            case CANDIDATE -> Leadership.Role.CANDIDATE;
            case FOLLOWER, LISTENER, UNRECOGNIZED -> Leadership.Role.FOLLOWER;
        };
        Optional<MemberId> leader = Optional.ofNullable(info.getLeaderId()).flatMap(RatisPeers::memberId);
        return knownLeader.leadership(role, leader, info.getCurrentTerm());
    }

    /**
     * Prepares a graceful stop. Transfers leadership if this member is the leader, and prevents another stopping leader
     * from selecting this member as its successor. Blocks for at most two election timeouts.
     */
    public void prepareToStop() {
        members.markStopping();
        try {
            new ShutdownTransfer(administration, reads::term, timing).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        boolean isLogOpen = isRunning;
        isRunning = false;
        members.close();
        commits.close();
        if (isLogOpen) {
            CacheEviction.stop(division().getRaftLog());
        }
        server.close();
        links.close();
        network.close();
        RatisMeters.ofThisProcess().unregister(self);
        appliedIndex.close();
    }

    /** Sends a batch of this member's proposals to the leader. */
    private CompletableFuture<Void> send(byte[] batch) {
        RaftPeerId leader = division().getInfo().getLeaderId();
        if (leader == null) {
            return CompletableFuture.failedFuture(new NotCommittedException("there is no leader"));
        }
        if (leader.equals(server.getId())) {
            return appendAsLeader(batch);
        }
        return RatisPeers.memberId(leader)
                .map(id -> links.propose(id, batch))
                .orElseGet(
                        () -> CompletableFuture.failedFuture(new NotCommittedException("the leader is not a member")));
    }

    /** Appends a batch to the log if this member is the leader. */
    private CompletableFuture<Void> appendAsLeader(byte[] batch) {
        if (!division().getInfo().isLeader()) {
            return CompletableFuture.failedFuture(new NotCommittedException("this member is not the leader"));
        }
        return submit(UnsafeByteOperations.unsafeWrap(batch));
    }

    private CompletableFuture<Void> submit(ByteString content) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(server.getId())
                .setGroupId(groupId)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(content))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // Submit directly to Ratis' RaftServer.Division. Going through the RaftServer would add a thread switch per
            // request.
            RaftClientAsynchronousProtocol division = (RaftClientAsynchronousProtocol) division();
            return division.submitClientRequestAsync(request).thenCompose(RaftConsensus::checkReply);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static CompletableFuture<Void> checkReply(RaftClientReply reply) {
        if (reply.isSuccess()) {
            return CompletableFuture.completedFuture(null);
        }
        // A "not leader" error does not prove that the batch was rejected. A deposed leader also returns this error for
        // entries that it has appended, and the next leader may commit them.
        boolean isRejected = reply.getException() instanceof LeaderNotReadyException
                || reply.getException() instanceof LeaderSteppingDownException;
        return CompletableFuture.failedFuture(
                isRejected
                        ? new NotCommittedException("this member is not the leader yet, or is transferring leadership")
                        : new IOException("the Raft log did not confirm the batch", reply.getException()));
    }

    public Administration administration() {
        return administration;
    }

    public MembershipChanges memberChanges() {
        return members.requests();
    }

    /** Whether all members can read this data format, so that commands that need it may be proposed. */
    public boolean supports(DataFormat format) {
        return members.supports(format);
    }

    /** Whether this member has ever published its attributes. Known even before the log is replayed. */
    public boolean hasPublished() {
        return members.clusterInfo()
                .membership()
                .member(self)
                .filter(ClusterMember::hasPublished)
                .isPresent();
    }

    /** Asks another member for a hash of its keys; completes or fails within the request timeout. */
    public CompletableFuture<OptionalInt> hashOf(MemberId member, HashRequest request) {
        return links.hash(member, request, timing.requestTimeout());
    }

    /** Returns a lease service that forwards to the leader. */
    public LeaseTimes leases() {
        return leases;
    }

    public Lessor lessor() {
        return lessor;
    }

    /** How often this member has seen a new leader. */
    long leaderChanges() {
        return knownLeader.changes();
    }

    /**
     * Returns this member's division, which is Ratis's term for a server's part in a Raft group. There is only one
     * group.
     */
    RaftServer.Division division() {
        try {
            return server.getDivision(groupId);
        } catch (IOException e) {
            throw new IllegalStateException("the Raft group must exist from startup", e);
        }
    }

    /** Handles the requests that peers send to the leader. */
    private final class LeaderHandler implements PeerCallHandler.Leader {
        @Override
        public CompletableFuture<Void> appendBatch(byte[] batch) {
            return appendAsLeader(batch);
        }

        @Override
        public CompletableFuture<Long> readIndex(MemberId follower) {
            CompletableFuture<Long> index = reads.readIndex();
            senders.committed(follower);
            return index;
        }

        @Override
        public CompletableFuture<Void> transferLeadership(MemberId member) {
            return administration.transferLeadership(member);
        }

        @Override
        public LeaseTimes leases() {
            return lessor;
        }
    }

    private final class Events implements ReplicatedState.Observer {
        private final Measurements measurements;

        /** The membership after the last applied batch. */
        private Membership membership;

        Events(Measurements measurements, Membership initial) {
            this.measurements = measurements;
            this.membership = initial;
        }

        @Override
        public void batchApplied(Batch batch, List<?> outcomes, Applied applied) {
            commits.applied(batch, outcomes, applied);
            senders.committed(batch.origin().member());
            if (!applied.state().membership().equals(membership)) {
                membership = applied.state().membership();
                // Send the commit index to all followers now, so that they apply the membership change at once. The
                // next heartbeat could be too late: a joining member may ask any follower for the membership, and this
                // member may be about to exit.
                senders.followers().forEach(senders::committed);
            }
        }

        @Override
        public void stateReplaced(Applied applied) {
            commits.replaced(applied);
        }

        @Override
        public void entryApplied(Duration took) {
            measurements.entryApplied(took);
        }

        @Override
        public void snapshotTaken(Duration took) {
            measurements.snapshotTaken(took);
        }

        @Override
        public void leaderChanged(Optional<MemberId> leader) {
            leader.ifPresent(
                    id -> knownLeader.onElected(id, division().getInfo().getCurrentTerm()));
        }

        @Override
        public void stopped() {
            if (!isRunning) {
                return;
            }
            try {
                // Ratis does not say why it has stopped. One cause is a full disk, which another write reveals. It
                // must be larger than the file that Ratis has just emptied.
                Files.write(logFolder.resolve("write-check"), new byte[1 << 20], CREATE, WRITE, SYNC, DELETE_ON_CLOSE);
            } catch (IOException e) {
                terminationListener.failed("cannot write the Raft log", e);
                return;
            }
            terminationListener.failed(
                    "Ratis stopped unexpectedly",
                    new IllegalStateException("the Raft log or the state machine failed"));
        }

        @Override
        public void failed(String what, Throwable cause) {
            terminationListener.failed(what, cause);
        }
    }
}
