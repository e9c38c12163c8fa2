package io.e3fx.node.raft;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.e3fx.files.Revisions;
import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.raft.members.MembershipLimits;
import io.e3fx.node.raft.peer.RatisPeers;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.raft.settings.TerminationListener;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;

/** Several members in this process, with real peer ports and real files. */
public final class RaftCluster implements AutoCloseable {
    public static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Small limits, so that even a short test writes enough for a snapshot to purge part of the Raft log. */
    private static final RaftLimits LIMITS = new RaftLimits(
            512,
            1 << 18,
            1 << 18,
            1 << 18,
            100,
            20_000,
            64L << 20,
            Duration.ofSeconds(2),
            Duration.ofMillis(20),
            new MembershipLimits(
                    Duration.ofMillis(20),
                    new MembershipLimits.HandshakeIntervals(
                            Duration.ofMillis(100), Duration.ofMillis(20), Duration.ofSeconds(5)),
                    new MembershipLimits.VoterTimeouts(
                            Duration.ofMillis(300), Duration.ofSeconds(3), Duration.ofMillis(200)),
                    Duration.ZERO,
                    Duration.ofSeconds(1),
                    Duration.ofMillis(100),
                    Duration.ofSeconds(1)));

    private final Path folder;
    private final long snapshotEntries;
    private final InitialMembers initialMembers;
    private final Membership initialMembership;
    private final Map<MemberId, MemberUrl> urls = new ConcurrentHashMap<>();
    private final Map<MemberId, RaftConsensus> running = new ConcurrentHashMap<>();
    private final Map<MemberId, Long> starts = new HashMap<>();
    private final Map<MemberId, PeerTls> tls = new HashMap<>();

    /** Additional listen URLs, by member. */
    public final Map<MemberId, MemberUrl> extraListenUrls = new HashMap<>();

    public final List<String> failures = new CopyOnWriteArrayList<>();
    final Set<MemberId> removed = ConcurrentHashMap.newKeySet();

    /** Overrides a member's data directory ID. */
    final Map<MemberId, DataId> data = new ConcurrentHashMap<>();

    final Map<MemberId, Integer> replacements = new ConcurrentHashMap<>();

    /** The faults to inject, by member. An entry that is put into this map takes effect when the member next starts. */
    final Map<MemberId, Faults> faults = new ConcurrentHashMap<>();

    /** The members that start with {@code --force-new-cluster}. */
    final Set<MemberId> forced = ConcurrentHashMap.newKeySet();

    /** The heartbeat interval, effective from each member's next start. */
    Duration heartbeat = Duration.ofMillis(50);

    /** The minimum election timeout, effective from each member's next start. */
    Duration election = Duration.ofMillis(300);

    /** The clock for lease deadlines. Replace it before the first lease is granted. */
    volatile LongSupplier leaseNanoTime = System::nanoTime;

    /** The snapshot from which the initial members bootstrap. */
    Optional<InitialSnapshot> initial = Optional.empty();

    /** The values of {@code --initial-revision} and {@code --initial-v2-index}, by member. */
    final Map<MemberId, Revisions> initialRevisions = new ConcurrentHashMap<>();

    /** Each member's measurements, accumulated across restarts. */
    final Map<MemberId, CountedMeasurements> measured = new ConcurrentHashMap<>();

    public RaftCluster(Path folder, int members, long snapshotEntries) throws IOException {
        this.folder = folder;
        this.snapshotEntries = snapshotEntries;
        TreeMap<String, List<MemberUrl>> peerUrls = new TreeMap<>();
        for (int i = 1; i <= members; i++) {
            peerUrls.put("m" + i, List.of(freeUrl()));
        }
        this.initialMembers = new InitialMembers("test", peerUrls);
        this.initialMembership = initialMembers.membership();
        initialMembership
                .members()
                .forEach(member -> urls.put(member.id(), member.peerUrls().getFirst()));
    }

    /**
     * Returns a cluster that keeps its first leader and term, because its election timeout is longer than a test. With
     * the default timeout, a stalled thread can cause an election.
     */
    public static RaftCluster withStableLeader(Path folder, int members, long snapshotEntries) throws IOException {
        RaftCluster cluster = new RaftCluster(folder, members, snapshotEntries);
        cluster.election = Duration.ofMinutes(2);
        return cluster;
    }

    /** Returns the IDs of the initial members. */
    public List<MemberId> ids() {
        return initialMembership.members().stream().map(member -> member.id()).toList();
    }

    public ClusterId clusterId() {
        return initialMembership.clusterId();
    }

    /** Returns the member's peer address as {@code host:port}. */
    public String address(MemberId id) {
        MemberUrl url = urls.get(id);
        return url.host() + ":" + url.port();
    }

    /** Returns a network with which a test can connect to the members' peer ports without being a member itself. */
    public PeerNetwork network(Optional<PeerTls> peerTls) {
        PeerNetwork network = new PeerNetwork(Optional.empty(), peerTls, Optional.empty(), 1 << 20);
        urls.forEach(network::remember);
        return network;
    }

    public static MemberUrl freeUrl() {
        return new MemberUrl("http://127.0.0.1:" + FreePorts.next());
    }

    /** Adds a member that is not started. */
    public MemberId add(MemberId through) throws Exception {
        MemberUrl url = freeUrl();
        MemberId id = MemberId.added(List.of(url), NOW);
        assertAccepted(change(through, new Command.AddMember(id, List.of(url), NOW)));
        urls.put(id, url);
        return id;
    }

    /** Adds a learner that is not started. */
    MemberId addLearner(MemberId through) throws Exception {
        return addLearner(through, 1);
    }

    MemberId addLearner(MemberId through, int maxLearners) throws Exception {
        MemberUrl url = freeUrl();
        MemberId id = MemberId.added(List.of(url), NOW);
        assertAccepted(change(through, new Command.AddLearner(id, List.of(url), maxLearners, NOW)));
        urls.put(id, url);
        return id;
    }

    void remove(MemberId through, MemberId id) throws Exception {
        assertAccepted(change(through, new Command.RemoveMember(id, NOW)));
    }

    /** Changes a member's peer URL; the member listens there after its next start. */
    void move(MemberId through, MemberId id, MemberUrl url) throws Exception {
        assertAccepted(change(through, new Command.MoveMember(id, List.of(url), NOW)));
        urls.put(id, url);
    }

    Optional<Membership.Problem> change(MemberId through, Command.MemberChange change) throws Exception {
        return member(through).memberChanges().request(change).get(TIMEOUT.toSeconds(), SECONDS);
    }

    private static void assertAccepted(Optional<Membership.Problem> rejection) {
        if (rejection.isPresent()) {
            throw new AssertionError("refused: " + rejection);
        }
    }

    /** Starts an added member for the first time, with the cluster info from a running member. */
    public RaftConsensus join(MemberId id, MemberId through) throws IOException {
        Path member = folder.resolve(id.text());
        Files.createDirectories(member);
        Files.write(
                member.resolve("peers"),
                ClusterInfoCodec.encode(new ClusterInfo(
                        initialMembers,
                        member(through).applied().state().membership(),
                        member(through).applied().raftIndex(),
                        voters(through),
                        Map.of())));
        return start(id);
    }

    public RaftServer.Division division(MemberId id) {
        return member(id).division();
    }

    /** Returns the voters as seen by the member {@code id}. */
    Set<MemberId> voters(MemberId id) {
        return division(id).getRaftConf().getCurrentPeers().stream()
                .map(peer -> RatisPeers.memberId(peer.getId()).orElseThrow())
                .collect(Collectors.toSet());
    }

    /**
     * Leaves a stopped member in the middle of a Raft configuration change: its log has the joint-consensus entry, but
     * not the final one. To do so, this method starts the member, sends it the entry in the name of {@code leader}, and
     * stops it again.
     */
    void interruptChange(MemberId id, MemberId leader, long term, Set<MemberId> from, Set<MemberId> to)
            throws Exception {
        start(id);
        RaftServer.Division division = division(id);
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        AppendEntriesRequestProto request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RatisPeers.peerId(leader).toByteString())
                        .setReplyId(division.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                division.getGroup().getGroupId())))
                .setLeaderTerm(term)
                .setPreviousLog(last.toProto())
                .addEntries(LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(last.getIndex() + 1)
                        .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                                .addAllOldPeers(peers(from))
                                .addAllPeers(peers(to))))
                .build();
        AppendEntriesReplyProto reply = division.getRaftServer().appendEntries(request);
        if (reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
            throw new AssertionError("not appended: " + reply);
        }
        stop(id);
    }

    private List<RaftPeerProto> peers(Set<MemberId> ids) {
        return ids.stream()
                .map(id -> RatisPeers.peer(ClusterMember.unstarted(id, "", List.of(urls.get(id))))
                        .getRaftPeerProto())
                .toList();
    }

    public void awaitVoters(MemberId... ids) {
        Set<MemberId> expected = Set.of(ids);
        await(
                "the votes of " + expected,
                () -> expected.stream().allMatch(id -> voters(id).equals(expected)));
    }

    /** Enables peer TLS, effective from the member's next start. */
    public void useTls(MemberId id, PeerTls peerTls) {
        tls.put(id, peerTls);
    }

    public void startAll() throws IOException {
        for (MemberId id : ids()) {
            start(id);
        }
    }

    public RaftConsensus start(MemberId id) throws IOException {
        long incarnation = starts.merge(id, 1L, Long::sum);
        MemberUrl url = urls.get(id);
        RaftSettings settings = new RaftSettings(
                new RaftSettings.Self(
                        new Origin(id, incarnation),
                        data.getOrDefault(id, new DataId(id.value())),
                        initialMembership.member(id).isPresent()
                                ? RaftSettings.Entry.INITIAL
                                : RaftSettings.Entry.JOINED),
                new RaftSettings.Cluster(initialMembers, RaftSettings.Reconfiguration.ANY, MovedPeers.NONE),
                new RaftSettings.Port(
                        Stream.concat(Stream.of(url), Stream.ofNullable(extraListenUrls.get(id)))
                                .map(one -> new InetSocketAddress(one.host(), one.port()))
                                .toList(),
                        Optional.ofNullable(tls.get(id)),
                        Optional.ofNullable(faults.get(id))),
                new RaftSettings.Storage(
                        folder.resolve(id.text()).resolve("wal"),
                        folder.resolve(id.text()).resolve("snap"),
                        folder.resolve(id.text()).resolve("peers"),
                        snapshotEntries,
                        2),
                new RaftSettings.Timing(heartbeat, election),
                new Heap(1 << 30));
        var _ = new ForceNewCluster(settings).run(forced.contains(id));
        if (initial.isPresent()) {
            initial.get().restore(settings, initialRevisions.getOrDefault(id, Revisions.NONE));
        } else {
            InitialSnapshot.startEmpty(settings, initialRevisions.getOrDefault(id, Revisions.NONE));
        }
        RaftConsensus consensus = new RaftConsensus(
                settings,
                LIMITS,
                new Counting(id),
                measured.computeIfAbsent(id, _ -> new CountedMeasurements()),
                InstantSource.system(),
                () -> leaseNanoTime.getAsLong(),
                new TerminationRecorder(id));
        try {
            consensus.start();
        } catch (IOException e) {
            // Close the member, because the failed start has left its log open.
            consensus.close();
            throw e;
        }
        running.put(id, consensus);
        return consensus;
    }

    /** Starts a member, and waits until any member logs this text. */
    void startAndAwaitLog(MemberId id, String text) throws IOException {
        PrintStream original = System.err;
        ByteArrayOutputStream logged = new ByteArrayOutputStream();
        System.setErr(new PrintStream(logged, true, StandardCharsets.UTF_8));
        try {
            start(id);
            await(
                    "the log has: " + text,
                    () -> logged.toString(StandardCharsets.UTF_8).contains(text));
        } finally {
            System.setErr(original);
        }
    }

    /** Waits until the member is not a candidate, and returns its role. */
    Leadership.Role roleAfterCampaign(MemberId id) {
        List<Leadership.Role> seen = new ArrayList<>();
        await("the campaign ends", () -> {
            seen.add(member(id).leadership().role());
            return seen.getLast() != Leadership.Role.CANDIDATE;
        });
        return seen.getLast();
    }

    public void stop(MemberId id) throws IOException {
        running.remove(id).close();
    }

    public RaftConsensus member(MemberId id) {
        return running.get(id);
    }

    List<MemberId> alive() {
        return List.copyOf(running.keySet());
    }

    public MemberId leader() {
        List<Leadership> seen = new ArrayList<>();
        await("all members know the leader", () -> {
            seen.clear();
            running.values().forEach(member -> seen.add(member.leadership()));
            return seen.stream().map(Leadership::leader).distinct().count() == 1
                    && seen.getFirst().leader().isPresent()
                    && seen.stream().anyMatch(one -> one.role() == Leadership.Role.LEADER);
        });
        return seen.getFirst().leader().orElseThrow();
    }

    public MemberId follower() {
        MemberId leader = leader();
        return running.keySet().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    public Committed<KeyOutcome> set(MemberId through, String key, String value) throws Exception {
        Command<KeyOutcome> command = new Command.V2Write(
                new KeyCommand.Set(KeyPaths.of(key), new Content.Value(Bytes.of(value)), Expiry.NEVER), NOW);
        Committed<KeyOutcome> committed = member(through).propose(command).get(TIMEOUT.toSeconds(), SECONDS);
        if (!(committed.outcome() instanceof KeyOutcome.Done)) {
            throw new AssertionError("not done: " + committed.outcome());
        }
        return committed;
    }

    /**
     * Waits until all members have upgraded from the first data format. That upgrade is the last write that a new
     * cluster makes automatically.
     */
    public void awaitFormatUpgrade() {
        await(
                "a data format upgrade on all members",
                () -> running.values().stream()
                        .allMatch(one -> one.applied().state().format() != DataFormat.ONE));
    }

    public void awaitSameState() {
        await(
                "all members have the same state",
                () -> running.values().stream()
                                .map(consensus ->
                                        consensus.applied().state().v2().store())
                                .distinct()
                                .count()
                        == 1);
    }

    public static void await(String what, BooleanSupplier condition) {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waitedNanos = System.nanoTime() - startNanos;
            if (waitedNanos > TIMEOUT.toNanos()) {
                throw new AssertionError("did not come true: " + what);
            }
            // Poll less often as the wait grows, to leave CPU time for the members.
            LockSupport.parkNanos(Math.clamp(waitedNanos / 100, 1_000_000, 10_000_000));
        }
    }

    @Override
    public void close() throws IOException {
        if (!failures.isEmpty()) {
            // Do not stop the members after a failure, because Ratis may hang while closing a failed log. In
            // production, the process would already have exited.
            return;
        }
        stopAll();
    }

    /** Stops the members in parallel. */
    void stopAll() throws IOException {
        List<CompletableFuture<Void>> stopping = new ArrayList<>();
        for (MemberId id : alive()) {
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            stopping.add(stopped);
            Thread.ofVirtual().start(() -> {
                try {
                    stop(id);
                    stopped.complete(null);
                } catch (IOException | RuntimeException e) {
                    stopped.completeExceptionally(e);
                }
            });
        }
        try {
            CompletableFuture.allOf(stopping.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException e) {
            throw new IOException("a member did not stop", e);
        }
    }

    private final class TerminationRecorder implements TerminationListener {
        private final MemberId id;

        TerminationRecorder(MemberId id) {
            this.id = id;
        }

        @Override
        public void failed(String what, Throwable cause) {
            failures.add(what + cause);
        }

        @Override
        public void removed() {
            removed.add(id);
        }
    }

    private final class Counting implements StateListener {
        private final MemberId id;

        Counting(MemberId id) {
            this.id = id;
        }

        @Override
        public void changed(Applied applied, Changes changes) {
            // These tests count only state replacements, not individual changes.
        }

        @Override
        public void replaced(Applied applied) {
            replacements.merge(id, 1, Integer::sum);
        }
    }
}
