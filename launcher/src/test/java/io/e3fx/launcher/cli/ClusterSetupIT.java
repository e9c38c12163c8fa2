package io.e3fx.launcher.cli;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.Security;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows one cluster with a seed and auth, from an interrupted first start to a changed root password. */
@Timeout(300)
@Tag("long")
class ClusterSetupIT {

    @TempDir
    private Path home;

    @AfterEach
    void stopMembers() {
        var _ = CommandRun.of(home, "down");
    }

    @Test
    void servesClientsOnlyOnceSeedAndAuthAreInPlace() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters/default"), 1);
        String seed = Files.writeString(home.resolve("seed.env"), "a=1").toString();
        String other = Files.writeString(home.resolve("other.env"), "a=2").toString();
        LocalAccess access = interruptFirstStart(folder, seed);

        assertThat(expect(1, "up", "-d", "--seed", other).err()).contains("seed was not imported completely");
        assertThat(expect(1, "eject").err()).contains("not enabled yet");
        assertThat(expect(0, "up", "-d", "--auth", "--seed", seed).out()).doesNotContain("not imported");
        expect(0, "status");
        assertThat(expect(0, "import", seed).out()).contains("1 unchanged");

        expect(0, "import", other, "--yes");
        assertThat(expect(0, "up", "-d", "--seed", seed).out()).contains("already seeded", "not imported again");
        assertThat(expect(0, "up", "-d", "--seed", other).out()).contains("seeded with different keys");
        Files.delete(folder.resolve("seed"));
        assertThat(expect(0, "up", "-d", "--seed", seed).out()).contains("no record of a seed");
        assertThat(expect(0, "import", other).out()).contains("1 unchanged");

        repairsStoredPassword(access);
    }

    /** Starts the member, and gives up the cluster before its setup begins. */
    private LocalAccess interruptFirstStart(Path folder, String seed) throws Exception {
        List<ClusterEvent> events = new CopyOnWriteArrayList<>();
        ClusterSpec spec = ClusterSpec.ANY
                .withSecurity(new Security(false, true))
                .withSeed(Optional.of(new SpooledFile(Path.of(seed), "", '/', ReadOptions.DEFAULT)));
        try (LocalCluster cluster = LocalCluster.open(folder, spec, NodeRuntime.find(), events::add);
                V2Client v2 = new V2Client(cluster.layout().endpoints());
                V3Client v3 = new V3Client(cluster.layout().endpoints(), ClientOptions.defaults())) {
            cluster.start();
            ClusterFixture.await("a leader", TIMEOUT, () -> cluster.status("etcd1") instanceof ProcessState.Running);

            assertThat(v2.isReady()).isFalse();
            assertThatThrownBy(() -> v2.set("/a", "1")).hasMessageContaining("not ready");
            assertThatThrownBy(v3::confirm).isInstanceOfSatisfying(EtcdException.class, failure -> {
                assertThat(failure.isTransient()).isTrue();
                assertThat(failure).hasMessageContaining("not ready");
            });
            assertThat(expect(4, "status").out()).contains("not ready");
            assertThat(expect(0, "ps").out()).contains("Up (not ready)");
            assertThat(expect(4, "env").err()).contains("not ready");
            assertThat(expect(1, "du").err()).contains("not ready");
            assertThat(expect(1, "add").err()).contains("not ready");
            assertThat(expect(1, "save", home.resolve("saved").toString()).err())
                    .contains("not ready");
            assertThat(events).noneMatch(ClusterEvent.Ready.class::isInstance);
            return cluster.layout().access();
        }
    }

    private void repairsStoredPassword(LocalAccess access) throws Exception {
        String stored = Files.readString(access.passwordFile());
        assertThat(expect(0, "env").err()).isEmpty();
        Map<String, String> variables = new HashMap<>(access.variables(3, access.credentials()));
        variables.put("ETCDCTL_API", "3");
        String url = new KnownCluster(access.folder()).endpoints().getFirst().toString();
        CommandRun change = CommandRun.onTerminal(
                variables, "new\n", "etcdctl", "--endpoints", url, "user", "passwd", "root", "--interactive=false");
        assertThat(change.status()).as(change.err()).isZero();

        for (String line : List.of("env", "status", "du")) {
            assertThat(CommandRun.of(home, line.split(" ")).err())
                    .as(line)
                    .contains(
                            "v3 API", "'e3fx up --auth'", access.passwordFile().toString());
        }

        assertThat(expect(0, "env").out()).doesNotContain("ETCDCTL_USER");
        assertThat(expect(0, "up", "-d").out()).contains("v3 API");

        Files.writeString(access.passwordFile(), "new\n");
        assertThat(expect(0, "du").err()).isEmpty();
        assertThat(expect(0, "env").out()).contains("root:new");
        assertThat(access.curlConfig()).content().contains("root:new");
        assertThat(expect(0, "ps").err()).isEmpty();

        variables.putAll(access.variables(3, access.credentials()));
        assertThat(CommandRun.of(variables, "etcdctl", "--endpoints", url, "auth", "disable")
                        .status())
                .isZero();
        assertThat(expect(0, "up", "-d").out()).contains("auth is disabled in at least one keyspace");

        Files.writeString(access.passwordFile(), stored);
        assertThat(expect(0, "up", "-d", "--auth").out()).doesNotContain("warning");
        assertThat(expect(0, "env").err()).isEmpty();
    }

    private CommandRun expect(int status, String... arguments) throws Exception {
        // A successful 'up' owns the cluster until its process exits.
        CommandRun run = arguments[0].equals("up") && status == 0
                ? CommandProcess.run(home, arguments)
                : CommandRun.of(home, arguments);
        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(status);
        return run;
    }
}
