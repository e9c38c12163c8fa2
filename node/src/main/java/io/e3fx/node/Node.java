package io.e3fx.node;

import io.e3fx.files.Revisions;
import io.e3fx.node.api.admin.AdminEndpoint;
import io.e3fx.node.api.admin.AdminGuard;
import io.e3fx.node.api.admin.AdminLearners;
import io.e3fx.node.api.admin.AdminToken;
import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.SetupGate;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.api.http.auth.JsonWebTokens;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.api.http.server.ApiServer;
import io.e3fx.node.api.http.server.ApiSettings;
import io.e3fx.node.api.metrics.MetricsApi;
import io.e3fx.node.api.v2.V2Api;
import io.e3fx.node.api.v2.V2Limits;
import io.e3fx.node.api.v2.WatchHub;
import io.e3fx.node.api.v2.WatchLimits;
import io.e3fx.node.api.v3.AuthSettings;
import io.e3fx.node.api.v3.StoreFeed;
import io.e3fx.node.api.v3.V3Api;
import io.e3fx.node.api.v3.V3Limits;
import io.e3fx.node.api.v3.WatchSettings;
import io.e3fx.node.config.NodeConfig;
import io.e3fx.node.config.NodeUrl;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.faults.FaultInjection;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.faults.SharedCountdowns;
import io.e3fx.node.faults.ShiftedClock;
import io.e3fx.node.lease.Lessor;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.ForceNewCluster;
import io.e3fx.node.raft.InitialSnapshot;
import io.e3fx.node.raft.RaftConsensus;
import io.e3fx.node.raft.StartupRequests;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.raft.settings.TerminationListener;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.storage.DataFolder;
import io.e3fx.node.storage.Identity;
import io.e3fx.node.storage.SecretFile;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.node.tls.SelfSignedCertificate;
import io.e3fx.node.tls.TlsSettings;
import io.e3fx.node.tls.TokenSigner;
import io.e3fx.os.SystemError;
import io.e3fx.os.SystemError.Step;
import io.e3fx.text.Durations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running member. Wires all components and defines their startup and shutdown order.
 *
 * <p>Ratis' apply thread and Jetty's selectors never block; the selectors parse, propose and read single keys. Jetty's
 * pool scans ranges and encodes large responses. Dedicated threads do the rest: {@code group-commit}, {@code
 * snapshot-writer}, {@code members}, {@code peer-*}, {@code password-*}, {@code ticker} and {@code corruption-check}. A
 * member is ready once it has applied its own client URLs; until then it serves only version, health, metrics and admin
 * requests.
 */
final class Node implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Node.class);

    /** The timeout for querying peers on a restart; running peers respond within milliseconds. */
    private static final Duration PEER_QUERY_TIMEOUT = Duration.ofSeconds(1);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    private Node() {}

    /**
     * Starts a member.
     *
     * @param commandLine the arguments, as shown by {@code /debug/vars}
     * @param terminationListener notified when the member fails or is removed; should exit the process
     * @param ready called when the member is ready; must not block
     * @throws RemovedException if the member has been removed from its cluster
     * @throws IOException with a one-line message, after all resources have been closed
     */
    static Node start(
            NodeConfig config, List<String> commandLine, TerminationListener terminationListener, Runnable ready)
            throws IOException {
        Node node = new Node();
        try {
            node.open(config, commandLine, terminationListener, ready);
            return node;
        } catch (UncheckedIOException e) {
            node.close();
            throw e.getCause();
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void open(
            NodeConfig config, List<String> commandLine, TerminationListener terminationListener, Runnable ready)
            throws IOException {
        Heap heap = Heap.ofThisProcess();
        heap.checkForStart();
        ShiftedClock clock = new ShiftedClock(InstantSource.system());
        Optional<FaultInjection> faults = switch (config.operation().faultInjection()) {
            case ENABLED ->
                Optional.of(new FaultInjection(
                        new Faults(System::nanoTime),
                        new ClientFaults(),
                        clock,
                        config.operation().standardInput() instanceof NodeConfig.StandardInput.ExitOnClose(var stayFile)
                                ? stayFile.map(SharedCountdowns::new)
                                : Optional.empty()));
            case DISABLED -> Optional.empty();
        };
        Instant startedAt = clock.instant();
        for (SelfSignedCertificate certificate : config.access().selfSigned()) {
            certificate.createIfNeeded(startedAt);
        }
        ClientListeners listeners = new ClientListeners(config);
        ApiSettings apiSettings = listeners.forClients();
        Optional<PeerTls> peerTls = peerTls(config);
        StartupRequests peerRequests = new StartupRequests(peerTls);
        checkFree(addresses(config.urls().listenPeer()));
        checkFree(addresses(config.urls().listenClient()));
        checkFree(addresses(config.urls().listenClientHttp()));

        DataFolder folder = closeOnStop(DataFolder.open(
                config.storage().dataDir(),
                config.storage().walDir(),
                new ConfiguredIdentity(config, Bootstrap.overTheNetwork(peerRequests), heap),
                startedAt));
        Identity identity = folder.identity();
        RevisionRecorder revisions =
                closeOnStop(new RevisionRecorder(config.storage().dataDir(), folder.isFirstStart()));
        RaftSettings.Port port = new RaftSettings.Port(
                addresses(config.urls().listenPeer()), peerTls, faults.map(FaultInjection::traffic));
        RaftSettings settings = raftSettings(config, folder, port, heap);
        if (new ForceNewCluster(settings).run(config.storage().forcesNewCluster())) {
            folder.clearRemoved();
        }
        checkNotRemoved(folder, settings, peerRequests);
        Optional<InitialSnapshot> initial = folder.restoredDatabase()
                .map(InitialSnapshot::ofRestore)
                .or(() -> config.storage().initialSnapshot().map(InitialSnapshot::new));
        Revisions initialRevisions = config.storage().initialRevisions();
        if (initial.isPresent()) {
            initial.get().restore(settings, initialRevisions);
        } else {
            InitialSnapshot.startEmpty(settings, initialRevisions);
        }
        State initialState = State.initial(identity.initialMembership());
        log.info(
                "starting name={} member={} cluster={} data={}",
                config.name(),
                identity.memberId(),
                initialState.membership().clusterId(),
                config.storage().dataDir());

        SavedReadCounts reads = closeOnStop(SavedReadCounts.open(folder.counters(), clock));
        MemberCounters stats = reads.stats();
        WatchHub hub = new WatchHub(WatchLimits.DEFAULT, initialState.v2().store());
        StoreFeed feed = new StoreFeed(settings.timing().requestTimeout());
        NodeConfig.V3Api v3 = config.access().v3Api();
        int maxRequestBytes = maxRequestBytes(v3.maxRequestBytes(), heap);
        AfterReplay warnings =
                new AfterReplay(new StateListeners(new AlarmLog(), new UnprotectedKeyspaceLog(v2Availability(config))));
        RaftConsensus consensus = closeOnStop(new RaftConsensus(
                settings,
                maxRequestBytes,
                new StateListeners(revisions, hub, feed, new V3OperationCounts(stats.metrics()), warnings),
                new RaftMetrics(reads),
                clock,
                new RemovalRecorder(folder, terminationListener)));
        consensus.start();
        log.info("listening for peers on {}", config.urls().listenPeer());

        SetupGate setup = setupGate(config.operation().setupFile());
        Readiness readiness = new Readiness(settings.timing().requestTimeout(), setup);
        ServedMember member = new ServedMember(
                new ServedMember.Self(identity.memberId(), config.name(), startedAt, commandLine),
                consensus,
                consensus.administration(),
                stats,
                readiness,
                clock,
                Bcrypt.THREADS);
        AdminToken token = new AdminToken(SecretFile.create(folder.adminToken()));
        V2Api v2 = new V2Api(
                member, consensus.memberChanges(), hub, v2Availability(config), V2Limits.DEFAULT, token::isPresentedBy);
        MetricsApi metrics = new MetricsApi(member, hub::watchers, feed::watchers);
        AdminLearners learners =
                new AdminLearners(consensus.memberChanges(), config.cluster().maxLearners(), member.clock());
        List<Api> apis = List.of(
                new AdminEndpoint(
                        member, faults, new AdminGuard(token, v2::requireRootUser), learners, v2::unprotectedKeyspace),
                v2,
                metrics);

        closeOnStop(new ApiServer(
                        apiSettings,
                        apiLimits(config.access().grpc(), maxRequestBytes),
                        stats.metrics(),
                        apis,
                        rpcs(member, consensus, feed, config, maxRequestBytes),
                        faults.map(FaultInjection::clients)))
                .start();
        listeners.serveMetrics(stats.metrics(), metrics.forMetricsListeners()).forEach(opened::push);

        Command.Publish publication = new Command.Publish(
                identity.memberId(),
                config.name(),
                apiSettings.advertisedClientUrls(),
                identity.dataId(),
                heap.keyCapacityBytes(),
                startedAt);
        Runnable announce = () -> {
            warnings.endReplay();
            // Test containers and scripts wait for this etcd log message.
            log.info("ready to serve client requests");
            ready.run();
        };
        Runnable serve = () -> {
            revisions.endReplay();
            readiness.ready();
            feed.storeReadiness().whenReady(() -> setup.whenOpen(announce));
        };
        NodeConfig.CorruptionChecks checks = config.cluster().corruptionChecks();
        CorruptionChecker checker =
                closeOnStop(new CorruptionChecker(identity.memberId(), consensus, consensus::hashOf, clock));
        checker.start(checks);
        Runnable published = checks.atStart() && !folder.isFirstStart()
                ? () -> checker.checkAtStart(CorruptionChecker.MAX_START_DELAY, serve, terminationListener)
                : serve;
        V3PeriodicProposals v3Proposals = v3PeriodicProposals(consensus, clock, identity, config);
        closeOnStop(new PeriodicProposals(
                        consensus,
                        clock,
                        publication,
                        settings.cluster().movedPeers(),
                        consensus.hasPublished(),
                        published,
                        v3Proposals,
                        PeriodicProposals.TICK))
                .start();
        // This step is registered last, so it runs first on shutdown.
        opened.push(consensus::prepareToStop);
    }

    private SetupGate setupGate(Optional<Path> file) throws IOException {
        SetupGate gate = file.isPresent() ? SetupGate.of(file.get()) : SetupGate.open();
        if (!gate.isOpen()) {
            log.info("rejecting clients until the cluster is set up file={}", file.orElseThrow());
            opened.push(Thread.ofPlatform().daemon().name("setup-watch").start(gate::watch)::interrupt);
        }
        return gate;
    }

    private static int maxRequestBytes(long configuredBytes, Heap heap) {
        int effectiveBytes = (int) Math.min(configuredBytes, heap.maxRequestBytes());
        if (effectiveBytes < configuredBytes) {
            String remedy = configuredBytes > Heap.MAX_REQUEST_BYTES
                    ? "no member supports more than " + Heap.MAX_REQUEST_BYTES
                    : "start it with -Xmx" + Heap.xmxMebibytesFor((int) configuredBytes) + "m or more";
            log.warn(
                    "--max-request-bytes={} exceeds what this member supports; the effective limit is {} bytes: {}",
                    configuredBytes,
                    effectiveBytes,
                    remedy);
        }
        return effectiveBytes;
    }

    private static ApiLimits apiLimits(NodeConfig.Grpc grpc, int maxRequestBytes) {
        var keepalive =
                new RpcLimits.Keepalive(grpc.keepaliveInterval(), grpc.keepaliveTimeout(), grpc.keepaliveMinTime());
        return ApiLimits.DEFAULT.withRpc(maxRequestBytes, grpc.maxStreams(), keepalive);
    }

    private static AuthSettings authSettings(NodeConfig.Auth auth) {
        return new AuthSettings(
                auth.simpleTokenTtl(), auth.bcryptCost(), auth.jwt().flatMap(Node::jsonWebTokens));
    }

    /**
     * Loads the JWT keys. If they are unusable, logs a warning and returns empty, so that the member uses simple
     * tokens. Earlier e3fx releases ignored the keys, and a configuration that worked then must still start.
     */
    private static Optional<JsonWebTokens> jsonWebTokens(NodeConfig.Jwt jwt) {
        try {
            TokenSigner signer = TokenSigner.read(jwt.method(), jwt.publicKey(), jwt.privateKey());
            return Optional.of(new JsonWebTokens(jwt.method(), signer, jwt.ttl()));
        } catch (IOException e) {
            log.warn("--auth-token is ignored, this member uses simple tokens: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static Rpcs rpcs(
            ServedMember member, RaftConsensus consensus, StoreFeed feed, NodeConfig config, int maxRequestBytes) {
        NodeConfig.V3Api v3 = config.access().v3Api();
        V3Limits limits = new V3Limits(
                v3.maxTxnOps(),
                maxRequestBytes,
                V3Limits.minLeaseTtlSeconds(config.cluster().electionTimeout()),
                config.cluster().maxLearners());
        WatchSettings watching = new WatchSettings(
                v3.progressInterval(), Durations.times(config.cluster().electionTimeout(), 3));
        Rpcs methods = V3Api.methods(
                member,
                consensus.memberChanges(),
                feed,
                consensus.leases(),
                limits,
                watching,
                authSettings(config.access().auth()));
        return switch (v3.gateway()) {
            case SERVED -> methods;
            case OFF -> methods.withoutGateway();
        };
    }

    private static V3PeriodicProposals v3PeriodicProposals(
            RaftConsensus consensus, InstantSource clock, Identity identity, NodeConfig config) {
        NodeConfig.V3Api v3 = config.access().v3Api();
        Runnable leases = () -> {
            consensus.lessor().tick();
            if (config.cluster().checkpointsLeases() && consensus.supports(DataFormat.THREE)) {
                consensus.lessor().checkpoint(Lessor.CHECKPOINT_INTERVAL);
            }
        };
        return new V3PeriodicProposals(
                consensus,
                clock,
                System::nanoTime,
                new V3PeriodicProposals.Quota(identity.memberId().value(), v3.quotaBytes()),
                new AutoCompaction(v3.retention()),
                leases);
    }

    private static RaftSettings raftSettings(NodeConfig config, DataFolder folder, RaftSettings.Port port, Heap heap) {
        Identity identity = folder.identity();
        return new RaftSettings(
                new RaftSettings.Self(
                        new Origin(identity.memberId(), identity.incarnation()),
                        identity.dataId(),
                        identity.joinedMemberId().isPresent() ? RaftSettings.Entry.JOINED : RaftSettings.Entry.INITIAL),
                new RaftSettings.Cluster(
                        identity.initialMembers(),
                        switch (config.cluster().reconfiguration()) {
                            case STRICT -> RaftSettings.Reconfiguration.STRICT;
                            case ANY -> RaftSettings.Reconfiguration.ANY;
                        },
                        ConfiguredIdentity.movedPeers(config, identity)),
                port,
                new RaftSettings.Storage(
                        folder.log(),
                        folder.snapshots(),
                        folder.peers(),
                        config.storage().snapshotCount(),
                        config.storage().retainedSnapshots()),
                new RaftSettings.Timing(
                        config.cluster().heartbeatInterval(), config.cluster().electionTimeout()),
                heap);
    }

    private static V2Api.Availability v2Availability(NodeConfig config) {
        return switch (config.access().v2Api()) {
            case SERVED -> V2Api.Availability.SERVED;
            case OPEN -> V2Api.Availability.OPEN;
            case OFF -> V2Api.Availability.OFF;
        };
    }

    /** Prevents a removed member from starting, even if it was removed while it was down. */
    private static void checkNotRemoved(DataFolder folder, RaftSettings settings, StartupRequests peerRequests)
            throws IOException {
        boolean isRemoved = folder.isRemoved()
                || (!folder.isFirstStart()
                        && peerRequests.isRemoved(
                                settings.self(), settings.cluster(), folder.peers(), PEER_QUERY_TIMEOUT));
        if (isRemoved) {
            folder.markRemoved();
            throw new RemovedException();
        }
    }

    /** Records the member's removal in the data directory before notifying the delegate. */
    private record RemovalRecorder(DataFolder folder, TerminationListener terminationListener)
            implements TerminationListener {
        @Override
        public void failed(String what, Throwable cause) {
            terminationListener.failed(what + " (in " + folder.log() + ")", cause);
        }

        @Override
        public void removed() {
            try {
                folder.markRemoved();
            } catch (IOException e) {
                // A warning is enough: on its next start, the member learns of the removal from its peers.
                log.warn("cannot record that this member was removed: {}", e.toString());
            }
            terminationListener.removed();
        }
    }

    /** Closes the components in reverse startup order. A failure is logged, and the shutdown continues. */
    @Override
    public void close() {
        log.info("stopping");
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                log.warn("error during shutdown", e);
            }
        }
    }

    private <T extends AutoCloseable> T closeOnStop(T resource) {
        opened.push(resource);
        return resource;
    }

    private static Optional<PeerTls> peerTls(NodeConfig config) throws IOException {
        Optional<TlsSettings> files = config.access().peerTls();
        return files.isPresent() ? Optional.of(PeerTls.open(files.get())) : Optional.empty();
    }

    private static List<InetSocketAddress> addresses(List<NodeUrl> urls) {
        return urls.stream()
                .filter(url -> !url.scheme().isSocket())
                .map(url -> new InetSocketAddress(url.host(), url.port()))
                .toList();
    }

    /**
     * Checks that the ports are free before any server starts, because the libraries report a port conflict verbosely
     * or by exiting the process.
     */
    private static void checkFree(List<InetSocketAddress> addresses) throws IOException {
        for (InetSocketAddress address : addresses) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(address);
            } catch (BindException e) {
                throw new IOException(
                        "listen tcp "
                                + address.getAddress().getHostAddress()
                                + ":"
                                + address.getPort()
                                + ": bind: "
                                + SystemError.describe(Step.BIND, e).toLowerCase(Locale.ROOT),
                        e);
            }
        }
    }
}
