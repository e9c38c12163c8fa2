package io.e3fx.launcher.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cli.command.EndpointsOrigin;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StoppedCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands with the variables of {@code env}, after another server has taken the cluster's port. */
class OldShellTest {
    private final AtomicInteger requests = new AtomicInteger();
    private final KnownCluster cluster;
    private final Endpoint address;
    private final Map<String, String> shell;
    private final HttpServer other;

    OldShellTest(@TempDir Path home) throws Exception {
        cluster = new KnownCluster(ClusterFixture.prepare(home.resolve("clusters/demo"), 1));
        address = cluster.endpoints().getFirst();
        shell = EnvCommand.variables(
                "demo", 2, cluster.addresses(cluster.readStatus()), Optional.empty(), Optional.empty());
        shell.put("E3FX_HOME", home.toString());
        other = HttpServer.create(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), address.port()), 0, "/", exchange -> {
                    requests.incrementAndGet();
                    exchange.sendResponseHeaders(404, -1);
                    exchange.close();
                });
        other.start();
    }

    @AfterEach
    void stopServer() {
        other.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "3, etcdctl del --prefix /, 1",
        "3, etcdctl endpoint health, 1",
        "2, ctl rm -r /a, 2",
        "2, ctl --no-sync rm /a, 4",
        "2, ctl cluster-health, 4",
        "2, ctl --no-sync member list, 1",
        "2, etcdctl del a, 1"
    })
    void sendsNothingAfterAStopAMoveOrADelete(String api, String line, int status) throws Exception {
        shell.put("ETCDCTL_API", api);
        assertRejected(line, status);
        ClusterFixture.prepare(cluster.folder(), 1);
        assertRejected(line, status);
        new StoppedCluster(cluster).wipe(StoppedCluster.Extent.EVERYTHING);
        shell.remove("E3FX_CLUSTER");
        assertRejected(line, status);
    }

    @Test
    void omitsOnlyTheAddressThatTheClusterHasLeft() throws Exception {
        ClusterFixture.prepare(cluster.folder(), 1);
        String both = address + "," + cluster.endpoints().getFirst();
        shell.put("ETCDCTL_ENDPOINTS", both);
        shell.put(EndpointsOrigin.VARIABLE, EndpointsOrigin.value(both, cluster.folder()));

        assertThat(run("ctl --no-sync rm /a").err()).containsOnlyOnce("omitted").contains("omitted " + address);
        assertThat(requests).hasValue(0);
    }

    @Test
    void originNeedsNoQuotes() {
        assertThat(EndpointsOrigin.value(address.toString(), Path.of("Application Support", "Ann's 100% $#")))
                .matches("[\\w.-]+");
    }

    @Test
    void readsTheOriginOfRelease160() {
        shell.put(EndpointsOrigin.VARIABLE, "%x:%s".formatted(address.toString().hashCode(), cluster.folder()));

        assertRejected("etcdctl del a", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "!"})
    void usesTheEndpointsIfTheHomeIsNotVisibleOrTheOriginIsInvalid(String suffix, @TempDir Path container) {
        Path absent = container.resolve("host/clusters/demo");
        shell.put(EndpointsOrigin.VARIABLE, EndpointsOrigin.value(address.toString(), absent) + suffix);
        shell.put("E3FX_HOME", container.toString());

        assertThat(run("ctl rm /a").err()).doesNotContain("e3fx env");
        assertThat(requests).hasPositiveValue();
    }

    @Test
    void optionWins() {
        assertThat(run("ctl --endpoints " + address + " rm /a").err()).doesNotContain("e3fx env");
        assertThat(requests).hasPositiveValue();
    }

    @Test
    void usersOwnVariableWins() {
        shell.put("ETCDCTL_ENDPOINTS", address.authority());

        assertThat(run("ctl rm /a").err()).doesNotContain("e3fx env");
        assertThat(requests).hasPositiveValue();
    }

    private void assertRejected(String line, int status) {
        CommandRun result = run(line);
        result.assertStatus(status);
        assertThat(result.err()).contains("cluster 'demo'", "Nothing was sent");
        assertThat(requests).hasValue(0);
    }

    private CommandRun run(String line) {
        return CommandRun.of(shell, line.split(" ", -1));
    }
}
