package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.RejectedException;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the size, port and host whitelist options of {@code up} with real members. */
@Tag("long")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class UpSizesIT {

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    @AfterEach
    void stop() {
        run("down", "demo");
    }

    @Test
    void repeatedUpKeepsDataUnlessFreshOptionIsGiven() throws Exception {
        String base = Integer.toString(ClusterFixture.freePorts(1).getFirst());
        try (ServerSocket _ = listen(Integer.parseInt(base))) {
            up("-m", "1", "-p", base);
        }
        String own = base + " (clients)";
        assertThat(run("ps", "demo").out()).doesNotContain(own);
        String clusterId = clusterId();
        try (V2Client client = client()) {
            client.set("/kept", "yes");
        }
        assertThat(run("down", "demo").status()).isZero();

        up("-m", "1", "-p", base);
        try (V2Client client = client()) {
            assertThat(client.get("/kept").value().value()).contains(Bytes.of("yes"));
        }
        assertThat(run("ps", "demo").out()).as("its port is free again").contains(own);
        assertThat(clusterId()).isEqualTo(clusterId);
        assertThat(run("down", "demo").status()).isZero();

        up("--fresh", "--yes", "-p", base);
        try (V2Client client = client()) {
            assertThatThrownBy(() -> client.get("/kept")).isInstanceOf(RejectedException.class);
        }
        assertThat(clusterId()).as("another cluster").isNotEqualTo(clusterId);
        assertThat(run("ls").out()).contains("1 of 1");
    }

    @Test
    void hostWhitelistSurvivesRestartAndMembersIgnoreInheritedJvmOptions() throws Exception {
        List<String> others = List.of(
                "env", "JAVA_TOOL_OPTIONS=-Dfor=others", "_JAVA_OPTIONS=-Dfor=others", "JDK_JAVA_OPTIONS=-Dfor=others");
        CommandRun first = CommandProcess.runWithin(
                others,
                home,
                "up",
                "demo",
                "--detach",
                "-m",
                "1",
                "-p",
                Integer.toString(ClusterFixture.freePorts(1).getFirst()),
                "--host-whitelist",
                "kv.test,db.test");
        assertThat(first.status()).as(first.out()).isZero();
        String flag = "\"--host-whitelist\",\"kv.test,db.test\"";
        assertThat(run("ps", "demo", "--json").out()).contains(flag);
        assertThat(run("logs", "-c", "demo").out()).contains("starting").doesNotContain("for=others");
        assertThat(run("down", "demo").status()).isZero();

        up();

        assertThat(run("ps", "demo", "--json").out()).contains(flag);
    }

    @Test
    void startsFiveMembers() throws Exception {
        up("-m", "5", "-p", Integer.toString(ClusterFixture.freePorts(1).getFirst()));

        assertThat(run("status", "demo").status()).isZero();
        assertThat(run("ls").out()).contains("5 of 5");
        try (V2Client client = client()) {
            client.set("/foo", "bar");
        }
    }

    private void up(String... options) throws Exception {
        String[] arguments = new String[options.length + 3];
        arguments[0] = "up";
        arguments[1] = "demo";
        arguments[2] = "--detach";
        System.arraycopy(options, 0, arguments, 3, options.length);
        CommandRun runResult = CommandProcess.run(home, arguments);
        assertThat(runResult.status()).as(runResult.out()).isZero();
    }

    private V2Client client() throws Exception {
        return new V2Client(layout().endpoints());
    }

    private String clusterId() throws Exception {
        URI members = URI.create(layout().endpoints().getFirst() + "/v2/members");
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(members).build(), HttpResponse.BodyHandlers.discarding())
                    .headers()
                    .firstValue("X-Etcd-Cluster-Id")
                    .orElseThrow();
        }
    }

    private ClusterLayout layout() throws Exception {
        return new ClusterHome(home).cluster("demo").readStatus().layout();
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(home, arguments);
    }

    private static ServerSocket listen(int port) throws Exception {
        return new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"));
    }
}
