package io.e3fx.launcher.cli;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands on a local cluster that has auth enabled for only one of the two APIs. */
@Tag("long")
@Timeout(300)
public class AuthIT {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"v2", "v3"})
    void commandsNeedNoPasswordAndReportAnUnprotectedKeyspace(String enabled) throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            assertThat(run("status")).doesNotContain("unprotected");
            MemberLayout first = cluster.layout().members().getFirst();

            String file = home.resolve("backup").toString();
            send(first, "PUT", "/v2/keys/motto?value=plums", "");
            assertThat(CommandRun.of(home, "export", "-").err()).contains("v2 keys are not included");
            assertThat(CommandRun.of(home, "etcdctl", "--endpoints=" + first.endpoint(), "snapshot", "save", file)
                            .err())
                    .contains("e3fx save FILE");
            enableAuth(first, enabled);

            // v3's auth also protects the v2 keys, but not the other way round.
            boolean isV3Open = enabled.equals("v2");
            String warning = "the v3 keyspace is unprotected";
            assertThat(run("status").contains("keyspace is unprotected")).isEqualTo(isV3Open);
            assertThat(run("status", "--json")).contains("\"unprotectedKeyspace\":" + (isV3Open ? "\"v3\"" : "null"));
            assertThat(run("status", "--json")).containsPattern("\"raftTerm\":\\d+,\"etcdIndex\":\\d+");
            assertThat(run("ps", "--json")).doesNotContain("\"raftTerm\":null", "\"raftIndex\":null");
            run("save", home.resolve("saved").toString());

            run("remove", "etcd3", "--yes");
            run("add");
            assertThat(Files.readAllLines(first.logFile()))
                    .filteredOn(line -> line.contains("keyspace is unprotected"))
                    .hasSize(isV3Open ? 1 : 0)
                    .allMatch(line -> line.contains(warning));
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 3, --user", "3, 2, --username"})
    void authEnableWarnsWhileKeysStayOpen(String first, String second, String userOption) throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            String endpoints =
                    "--endpoints=" + cluster.layout().members().getFirst().endpoint();

            String warnings = enableWithCtl(first, endpoints);
            if (first.equals("3")) {
                assertThat(warnings).as("v3's auth also protects the v2 keys").isEmpty();
            } else {
                assertThat(warnings)
                        .contains(
                                "the v3 keys stay open",
                                "ETCDCTL_API=3 and --user root",
                                "auth enable",
                                "role revoke guest");
            }
            assertThat(enableWithCtl(second, endpoints + " " + userOption + " root:p")
                            .lines())
                    .hasSize(second.equals("2") ? 1 : 0)
                    .allMatch(line -> line.startsWith("Warning: the guest role lets "));

            assertThat(CommandRun.of(home, "export", "-", endpoints).err()).contains("log in with --user");
            assertThat(CommandRun.of(home, "du", endpoints).err()).contains("log in with --user");

            run("kill", "etcd1");
            run("start", "etcd1");
            cluster.awaitReady(TIMEOUT);
            assertThat(Files.readAllLines(cluster.layout().members().getFirst().logFile()))
                    .as("the replay of the Raft log repeats no warning")
                    .filteredOn(line -> line.contains("keyspace is unprotected"))
                    .hasSize(first.equals("2") ? 1 : 0);
        }
    }

    /** Adds root and enables auth. Returns the warnings. */
    private static String enableWithCtl(String api, String options) {
        String timeouts = api.equals("2")
                ? " --no-sync --timeout=30s --total-timeout=30s "
                : " --dial-timeout=30s --command-timeout=30s ";
        StringBuilder warnings = new StringBuilder();
        for (String command : List.of("user add root:p", "auth enable")) {
            CommandRun run =
                    CommandRun.of(Map.of("ETCDCTL_API", api), ("ctl " + options + timeouts + command).split(" "));
            assertThat(run.status()).as(run.err()).isZero();
            warnings.append(run.err());
        }
        return warnings.toString();
    }

    public static void enableAuth(MemberLayout member, String api) throws Exception {
        if (api.equals("v2")) {
            send(member, "PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"p\"}");
            send(member, "PUT", "/v2/auth/enable", "");
        } else {
            send(member, "POST", "/v3/auth/user/add", "{\"name\":\"root\",\"password\":\"p\"}");
            send(member, "POST", "/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
            send(member, "POST", "/v3/auth/enable", "{}");
        }
    }

    static void send(MemberLayout member, String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.endpoint() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        }
    }

    private String run(String... arguments) {
        CommandRun run = CommandRun.of(home, arguments);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }
}
