package io.e3fx.node;

import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.SetupGate;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.api.http.server.ApiServer;
import io.e3fx.node.api.http.server.ApiSettings;
import io.e3fx.node.api.v2.V2Api;
import io.e3fx.node.api.v2.V2Limits;
import io.e3fx.node.api.v2.WatchHub;
import io.e3fx.node.api.v3.AuthSettings;
import io.e3fx.node.api.v3.V3Limits;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.faults.FaultInjection;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.faults.ShiftedClock;
import io.e3fx.node.lease.Lessor;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.stats.ReadCounts;
import io.e3fx.node.tls.ServerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An in-memory member for testing the HTTP layer with curl, the conformance cases or a load generator. */
public final class InMemoryNode implements AutoCloseable {
    private static final String NAME = "default";
    private static final List<MemberUrl> PEER_URLS = List.of(new MemberUrl("http://localhost:2380"));

    /** The token that authorizes admin requests. */
    public static final String TOKEN = "0123456789abcdef".repeat(4);

    /** The default request timeout of a real member. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(7);

    private final WatchHub hub;
    private final InMemoryConsensus consensus;
    private final MemberCounters stats;
    private final InMemoryAdministration administration;
    private final Optional<FaultInjection> faults;
    private final Readiness readiness;
    private final ApiServer server;

    private InMemoryNode(
            ApiSettings settings,
            V2Api.Availability offer,
            ApiLimits limits,
            V2Limits v2Limits,
            Optional<FaultInjection> faults,
            Readiness readiness) {
        Membership membership = Membership.initial(Map.of(NAME, PEER_URLS), "etcd-cluster");
        MemberId self = membership.members().getFirst().id();
        this.faults = faults;
        this.readiness = readiness;
        InstantSource clock = InstantSource.system();
        Command<?> raised = new Command.RaiseFormat(DataFormat.TWO, clock.instant());
        State start = State.initial(membership).apply(raised).next();
        InMemoryApis apis = new InMemoryApis(start);
        hub = apis.hub();
        consensus = new InMemoryConsensus(self, start, apis.listener());
        stats = MemberCounters.startingAt(ReadCounts.Reading.NONE, clock);
        administration = new InMemoryAdministration(consensus);
        ServedMember member = new ServedMember(
                new ServedMember.Self(
                        self, NAME, Instant.now(), List.of("e3fx-node", "--name", NAME, "http://user:pass@host/")),
                consensus,
                administration,
                stats,
                readiness,
                clock,
                Bcrypt.THREADS);
        server = new ApiServer(
                settings,
                limits,
                stats.metrics(),
                apis.http(member, offer, v2Limits, faults),
                apis.grpc(
                        member, new Lessor(consensus, clock, System::nanoTime), V3Limits.DEFAULT, AuthSettings.DEFAULT),
                faults.map(FaultInjection::clients));
        consensus.propose(new Command.Publish(
                self, NAME, settings.advertisedClientUrls(), new DataId(1), 1 << 30, clock.instant()));
        consensus.propose(new Command.DecideClusterVersion("3.4.0", clock.instant()));
    }

    /** Starts a member with default settings and fault injection enabled. */
    public static InMemoryNode start() throws IOException {
        return start(0);
    }

    public static InMemoryNode start(int port) throws IOException {
        return start(settings(port, Optional.empty()), V2Api.Availability.SERVED);
    }

    public static InMemoryNode start(ServerTls tls) throws IOException {
        return start(settings(0, Optional.of(tls)), V2Api.Availability.SERVED);
    }

    public static InMemoryNode start(ApiSettings.Access access) throws IOException {
        ApiSettings usual = settings(0, Optional.empty());
        return start(
                new ApiSettings(usual.listeners(), usual.advertisedClientUrls(), access), V2Api.Availability.SERVED);
    }

    public static InMemoryNode start(ApiLimits limits, V2Limits v2Limits) throws IOException {
        return started(new InMemoryNode(
                settings(0, Optional.empty()),
                V2Api.Availability.SERVED,
                limits,
                v2Limits,
                Optional.of(faultInjection()),
                new Readiness(REQUEST_TIMEOUT)));
    }

    /** Starts a member that advertises the URL, as one of a shared local cluster or as any other. */
    public static InMemoryNode startAdvertising(String url, boolean isShared) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var listener = new ApiSettings.Listener(address, Optional.empty(), ApiSettings.Protocols.ALL, isShared);
        return start(
                new ApiSettings(List.of(listener), List.of(new MemberUrl(url)), ApiSettings.Access.DEFAULT),
                V2Api.Availability.SERVED);
    }

    public static InMemoryNode startWithoutV2() throws IOException {
        return start(settings(0, Optional.empty()), V2Api.Availability.OFF);
    }

    public static InMemoryNode startWithOpenV2() throws IOException {
        return start(settings(0, Optional.empty()), V2Api.Availability.OPEN);
    }

    private static InMemoryNode start(ApiSettings settings, V2Api.Availability offer) throws IOException {
        return started(new InMemoryNode(
                settings,
                offer,
                ApiLimits.DEFAULT,
                V2Limits.DEFAULT,
                Optional.of(faultInjection()),
                new Readiness(REQUEST_TIMEOUT)));
    }

    private static ApiSettings settings(int port, Optional<ServerTls> tls) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return new ApiSettings(
                List.of(new ApiSettings.Listener(address, tls, ApiSettings.Protocols.ALL, false)),
                List.of(new MemberUrl("http://127.0.0.1:" + port)),
                ApiSettings.Access.DEFAULT);
    }

    /** Sets up fault injection. Peer faults get a stopped clock, so they never expire. */
    private static FaultInjection faultInjection() {
        return new FaultInjection(
                new Faults(() -> 0), new ClientFaults(), new ShiftedClock(InstantSource.system()), Optional.empty());
    }

    /** Starts a member with fault injection disabled. */
    public static InMemoryNode startWithoutFaults() throws IOException {
        return started(withoutFaults(new Readiness(REQUEST_TIMEOUT)));
    }

    /** Starts a member that behaves as if it were still catching up, until {@link #ready} is called. */
    public static InMemoryNode startBehind(Duration readinessTimeout) throws IOException {
        InMemoryNode node = withoutFaults(new Readiness(readinessTimeout));
        node.server.start();
        return node;
    }

    /** Starts a member that has caught up, in a cluster that is being set up. */
    public static InMemoryNode start(SetupGate setup) throws IOException {
        return started(withoutFaults(new Readiness(REQUEST_TIMEOUT, setup)));
    }

    private static InMemoryNode withoutFaults(Readiness readiness) {
        return new InMemoryNode(
                settings(0, Optional.empty()),
                V2Api.Availability.SERVED,
                ApiLimits.DEFAULT,
                V2Limits.DEFAULT,
                Optional.empty(),
                readiness);
    }

    public void ready() {
        readiness.ready();
    }

    private static InMemoryNode started(InMemoryNode node) throws IOException {
        node.ready();
        node.server.start();
        return node;
    }

    public InMemoryConsensus consensus() {
        return consensus;
    }

    public FaultInjection faults() {
        return faults.orElseThrow();
    }

    public InMemoryAdministration administration() {
        return administration;
    }

    public MemberCounters stats() {
        return stats;
    }

    public WatchHub hub() {
        return hub;
    }

    public int port() {
        return server.ports().getFirst();
    }

    private void expire() {
        consensus.propose(new Command.Expire(Instant.now()));
    }

    @Override
    public void close() {
        server.close();
    }

    /** Serves on the port given as the only argument until the process exits. */
    public static void main(String[] args) throws IOException {
        InMemoryNode node = start(Integer.parseInt(args[0]));
        ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
        ticker.scheduleAtFixedRate(node::expire, 500, 500, TimeUnit.MILLISECONDS);
    }
}
