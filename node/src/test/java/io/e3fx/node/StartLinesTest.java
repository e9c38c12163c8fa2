package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.tls.TestTls;
import io.e3fx.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a member with the settings that other programs use to start etcd. Only addresses and paths are changed. */
@Timeout(120)
@Tag("extended")
class StartLinesTest {
    private final String client = "127.0.0.1:" + FreePorts.next();
    private final String peer = "127.0.0.1:" + FreePorts.next();
    private final String metrics = "127.0.0.1:" + FreePorts.next();
    private final String http = "127.0.0.1:" + FreePorts.next();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--feature-gates=InitialCorruptCheck=true --watch-progress-notify-interval=5s",
                "--experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s"
            })
    void startsWithKubeadmSettings(String flagsOfVersion) throws Exception {
        String line = """
                --advertise-client-urls=https://CLIENT --cert-file=CERT --client-cert-auth=true --data-dir=DATA
                --initial-advertise-peer-urls=https://PEER --initial-cluster=control-plane=https://PEER --key-file=KEY
                --listen-client-urls=https://CLIENT --listen-metrics-urls=http://METRICS --listen-peer-urls=https://PEER
                --name=control-plane --peer-cert-file=CERT --peer-client-cert-auth=true --peer-key-file=KEY
                --peer-trusted-ca-file=CA --snapshot-count=10000 --trusted-ca-file=CA
                """ + flagsOfVersion;

        try (StartedNode node = new StartedNode(words(line), Map.of()).awaitReady()) {
            assertServes(node, "https://" + client);
            for (String probe : List.of("/livez", "/readyz", "/health?exclude=NOSPACE&serializable=true")) {
                assertThat(node.get("http://" + metrics + probe).statusCode())
                        .as(probe)
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void startsWithK3sSettings() throws Exception {
        Path file = Files.writeString(folder.resolve("config"), filled("""
                advertise-client-urls: https://CLIENT
                client-transport-security:
                  cert-file: CERT
                  client-cert-auth: true
                  key-file: KEY
                  trusted-ca-file: CA
                data-dir: DATA
                election-timeout: 5000
                experimental-initial-corrupt-check: true
                experimental-watch-progress-notify-interval: 5000000000
                heartbeat-interval: 500
                initial-advertise-peer-urls: https://PEER
                initial-cluster: server-1a2b3c4d=https://PEER
                initial-cluster-state: new
                listen-client-http-urls: https://HTTP
                listen-client-urls: https://CLIENT
                listen-metrics-urls: http://METRICS
                listen-peer-urls: https://PEER
                log-outputs:
                - stderr
                logger: zap
                name: server-1a2b3c4d
                peer-transport-security:
                  cert-file: CERT
                  client-cert-auth: true
                  key-file: KEY
                  trusted-ca-file: CA
                snapshot-count: 10000
                socket-options:
                  reuse-address: true
                  reuse-port: true
                """));

        try (StartedNode node = new StartedNode(List.of("--config-file=" + file), Map.of()).awaitReady()) {
            assertServes(node, "https://" + client);
            assertServes(node, "https://" + http);
            assertThat(node.get("http://" + metrics + "/metrics").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void startsWithMilvusSettings() throws Exception {
        String line = "-advertise-client-urls=http://etcd:2379 -listen-client-urls http://CLIENT --data-dir DATA";
        Map<String, String> variables = Map.of(
                "ETCD_AUTO_COMPACTION_MODE", "revision",
                "ETCD_AUTO_COMPACTION_RETENTION", "1000",
                "ETCD_QUOTA_BACKEND_BYTES", "4294967296",
                "ETCD_SNAPSHOT_COUNT", "50000",
                // Milvus uses the default peer URL, but the test needs a free port.
                "ETCD_LISTEN_PEER_URLS", "http://" + peer);

        try (StartedNode node = new StartedNode(words(line), variables).awaitReady()) {
            assertServes(node, "http://" + client);
        }
    }

    private static void assertServes(StartedNode node, String url) throws Exception {
        node.post(url + "/v3/kv/put", "{\"key\":\"aw==\",\"value\":\"dg==\"}");
        assertThat(node.post(url + "/v3/kv/range", "{\"key\":\"aw==\"}").body()).contains("\"value\":\"dg==\"");
    }

    private List<String> words(String line) {
        return Stream.of(line.split("\\s+", -1)).map(this::filled).toList();
    }

    private String filled(String text) {
        Map<String, Object> values = Map.of(
                "CLIENT",
                client,
                "PEER",
                peer,
                "METRICS",
                metrics,
                "HTTP",
                http,
                "DATA",
                folder.resolve("data"),
                "CERT",
                TestTls.file("rsa.pem"),
                "KEY",
                TestTls.file("rsa.key"),
                "CA",
                TestTls.file("ca.pem"));
        return Pattern.compile(String.join("|", values.keySet()))
                .matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(String.valueOf(values.get(word.group()))));
    }
}
