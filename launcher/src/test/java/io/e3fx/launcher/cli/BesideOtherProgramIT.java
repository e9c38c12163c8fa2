package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.e3fx.client.ClientOptions;
import io.e3fx.launcher.cli.command.LocalClusterChecks;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.AppCluster;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands on a cluster that the app owns, while another program takes a member's ports. */
@Tag("extended")
class BesideOtherProgramIT {
    @TempDir
    private Path home;

    @Test
    void commandsUseOnlyTheClustersOwnAddresses() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(Duration.ofMinutes(2));
            assertThat(CommandRun.of(home, "up", "-d").err()).contains("already running");
            new AppCluster(new KnownCluster(folder)).markOwned();
            MemberLayout first = cluster.layout().member("etcd1");
            String second = cluster.layout().member("etcd2").endpoint().toString();
            assertSnapshotWarnsOfHiddenV2Key(second);

            run("lead", "etcd2");
            run("stop", "etcd1");
            assertThat(run("env").out()).contains(first.endpoint().toString());
            assertTakenAddressIsOmitted(first, second);

            assertThat(CommandRun.of(home, "up", "-d", "--memory", "1g").err()).contains("with other settings");
            assertThat(run("up", "-d", "--members", "3").out()).contains("until the app quits");
            assertThat(cluster.endpoints()).hasSize(3);
            assertThat(cluster.isDetached()).isFalse();

            assertThat(run("up", "-d", "--auth").out()).contains("The password of root is in");
            assertThat(CommandRun.of(home, "etcdctl", "--endpoints", second, "put", "a", "1")
                            .err())
                    .contains("user name is empty");
            assertThat(run("env", "-s", "sh").out()).contains("ETCDCTL_API=3", "ETCDCTL_USER=");
        }
    }

    private void assertSnapshotWarnsOfHiddenV2Key(String url) {
        String[] save = {
            "etcdctl",
            "--endpoints",
            url,
            "snapshot",
            "save",
            home.resolve("copy.db").toString()
        };
        assertThat(run(save).err()).isEmpty();
        run("ctl", "-C", url, "set", "/_hidden/a/b", "1");
        assertThat(run(save).err()).contains("v2 keys are not included");
    }

    private void assertTakenAddressIsOmitted(MemberLayout stopped, String running) throws Exception {
        String taken = stopped.endpoint().toString();
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        AtomicInteger requests = new AtomicInteger();
        HttpServer other = HttpServer.create(
                new InetSocketAddress(loopback, stopped.ports().clientPort()), 0, "/", exchange -> {
                    requests.incrementAndGet();
                    exchange.close();
                });
        other.start();
        try (ServerSocket _ = new ServerSocket(stopped.ports().peerPort(), 50, loopback)) {
            for (String command : List.of("env", "status", "status --json", "ls --json", "du")) {
                CommandRun result = CommandRun.of(home, command.split(" ", -1));
                assertThat(result.out()).as(command).isNotEmpty().doesNotContain(taken);
                assertThat(result.err()).as(command).containsOnlyOnce("omitted " + taken);
            }
            assertThat(run("up", "-d").err()).contains("omitted " + taken);
            assertThat(CommandRun.of(home, "reset", "--yes").err()).doesNotContain(taken);
            assertThat(run("etcdctl", "--endpoints", taken + "," + running, "del", "a")
                            .err())
                    .contains("omitted " + taken);
            run("ctl", "-C", running, "set", "a", "1");
            assertThat(CommandRun.of(home, "ctl", "-C", running, "cluster-health")
                            .out())
                    .contains("cluster is degraded");
            assertThat(warningForDefault(stopped)).contains("the default endpoint belongs to another program");
            assertThat(requests).hasValue(0);
        } finally {
            other.stop(0);
        }
    }

    private String warningForDefault(MemberLayout member) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var _ = new LocalClusterChecks(
                        new Console(InputStream.nullInputStream(), out, out), Map.of("E3FX_HOME", home.toString()))
                .guard(ClientOptions.defaults(), List.of(member.endpoint()), LocalChecks.Source.DEFAULT);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private CommandRun run(String... arguments) {
        CommandRun result = CommandRun.of(home, arguments);
        assertThat(result.status()).as(result.toString()).isZero();
        return result;
    }
}
