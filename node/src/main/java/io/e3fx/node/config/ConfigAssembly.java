package io.e3fx.node.config;

import io.e3fx.files.Revisions;
import io.e3fx.node.config.NodeConfig.Access;
import io.e3fx.node.config.NodeConfig.Cluster;
import io.e3fx.node.config.NodeConfig.Operation;
import io.e3fx.node.config.NodeConfig.Reconfiguration;
import io.e3fx.node.config.NodeConfig.StandardInput;
import io.e3fx.node.config.NodeConfig.Storage;
import io.e3fx.node.config.NodeConfig.Urls;
import io.e3fx.node.config.NodeConfig.V2Api;
import java.net.InetAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds a {@link NodeConfig} from the settings, validating flag combinations in etcd's order. */
final class ConfigAssembly {
    private static final int HEARTBEATS_PER_ELECTION = 5;
    private static final long MAX_ELECTION_MILLIS = 50_000;
    private static final Pattern DOTTED_QUAD = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

    private ConfigAssembly() {}

    static NodeConfig assemble(FlagValues settings) throws ConfigException {
        String name = settings.value(Flags.NAME);
        Urls urls = urls(settings);
        Cluster cluster = cluster(settings, name, urls);
        if (settings.isGiven(Flags.LISTEN_CLIENT_URLS) && !settings.isGiven(Flags.ADVERTISE_CLIENT_URLS)) {
            throw ConfigException.invalid(
                    "--advertise-client-urls is required when --listen-client-urls is set explicitly.");
        }
        Storage storage = storage(settings, name);
        return new NodeConfig(
                name, urls, storage, cluster, access(settings, urls, storage.dataDir()), operation(settings));
    }

    private static Access access(FlagValues settings, Urls urls, Path dataDir) throws ConfigException {
        List<NodeUrl> clientUrls = Stream.of(urls.listenClient(), urls.listenClientHttp(), urls.listenMetrics())
                .flatMap(List::stream)
                .toList();
        var forClients = TlsAssembly.selfSignedForClients(settings, dataDir, clientUrls);
        var forPeers = TlsAssembly.selfSignedForPeers(settings, dataDir, urls.listenPeer());
        return new Access(
                settings.value(Flags.CORS),
                settings.value(Flags.HOST_WHITELIST),
                settings.value(Flags.LOCAL_CLUSTER),
                TlsAssembly.client(settings, clientUrls, forClients),
                TlsAssembly.peer(settings, urls.listenPeer(), forPeers),
                v2Api(settings),
                V3Flags.api(settings),
                ClientFlags.grpc(settings),
                ClientFlags.auth(settings),
                Stream.concat(forClients.stream(), forPeers.stream()).toList());
    }

    private static V2Api v2Api(FlagValues settings) {
        if (!settings.value(Flags.ENABLE_V2)) {
            return V2Api.OFF;
        }
        return settings.isGiven(Flags.ENABLE_V2) ? V2Api.OPEN : V2Api.SERVED;
    }

    private static Operation operation(FlagValues settings) throws ConfigException {
        Path setupFile = settings.value(Flags.SETUP_FILE);
        return new Operation(
                standardInput(settings),
                isEmpty(setupFile) ? Optional.empty() : Optional.of(setupFile),
                settings.value(Flags.FAULT_INJECTION)
                        ? NodeConfig.FaultInjectionMode.ENABLED
                        : NodeConfig.FaultInjectionMode.DISABLED,
                LogAssembly.logging(settings));
    }

    private static StandardInput standardInput(FlagValues settings) {
        Path stayFile = settings.value(Flags.STAY_FILE);
        return settings.value(Flags.EXIT_ON_STDIN_CLOSE)
                ? new StandardInput.ExitOnClose(isEmpty(stayFile) ? Optional.empty() : Optional.of(stayFile))
                : new StandardInput.Ignored();
    }

    private static Urls urls(FlagValues settings) throws ConfigException {
        var urls = new Urls(
                urlsToListenOn(withoutSockets(settings, Flags.LISTEN_PEER_URLS)),
                urlsToListenOn(settings.urls(Flags.LISTEN_CLIENT_URLS)),
                urlsToAdvertise(
                        Flags.INITIAL_ADVERTISE_PEER_URLS, withoutSockets(settings, Flags.INITIAL_ADVERTISE_PEER_URLS)),
                urlsToAdvertise(Flags.ADVERTISE_CLIENT_URLS, settings.urls(Flags.ADVERTISE_CLIENT_URLS)),
                usable(settings, Flags.LISTEN_CLIENT_HTTP_URLS),
                usable(settings, Flags.LISTEN_METRICS_URLS));
        if (urls.listenPeer().stream().map(NodeUrl::scheme).distinct().count() > 1) {
            throw ConfigException.invalid("--listen-peer-urls=%s must be all http or all https."
                    .formatted(FlagTexts.list(urls.listenPeer())));
        }
        return urls;
    }

    /**
     * Returns a warning for each unusable URL in {@code --listen-client-http-urls} and {@code --listen-metrics-urls}.
     * Such a URL does not prevent startup, because earlier releases ignored these settings.
     */
    static List<String> warnings(FlagValues settings) {
        return Stream.of(Flags.LISTEN_CLIENT_HTTP_URLS, Flags.LISTEN_METRICS_URLS)
                .flatMap(flag -> settings.value(flag).stream()
                        .flatMap(url -> problem(settings, url).stream()
                                .map(problem -> "--%s: %s is ignored; %s.".formatted(flag.name(), url, problem))))
                .toList();
    }

    private static List<NodeUrl> usable(FlagValues settings, Flag<List<NodeUrl>> flag) {
        return settings.value(flag).stream()
                .filter(url -> problem(settings, url).isEmpty())
                .toList();
    }

    private static Optional<String> problem(FlagValues settings, NodeUrl url) {
        if (!isBindable(url)) {
            return Optional.of("use localhost or an IP address");
        }
        if (settings.urls(Flags.LISTEN_CLIENT_URLS).contains(url)) {
            return Optional.of("it is already in --listen-client-urls");
        }

        return url.scheme().isSecure() && !TlsAssembly.hasServerCertificate(settings)
                ? Optional.of("TLS needs --cert-file and --key-file")
                : Optional.empty();
    }

    private static boolean isBindable(NodeUrl url) {
        return url.scheme().isSocket() || url.host().equals("localhost") || isIpLiteral(url.host());
    }

    private static List<NodeUrl> urlsToListenOn(List<NodeUrl> urls) throws ConfigException {
        for (NodeUrl url : urls) {
            if (!isBindable(url)) {
                throw ConfigException.invalid("expected IP in URL for binding (" + url + ").");
            }
        }
        return urls;
    }

    private static List<NodeUrl> urlsToAdvertise(Flag<List<NodeUrl>> flag, List<NodeUrl> urls) throws ConfigException {
        for (NodeUrl url : urls) {
            if (url.host().isEmpty()) {
                throw ConfigException.invalid("--%s \"%s\" must be \"host:port\" (unexpected empty host (%s))."
                        .formatted(flag.name(), FlagTexts.list(urls), url));
            }
        }
        return urls;
    }

    private static List<NodeUrl> withoutSockets(FlagValues settings, Flag<List<NodeUrl>> flag) throws ConfigException {
        List<NodeUrl> urls = settings.urls(flag);
        for (NodeUrl url : urls) {
            if (url.scheme().isSocket()) {
                throw ConfigException.invalid("--" + flag.name() + " contains " + url
                        + ", but Unix sockets are not supported between members; use an http or https URL.");
            }
        }
        return urls;
    }

    private static boolean isIpLiteral(String host) {
        if (!host.contains(":") && !DOTTED_QUAD.matcher(host).matches()) {
            return false;
        }
        try {
            InetAddress.ofLiteral(host);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Storage storage(FlagValues settings, String name) throws ConfigException {
        Path dataDir = settings.value(Flags.DATA_DIR);
        Path walDir = settings.value(Flags.WAL_DIR);
        Path initialSnapshot = settings.value(Flags.INITIAL_SNAPSHOT);
        long snapshotCount = settings.value(Flags.SNAPSHOT_COUNT);
        if (snapshotCount == 0) {
            snapshotCount = Long.parseLong(Flags.SNAPSHOT_COUNT.defaultText());
        }
        return new Storage(
                isEmpty(dataDir) ? defaultDataDir(name) : dataDir,
                isEmpty(walDir) ? Optional.empty() : Optional.of(walDir),
                snapshotCount,
                retainedSnapshots(settings.value(Flags.MAX_SNAPSHOTS)),
                isEmpty(initialSnapshot) ? Optional.empty() : Optional.of(initialSnapshot),
                new Revisions(settings.value(Flags.INITIAL_REVISION), settings.value(Flags.INITIAL_V2_INDEX)),
                settings.value(Flags.FORCE_NEW_CLUSTER));
    }

    private static int retainedSnapshots(long maxSnapshots) {
        return maxSnapshots == 0 ? Integer.MAX_VALUE : (int) Math.min(maxSnapshots, Integer.MAX_VALUE);
    }

    private static Path defaultDataDir(String name) throws ConfigException {
        try {
            return Path.of(name + ".etcd");
        } catch (InvalidPathException e) {
            throw ConfigException.invalid(
                    "--data-dir is required: " + FlagTexts.quote(name) + " is not a valid directory name.");
        }
    }

    private static boolean isEmpty(Path path) {
        return path.toString().isEmpty();
    }

    private static Cluster cluster(FlagValues settings, String name, Urls urls) throws ConfigException {
        long heartbeatMillis = settings.value(Flags.HEARTBEAT_INTERVAL);
        long electionMillis = settings.value(Flags.ELECTION_TIMEOUT);
        checkTimes(heartbeatMillis, electionMillis);
        String members = settings.isGiven(Flags.INITIAL_CLUSTER)
                ? settings.value(Flags.INITIAL_CLUSTER)
                : urls.advertisePeer().stream().map(url -> name + "=" + url).collect(Collectors.joining(","));
        return new Cluster(
                new InitialCluster(
                        members,
                        name,
                        urls.advertisePeer(),
                        urls.listenPeer().getFirst().scheme()),
                settings.value(Flags.INITIAL_CLUSTER_TOKEN),
                settings.value(Flags.INITIAL_CLUSTER_STATE),
                settings.value(Flags.STRICT_RECONFIG_CHECK) ? Reconfiguration.STRICT : Reconfiguration.ANY,
                Duration.ofMillis(heartbeatMillis),
                Duration.ofMillis(electionMillis),
                ClusterFlags.maxLearners(settings),
                ClusterFlags.checkpointsLeases(settings),
                ClusterFlags.corruptionChecks(settings),
                movedPeerUrls(settings));
    }

    private static Map<String, NodeUrl> movedPeerUrls(FlagValues settings) throws ConfigException {
        Map<String, NodeUrl> urls = new HashMap<>();
        for (String entry : settings.value(Flags.MOVED_PEER_URLS)) {
            if (entry.isEmpty()) {
                continue;
            }
            String[] parts = entry.split("=", 2);
            if (parts.length < 2) {
                throw ConfigException.invalid(
                        "--moved-peer-urls: " + FlagTexts.quote(entry) + " is not MEMBER=PEER-URL.");
            }
            try {
                urls.put(parts[0], NodeUrl.parse(parts[1]));
            } catch (InvalidValueException e) {
                throw ConfigException.invalid("--moved-peer-urls: " + e.getMessage() + ".");
            }
        }
        return Map.copyOf(urls);
    }

    private static void checkTimes(long heartbeatMillis, long electionMillis) throws ConfigException {
        if (heartbeatMillis == 0) {
            throw ConfigException.invalid("--heartbeat-interval must be >0 (set to 0ms).");
        }
        if (electionMillis == 0) {
            throw ConfigException.invalid("--election-timeout must be >0 (set to 0ms).");
        }
        if (electionMillis / HEARTBEATS_PER_ELECTION < heartbeatMillis) {
            throw ConfigException.invalid(
                    "--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]."
                            .formatted(electionMillis, heartbeatMillis));
        }
        if (electionMillis > MAX_ELECTION_MILLIS) {
            throw ConfigException.invalid("--election-timeout[%dms] is too long, and should be set less than %dms."
                    .formatted(electionMillis, MAX_ELECTION_MILLIS));
        }
    }
}
