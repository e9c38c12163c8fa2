package io.e3fx.node.config;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.files.Revisions;
import io.e3fx.node.config.NodeConfig.Access;
import io.e3fx.node.config.NodeConfig.Cluster;
import io.e3fx.node.config.NodeConfig.Gateway;
import io.e3fx.node.config.NodeConfig.LogLevel;
import io.e3fx.node.config.NodeConfig.LogOutput;
import io.e3fx.node.config.NodeConfig.LogOutput.Standard;
import io.e3fx.node.config.NodeConfig.Logging;
import io.e3fx.node.config.NodeConfig.Operation;
import io.e3fx.node.config.NodeConfig.Reconfiguration;
import io.e3fx.node.config.NodeConfig.StandardInput;
import io.e3fx.node.config.NodeConfig.Storage;
import io.e3fx.node.config.NodeConfig.Urls;
import io.e3fx.node.config.NodeConfig.V2Api;
import io.e3fx.node.config.NodeConfig.V3Api;
import io.e3fx.node.config.NodeUrl.Scheme;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvocationTest {
    private static final List<NodeUrl> DEFAULT_PEER = List.of(http("localhost", 2380));
    private static final List<NodeUrl> DEFAULT_CLIENT = List.of(http("localhost", 2379));

    @Test
    void defaultsMatchEtcd() throws Exception {
        var expected = new NodeConfig(
                "default",
                new Urls(DEFAULT_PEER, DEFAULT_CLIENT, DEFAULT_PEER, DEFAULT_CLIENT, List.of(), List.of()),
                new Storage(
                        Path.of("default.etcd"), Optional.empty(), 100_000, 5, Optional.empty(), Revisions.NONE, false),
                new Cluster(
                        new InitialCluster("default=http://localhost:2380", "default", DEFAULT_PEER, Scheme.HTTP),
                        "etcd-cluster",
                        ClusterState.NEW,
                        Reconfiguration.STRICT,
                        Duration.ofMillis(100),
                        Duration.ofSeconds(1),
                        1,
                        false,
                        new NodeConfig.CorruptionChecks(false, Duration.ZERO, Duration.ZERO),
                        Map.of()),
                new Access(
                        List.of("*"),
                        List.of("*"),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        V2Api.SERVED,
                        new V3Api(
                                Gateway.SERVED, 128, 1_572_864, 0, new Retention.Everything(), Duration.ofMinutes(10)),
                        new NodeConfig.Grpc(
                                Integer.MAX_VALUE, Duration.ofHours(2), Duration.ofSeconds(20), Duration.ZERO),
                        new NodeConfig.Auth(Duration.ofMinutes(5), 10, Optional.empty()),
                        List.of()),
                new Operation(
                        new StandardInput.Ignored(),
                        Optional.empty(),
                        NodeConfig.FaultInjectionMode.DISABLED,
                        new Logging(LogLevel.INFO, List.of(Standard.ERROR))));

        assertThat(Invocation.of(List.of(), Map.of())).isEqualTo(new Invocation.Run(expected, List.of()));
    }

    @Test
    void unusableMetricsUrlsAreIgnoredWithAWarning() throws Exception {
        String urls = "http://127.0.0.1:2381,https://127.0.0.1:2382,http://etcd1:2383,unixs://localhost:2384";
        var run = (Invocation.Run) Invocation.of(List.of("--listen-metrics-urls=" + urls), Map.of());

        assertThat(run.config().urls().listenMetrics()).containsExactly(http("127.0.0.1", 2381));
        assertThat(run.warnings()).hasSize(3).allMatch(warning -> warning.contains("is ignored"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--tls-max-version=TLS1.4",
                "--watch-progress-notify-interval=5",
                "--auth-token=jwt",
                "--auth-token=other",
                "--bcrypt-cost=3",
                "--self-signed-cert-validity=x"
            })
    void invalidValueThatEarlierReleasesAcceptedIsIgnoredWithWarning(String word) throws Exception {
        assertThat(config(word)).isEqualTo(config());
        assertThat(run(word).warnings()).singleElement().asString().contains(" is ignored: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_CA_FILE=/ca.pem",
                "ETCD_PEER_CA_FILE=/ca.pem",
                "ETCD_TLS_MIN_VERSION=TLS1.1",
                "ETCD_TLS_MAX_VERSION=1.3",
                "ETCD_LISTEN_CLIENT_HTTP_URLS=2382",
                "ETCD_LISTEN_CLIENT_HTTP_URLS=http://etcd:2382",
                "ETCD_LISTEN_CLIENT_HTTP_URLS=http://localhost:2379",
                "ETCD_DISCOVERY_TOKEN=token",
                "ETCD_DISCOVERY_ENDPOINTS=http://discovery:2379"
            })
    void toleratesEnvironmentVariablesThatFirstReleaseIgnored(String assignment) throws Exception {
        String[] variable = assignment.split("=", 2);
        var words = List.of("--initial-cluster=default=http://localhost:2380");

        var run = (Invocation.Run) Invocation.of(words, Map.of(variable[0], variable[1]));

        assertThat(run.config()).isEqualTo(config());
    }

    @Test
    void legacyCaFileSettingsAreAliasesOfTrustedCaFile() throws Exception {
        List<String> secure = List.of(
                "--listen-client-urls=https://localhost:1",
                "--advertise-client-urls=https://localhost:1",
                "--listen-peer-urls=https://localhost:2",
                "--cert-file=c",
                "--key-file=k",
                "--peer-cert-file=c",
                "--peer-key-file=k");

        assertThat(Invocation.of(secure, Map.of("ETCD_CA_FILE", "a", "ETCD_PEER_CA_FILE", "b")))
                .isEqualTo(
                        Invocation.of(secure, Map.of("ETCD_TRUSTED_CA_FILE", "a", "ETCD_PEER_TRUSTED_CA_FILE", "b")));
    }

    @Test
    void unsafeNoFsyncStartsWithAWarning() throws Exception {
        var run = (Invocation.Run) Invocation.of(List.of("--unsafe-no-fsync"), Map.of());

        assertThat(run.warnings())
                .containsExactly("--unsafe-no-fsync has no effect: this member always fsyncs its log.");
    }

    @Test
    void mapsFlagsToConfig() throws Exception {
        var expected = new NodeConfig(
                "etcd2",
                new Urls(
                        List.of(http("0.0.0.0", 2380)),
                        List.of(http("127.0.0.1", 2379), http("::1", 2379)),
                        List.of(http("etcd2", 2380)),
                        List.of(http("etcd2", 2379)),
                        List.of(),
                        List.of()),
                new Storage(
                        Path.of("/data/2"),
                        Optional.of(Path.of("/wal/2")),
                        5000,
                        7,
                        Optional.of(Path.of("/saved")),
                        new Revisions(2000, 3000),
                        false),
                new Cluster(
                        new InitialCluster(
                                "etcd1=http://etcd1:2380,etcd2=http://etcd2:2380",
                                "etcd2",
                                List.of(http("etcd2", 2380)),
                                Scheme.HTTP),
                        "other-token",
                        ClusterState.EXISTING,
                        Reconfiguration.ANY,
                        Duration.ofMillis(50),
                        Duration.ofMillis(500),
                        1,
                        false,
                        new NodeConfig.CorruptionChecks(false, Duration.ZERO, Duration.ZERO),
                        Map.of()),
                new Access(
                        List.of("https://a.example", "http://b.example:8080"),
                        List.of("x", "y"),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        V2Api.OFF,
                        new V3Api(Gateway.OFF, 256, 1000, 2000, new Retention.Revisions(50), Duration.ofMinutes(10)),
                        new NodeConfig.Grpc(7, Duration.ofSeconds(1), Duration.ZERO, Duration.ZERO),
                        new NodeConfig.Auth(
                                Duration.ofSeconds(60),
                                4,
                                Optional.of(new NodeConfig.Jwt(
                                        "ES256",
                                        Optional.of(Path.of("a")),
                                        Optional.of(Path.of("b")),
                                        Duration.ofHours(1)))),
                        List.of()),
                new Operation(
                        new StandardInput.ExitOnClose(Optional.of(Path.of("/run/stay"))),
                        Optional.of(Path.of("/run/setup")),
                        NodeConfig.FaultInjectionMode.ENABLED,
                        new Logging(LogLevel.WARN, List.of(Standard.OUTPUT, new LogOutput.File(Path.of("/log/2"))))));

        assertThat(config(
                        "--name=etcd2",
                        "--data-dir=/data/2",
                        "--wal-dir=/wal/2",
                        "--snapshot-count=5000",
                        "--max-snapshots=7",
                        "--enable-grpc-gateway=false",
                        "--max-txn-ops=256",
                        "--max-concurrent-streams=7",
                        "--grpc-keepalive-interval=1ms",
                        "--grpc-keepalive-timeout=0",
                        "--auth-token-ttl=60",
                        "--bcrypt-cost=4",
                        "--auth-token=jwt,pub-key=a,priv-key=b,sign-method=ES256,ttl=1h",
                        "--max-request-bytes=1000",
                        "--quota-backend-bytes=2000",
                        "--auto-compaction-mode=revision",
                        "--auto-compaction-retention=50",
                        "--log-level=warn",
                        "--log-outputs=stdout,/log/2,stdout",
                        "--heartbeat-interval=50",
                        "--election-timeout=500",
                        "--listen-peer-urls=http://0.0.0.0:2380",
                        "--listen-client-urls=http://[::1]:2379,http://127.0.0.1:2379",
                        "--initial-advertise-peer-urls=http://etcd2:2380",
                        "--advertise-client-urls=http://etcd2:2379",
                        "--initial-cluster=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380",
                        "--initial-cluster-token=other-token",
                        "--initial-cluster-state=existing",
                        "--strict-reconfig-check=false",
                        "--enable-v2=false",
                        "--cors=https://A.example,http://b.example:8080",
                        "--host-whitelist=x, y",
                        "--initial-snapshot=/saved",
                        "--initial-revision=2000",
                        "--initial-v2-index=3000",
                        "--exit-on-stdin-close",
                        "--stay-file=/run/stay",
                        "--setup-file=/run/setup",
                        "--fault-injection"))
                .isEqualTo(expected);
    }

    @Test
    void acceptsOneOrTwoDashesAndEqualsOrSpace() throws Exception {
        for (var words :
                List.of(List.of("-name", "x"), List.of("--name", "x"), List.of("-name=x"), List.of("--name=x"))) {
            assertThat(config(words.toArray(String[]::new)).name()).isEqualTo("x");
        }
    }

    @Test
    void lastOccurrenceOfRepeatedFlagWins() throws Exception {
        assertThat(config("--name", "x", "--name", "y").name()).isEqualTo("y");
    }

    @Test
    void valueMayLookLikeAFlagOrHoldAnEqualsSign() throws Exception {
        assertThat(config("--initial-cluster-token", "--name").cluster().token())
                .isEqualTo("--name");
        assertThat(config("--initial-cluster-token=a=b").cluster().token()).isEqualTo("a=b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "t", "T", "true", "TRUE", "True"})
    void booleanFlagIsEnabledWithoutValueOrWithTrue(String word) throws Exception {
        assertThat(config("--exit-on-stdin-close=" + word).operation().standardInput())
                .isEqualTo(new StandardInput.ExitOnClose(Optional.empty()));
        assertThat(config("--exit-on-stdin-close").operation().standardInput())
                .isEqualTo(new StandardInput.ExitOnClose(Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "f", "F", "false", "FALSE", "False"})
    void booleanFlagIsDisabledWithFalse(String word) throws Exception {
        assertThat(config("--enable-v2=" + word).access().v2Api()).isEqualTo(V2Api.OFF);
    }

    @Test
    void onlyExplicitEnableV2LeavesV2OpenUnderV3Auth() throws Exception {
        assertThat(config("--name=a").access().v2Api()).isEqualTo(V2Api.SERVED);
        assertThat(config("--enable-v2").access().v2Api()).isEqualTo(V2Api.OPEN);
    }

    @Test
    void ignoresTrailingDoubleDash() throws Exception {
        assertThat(config("--name", "x", "--").name()).isEqualTo("x");
    }

    @Test
    void derivesDataDirectoryAndInitialClusterFromName() throws Exception {
        var config = config("--name", "x", "--initial-advertise-peer-urls", "http://h:2,http://h:1");

        assertThat(config.storage().dataDir()).isEqualTo(Path.of("x.etcd"));
        assertThat(config.cluster().initial().text()).isEqualTo("x=http://h:1,x=http://h:2");
        assertThat(config.cluster().initial().peerUrlsByName())
                .containsExactly(entry("x", List.of(http("h", 1), http("h", 2))));
    }

    @Test
    void flagWithEmptyValueUsesDefault() throws Exception {
        assertThat(config(
                        "--data-dir=",
                        "--wal-dir=",
                        "--listen-peer-urls=",
                        "--initial-advertise-peer-urls=",
                        "--advertise-client-urls=",
                        "--cors=",
                        "--host-whitelist=",
                        "--snapshot-count=0"))
                .isEqualTo(config());
    }

    @Test
    void deduplicatesUrls() throws Exception {
        assertThat(config("--listen-peer-urls", "http://localhost:1,http://localhost:1")
                        .urls()
                        .listenPeer())
                .containsExactly(http("localhost", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0", "[::]", "[fe80::1]", "localhost"})
    void acceptsLocalhostAndIpLiteralsInListenUrls(String host) throws Exception {
        assertThat(config("--listen-peer-urls", "http://" + host + ":0").urls().listenPeer())
                .extracting(NodeUrl::text)
                .containsExactly("http://" + host + ":0");
    }

    @Test
    void acceptsMinimumAndMaximumRaftTimeouts() throws Exception {
        var shortest = config("--heartbeat-interval=1", "--election-timeout=5").cluster();
        var longest =
                config("--heartbeat-interval=10000", "--election-timeout=50000").cluster();

        assertThat(shortest.electionTimeout()).isEqualTo(Duration.ofMillis(5));
        assertThat(longest.heartbeatInterval()).isEqualTo(Duration.ofSeconds(10));
        assertThat(longest.electionTimeout()).isEqualTo(Duration.ofSeconds(50));
    }

    @Test
    void validatesInitialClusterLazily() throws Exception {
        assertThat(config("--initial-cluster", "nonsense").cluster().initial().text())
                .isEqualTo("nonsense");
    }

    @Test
    void flagWithoutEffectIsAcceptedWithOneWarning() throws Exception {
        assertThat(run("--max-wals", "7", "--enable-pprof", "--max-wals=8", "--logger=zap")
                        .warnings())
                .containsExactly(
                        "--max-wals has no effect: this member manages its log files automatically.",
                        "--enable-pprof has no effect: this member has no Go profiles; use the JDK's tools.",
                        "--logger has no effect: the only log format is plain text.");
    }

    @Test
    void acceptsUnsupportedFlagWithDefaultValue() throws Exception {
        assertThat(run(
                                "--auto-tls=false",
                                "--client-cert-auth=F",
                                "--cert-file=",
                                "--proxy",
                                "off",
                                "--discovery=",
                                "--force-new-cluster=false")
                        .warnings())
                .isEmpty();
    }

    @Test
    void debugFlagOverridesLogLevelAndLogOutputsOverridesLogOutput() throws Exception {
        assertThat(config("--debug", "--log-level=error").operation().logging().level())
                .isEqualTo(LogLevel.DEBUG);
        assertThat(config("--log-output=stdout").operation().logging().outputs())
                .containsExactly(Standard.OUTPUT);
        assertThat(config("--log-output=stdout", "--log-outputs=stderr")
                        .operation()
                        .logging()
                        .outputs())
                .containsExactly(Standard.ERROR);
        assertThat(config("--log-output=stderr", "--log-outputs=stdout")
                        .operation()
                        .logging()
                        .outputs())
                .containsExactly(Standard.OUTPUT);
    }

    @Test
    void zeroMaxSnapshotsRetainsAll() throws Exception {
        assertThat(config("--max-snapshots=0").storage().retainedSnapshots()).isEqualTo(Integer.MAX_VALUE);
        assertThat(config("--max-snapshots=99999999999").storage().retainedSnapshots())
                .isEqualTo(Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--h", "-help", "--help", "--help=true", "-h=5"})
    void recognizesAllHelpSpellings(String word) throws Exception {
        assertThat(Invocation.of(List.of("--name", "x", word, "--nosuchflag"), Map.of()))
                .isEqualTo(new Invocation.Help());
    }

    @Test
    void versionFlagWorksDespiteConflictingFlags() throws Exception {
        assertThat(Invocation.of(List.of("--version", "--heartbeat-interval", "0"), Map.of()))
                .isEqualTo(new Invocation.Version());
        assertThat(Invocation.of(List.of("--version=false"), Map.of())).isInstanceOf(Invocation.Run.class);
    }

    private static NodeUrl http(String host, int port) {
        return new NodeUrl(Scheme.HTTP, host, port);
    }

    private static Invocation.Run run(String... words) throws ConfigException {
        return (Invocation.Run) Invocation.of(List.of(words), Map.of());
    }

    private static NodeConfig config(String... words) throws ConfigException {
        return run(words).config();
    }
}
