package io.e3fx.node.config;

import static io.e3fx.node.config.Flag.Group.ACCESS;
import static io.e3fx.node.config.Flag.Group.CLUSTER;
import static io.e3fx.node.config.Flag.Group.MEMBER;
import static io.e3fx.node.config.Flag.Group.PROCESS;

import io.e3fx.node.config.Flag.Treatment.OtherVersion;
import io.e3fx.node.config.NodeConfig.LogLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of all flags. Supported flags are defined here and in {@link ClusterFlags}, {@link V3Flags},
 * {@link ClientFlags} and {@link TlsFlags}; unsupported flags are in {@link OtherFlags} and {@link OtherVersions}.
 */
final class Flags {

    private static final FlagTable TABLE = new FlagTable();
    static final Flag<String> NAME = TABLE.define("name", FlagTypes.TEXT, "default", MEMBER, "Name of this member.");
    static final Flag<Path> DATA_DIR =
            TABLE.define("data-dir", FlagTypes.PATH, "", MEMBER, "Path to the data directory; NAME.etcd if empty.");
    static final Flag<Path> WAL_DIR = TABLE.define(
            "wal-dir",
            FlagTypes.PATH,
            "",
            MEMBER,
            "Path to the Raft log directory; inside the data directory if empty.");
    static final Flag<Long> SNAPSHOT_COUNT = TABLE.define(
            "snapshot-count", FlagTypes.COUNT, "100000", MEMBER, "The maximum number of changes between snapshots.");
    static final Flag<Long> MAX_SNAPSHOTS = TABLE.define(
            "max-snapshots", FlagTypes.COUNT, "5", MEMBER, "The number of snapshots to retain; 0 keeps all.");
    static final Flag<Long> HEARTBEAT_INTERVAL =
            TABLE.define("heartbeat-interval", FlagTypes.COUNT, "100", MEMBER, "Heartbeat interval in milliseconds.");
    static final Flag<Long> ELECTION_TIMEOUT = TABLE.define(
            "election-timeout",
            FlagTypes.COUNT,
            "1000",
            MEMBER,
            "Election timeout in milliseconds; at least 5 heartbeat intervals, at most 50000.");
    static final Flag<List<NodeUrl>> LISTEN_PEER_URLS = TABLE.define(
            "listen-peer-urls", FlagTypes.URLS, "http://localhost:2380", MEMBER, "URLs to listen on for peer traffic.");
    static final Flag<List<NodeUrl>> LISTEN_CLIENT_URLS = TABLE.define(
            "listen-client-urls",
            FlagTypes.URLS,
            "http://localhost:2379",
            MEMBER,
            "URLs to listen on for client traffic: http, https, or a Unix socket as unix://PATH" + " or unixs://PATH.");
    static final Flag<List<NodeUrl>> LISTEN_CLIENT_HTTP_URLS = TABLE.define(
            "listen-client-http-urls",
            FlagTypes.lenient(FlagTypes.URLS),
            "",
            MEMBER,
            "Additional URLs that serve clients over HTTP/1.1 only: everything but gRPC.");
    static final Flag<List<NodeUrl>> LISTEN_METRICS_URLS = TABLE.define(
            "listen-metrics-urls",
            FlagTypes.URLS,
            "",
            MEMBER,
            "Additional URLs that serve only /metrics, /health, /livez and /readyz; https uses"
                    + " the client TLS settings.");

    static final Flag<List<NodeUrl>> INITIAL_ADVERTISE_PEER_URLS = TABLE.define(
            "initial-advertise-peer-urls",
            FlagTypes.URLS,
            "http://localhost:2380",
            CLUSTER,
            "Peer URLs to advertise to the rest of the cluster.");
    static final Flag<List<NodeUrl>> ADVERTISE_CLIENT_URLS = TABLE.define(
            "advertise-client-urls",
            FlagTypes.URLS,
            "http://localhost:2379",
            CLUSTER,
            "Client URLs to advertise; required with --listen-client-urls.");
    static final Flag<String> INITIAL_CLUSTER = TABLE.define(
            "initial-cluster",
            FlagTypes.TEXT,
            "",
            CLUSTER,
            "Initial members for bootstrapping, as NAME=PEER-URL,...; only this member if omitted.");
    static final Flag<String> INITIAL_CLUSTER_TOKEN = TABLE.define(
            "initial-cluster-token",
            FlagTypes.TEXT,
            "etcd-cluster",
            CLUSTER,
            "Distinguishes clusters that have the same URLs; the cluster ID and member IDs are" + " derived from it.");
    static final Flag<ClusterState> INITIAL_CLUSTER_STATE = TABLE.define(
            "initial-cluster-state",
            FlagTypes.STATE,
            "new",
            CLUSTER,
            "'new' to bootstrap a cluster, 'existing' to join a running one.");
    static final Flag<Path> INITIAL_SNAPSHOT = TABLE.define(
            "initial-snapshot",
            FlagTypes.PATH,
            "",
            CLUSTER,
            "Bootstrap from this file, written by 'etcdctl snapshot save' or 'e3fx save'; use it on all initial members.");
    static final Flag<Long> INITIAL_REVISION = TABLE.define(
            "initial-revision",
            FlagTypes.COUNT,
            "0",
            CLUSTER,
            "Bootstrap at this v3 revision or above, with the history compacted; use it on all initial members.");
    static final Flag<Long> INITIAL_V2_INDEX = TABLE.define(
            "initial-v2-index",
            FlagTypes.COUNT,
            "0",
            CLUSTER,
            "Bootstrap at this v2 index or above, with the history cleared; use it on all initial members.");
    static final Flag<List<String>> MOVED_PEER_URLS = TABLE.define(
            "moved-peer-urls",
            FlagTypes.NAMES,
            "",
            CLUSTER,
            "Replace the registered peer URLs, as MEMBER=PEER-URL,...; MEMBER is an ID or an initial member's name.");
    static final Flag<Boolean> FORCE_NEW_CLUSTER = TABLE.define(
            "force-new-cluster",
            FlagTypes.SWITCH,
            "false",
            CLUSTER,
            "Recover from a lost quorum: keep the data of this member and remove all other members.");
    static final Flag<Boolean> STRICT_RECONFIG_CHECK = TABLE.define(
            "strict-reconfig-check",
            FlagTypes.SWITCH,
            "true",
            CLUSTER,
            "Reject membership changes that would cause quorum loss.");

    static final Flag<Boolean> ENABLE_V2 = TABLE.define(
            "enable-v2",
            FlagTypes.SWITCH,
            "true",
            ACCESS,
            "Serve the v2 API. If set explicitly, v3 auth leaves the v2 keys open, as in etcd.");
    static final Flag<List<String>> CORS = TABLE.define(
            "cors",
            FlagTypes.ORIGINS,
            "*",
            ACCESS,
            "Comma-separated origins that are allowed to send cross-origin (CORS) requests.");
    static final Flag<List<String>> HOST_WHITELIST = TABLE.define(
            "host-whitelist",
            FlagTypes.WORDS,
            "*",
            ACCESS,
            "Comma-separated host names that are accepted in requests.");

    static final Flag<LogLevel> LOG_LEVEL = TABLE.define(
            "log-level",
            FlagTypes.LOG_LEVEL,
            "info",
            PROCESS,
            "debug, info, warn or error; panic and fatal are treated as error.");
    static final Flag<Boolean> DEBUG =
            TABLE.define("debug", FlagTypes.SWITCH, "false", PROCESS, "The same as --log-level=debug.");
    static final Flag<List<String>> LOG_OUTPUTS = TABLE.define(
            "log-outputs",
            FlagTypes.NAMES,
            "default",
            PROCESS,
            "Log destinations: stderr (also selected by default and systemd/journal), stdout, or"
                    + " files to append to.");
    static final Flag<List<String>> LOG_OUTPUT = TABLE.define(
            "log-output", FlagTypes.NAMES, "default", PROCESS, "Former name of --log-outputs, which takes precedence.");
    static final Flag<Path> CONFIG_FILE = TABLE.define(
            "config-file",
            FlagTypes.PATH,
            "",
            PROCESS,
            "YAML configuration file; if set, other flags and environment variables are ignored.");
    static final Flag<Boolean> EXIT_ON_STDIN_CLOSE = TABLE.define(
            "exit-on-stdin-close",
            FlagTypes.SWITCH,
            "false",
            PROCESS,
            "Exit when standard input closes; for a member started by another program.");
    static final Flag<Path> STAY_FILE = TABLE.define(
            "stay-file",
            FlagTypes.PATH,
            "",
            PROCESS,
            "Keep running after standard input closes while this file exists or the 'lock' file"
                    + " next to it is locked.");
    static final Flag<Path> SETUP_FILE = TABLE.define(
            "setup-file",
            FlagTypes.PATH,
            "",
            PROCESS,
            "Report 'not ready' until this file is deleted, except to requests with the token that it contains.");
    static final Flag<Boolean> FAULT_INJECTION = TABLE.define(
            "fault-injection",
            FlagTypes.SWITCH,
            "false",
            PROCESS,
            "Allow injecting faults and clock skew, for testing.");
    static final Flag<Boolean> LOCAL_CLUSTER = TABLE.define(
            "local-cluster",
            FlagTypes.SWITCH,
            "false",
            PROCESS,
            "Serve the admin API only at 127.0.0.1, check host names everywhere, and list URLs with the request's host.");
    static final Flag<Boolean> VERSION =
            TABLE.define("version", FlagTypes.SWITCH, "false", PROCESS, "Print the versions and exit.");
    static final Flag<Boolean> HELP =
            TABLE.define("help", FlagTypes.SWITCH, "false", PROCESS, "Print this help and exit.");

    /** All known flags; the supported ones come first, in help order. */
    static final List<Flag<?>> ALL = Stream.of(
                    TABLE.flags(),
                    ClusterFlags.TABLE.flags(),
                    V3Flags.TABLE.flags(),
                    ClientFlags.TABLE.flags(),
                    TlsFlags.TABLE.flags(),
                    OtherFlags.ALL,
                    OtherVersions.FLAGS)
            .flatMap(List::stream)
            .toList();

    /** The names to suggest for a mistyped flag. */
    static final List<String> NAMES = ALL.stream()
            .filter(flag -> !(flag.treatment() instanceof OtherVersion))
            .<String>map(Flag::name)
            .toList();

    /** The flags that can also be set in the environment or a configuration file. */
    static final List<String> SETTINGS = NAMES.stream()
            .filter(name -> !name.equals(HELP.name()) && !name.equals(VERSION.name()))
            .toList();

    private static final Map<String, Flag<?>> BY_NAME =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Flag::name, Function.identity()));

    private Flags() {}

    static Optional<Flag<?>> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }
}
