package io.e3fx.launcher.etcdctl;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.CommandProcess;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.etcdctl.Server.Security;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code e3fx etcdctl} beside real etcdctl, on real etcd: etcd's guides, snapshots, locks and elections. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Needs({ETCD, ETCDCTL})
@Tag("extended")
class EtcdGuidesIT {
    private final List<ProcessHandle> started = new ArrayList<>();

    @TempDir
    private Path folder;

    private Server etcd;

    @BeforeEach
    void startEtcd() throws Exception {
        etcd = Server.etcd(folder.resolve("etcd"), 1, Security.PLAIN);
    }

    @AfterEach
    void stop() throws Exception {
        started.forEach(ProcessHandle::destroyForcibly);
        if (etcd != null) {
            etcd.close();
        }
    }

    @Test
    @Tag("long")
    void commandsOfTheGuidesMatchEtcdctl() throws Exception {
        Script script = Script.resource("guides.txt");
        try (Server twin = Server.etcd(folder.resolve("twin"), 1, Security.PLAIN)) {
            List<String> differences = ScriptComparison.differences(
                    script,
                    play(script, Programs::etcdctl, twin),
                    ScriptComparison.Program.OURS,
                    play(script, Programs::ours, etcd));

            assertThat(String.join("\n", differences)).isEmpty();
        }
    }

    private static List<ProgramOutcome> play(Script script, ScriptPlayer.Program program, Server server)
            throws Exception {
        return new ScriptPlayer(Programs.v3(program), server)
                .play(script).stream().map(Mask::of).toList();
    }

    @Test
    void savesASnapshotThatEtcdctlDescribesAlike() throws Exception {
        Path backups = Files.createDirectory(folder.resolve("backups"));
        Path file = Files.writeString(backups.resolve("backup.db"), "old");
        real("put big " + "x".repeat(100_000));
        real("user add me:pw");
        real("del big");

        assertThat(ours("snapshot save " + file + " --endpoints=" + etcd.names().get("NOBODY"))
                        .status())
                .isEqualTo(5);
        assertThat(file).hasContent("old");
        String port = etcd.names().get("ENDPOINT").replaceFirst(".*:", ":");
        assertThat(ours("--endpoints=" + port + " snapshot save " + file).out())
                .isEqualTo("Snapshot saved at " + file + "\n");

        assertThat(backups.toFile().list()).containsExactly("backup.db");
        for (String format : List.of("simple", "table", "json", "fields")) {
            String status = "snapshot status " + file + " -w " + format;
            assertThat(ours(status).out()).isEqualTo(Mask.asciiTables(real(status)));
        }
        real("snapshot restore " + file + " --data-dir " + folder.resolve("restored"));
    }

    @Test
    @Tag("long")
    void takesTurnsWithEtcdctlAndReleasesOnSigterm() throws Exception {
        Process first = start(false, "lock", "job");
        String firstKey = line(first);
        Process second = start(true, "lock", "job");
        awaitKeys("job/", 2);
        Process quitter = start(true, "lock", "job");
        awaitKeys("job/", 3);
        Process last = start(false, "lock", "job", "echo", "last");
        awaitKeys("job/", 4);

        assertThat(terminate(quitter)).isEqualTo(1);
        assertThat(line(quitter)).isEqualTo("Error: context canceled");
        assertThat(second.getInputStream().available()).isZero();
        terminate(first);
        assertThat(line(second)).matches("job/[0-9a-f]+").isNotEqualTo(firstKey);
        assertThat(last.isAlive()).isTrue();
        assertThat(terminate(second)).isZero();

        assertThat(line(last)).isEqualTo("last");
    }

    @Test
    @Tag("long")
    void exitsWithTheStatusOfTheProgramAndLeavesNothingBehind() throws Exception {
        CommandRun run = CommandRun.of(environment(), "etcdctl", "lock", "job", "--", "sh", "-c", "exit 3");

        assertThat(run).isEqualTo(new CommandRun(3, "", "Error: exit status 3\n"));
        assertThat(real("lease list")).isEqualTo("found 0 leases\n");
    }

    @Test
    @Tag("long")
    void stopsTheProgramWhenTheLeaseIsRevoked() throws Exception {
        Process lock = start(true, "lock", "--ttl=600", "job", "--", "sh", "-c", "echo $ETCD_LOCK_KEY; exec sleep 600");
        String key = line(lock);
        ProcessHandle program = lock.children().findFirst().orElseThrow();
        started.add(program);

        real("lease revoke " + key.substring("job/".length()));

        assertThat(lock.waitFor()).isEqualTo(1);
        assertThat(line(lock)).isEqualTo("Error: session expired");
        assertThat(program.isAlive()).isFalse();
    }

    @Test
    @Tag("long")
    void givesUpTheLockWhenNoRenewalSucceeds() throws Exception {
        Process lock = start(true, "lock", "--ttl=5", "job");
        assertThat(line(lock)).startsWith("job/");

        etcd.kill("");

        assertThat(lock.waitFor()).isEqualTo(1);
        assertThat(lock.inputReader().lines()).contains("Error: session expired");
    }

    @Test
    @Tag("long")
    void campaignsAndObservesBesideEtcdctl() throws Exception {
        Process ourLeader = start(true, "elect", "vote", "ours");
        List<String> ours = List.of(line(ourLeader), line(ourLeader));
        List<Process> observers = List.of(start(true, "elect", "-l", "vote"), start(false, "elect", "-l", "vote"));
        for (Process observer : observers) {
            assertThat(List.of(line(observer), line(observer))).isEqualTo(ours).endsWith("ours");
        }
        Process theirLeader = start(false, "elect", "vote", "theirs");
        awaitKeys("vote/", 2);

        assertThat(terminate(ourLeader)).isZero();

        String key = line(theirLeader);
        for (Process observer : observers) {
            assertThat(List.of(line(observer), line(observer))).containsExactly(key, "theirs");
        }
        real("put --ignore-lease " + key + " changed");
        for (Process observer : observers) {
            assertThat(List.of(line(observer), line(observer))).containsExactly(key, "changed");
            assertThat(terminate(observer)).isZero();
        }
    }

    @Test
    @Tag("long")
    void watchesInteractivelyLikeEtcdctl() throws Exception {
        real("put foo bar");
        real("put zoo val");
        for (boolean isOurs : List.of(false, true)) {
            Process watch = start(isOurs, "watch", "-i");
            type(watch, "watch foo --rev=1");
            assertThat(List.of(line(watch), line(watch), line(watch))).containsExactly("PUT", "foo", "bar");
            type(watch, "progress");
            assertThat(line(watch)).isEqualTo("progress notify: 3");
            type(watch, "watch --prefix --rev=1 z");
            assertThat(List.of(line(watch), line(watch), line(watch))).containsExactly("PUT", "zoo", "val");
            watch.getOutputStream().close();
            assertThat(watch.waitFor()).isEqualTo(3);
        }
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(etcd.environment());
        environment.putAll(Map.of("ETCDCTL_API", "3", "ETCDCTL_COMMAND_TIMEOUT", "30s", "ETCDCTL_DIAL_TIMEOUT", "30s"));
        return environment;
    }

    private CommandRun ours(String line) {
        return CommandRun.of(environment(), ("etcdctl " + line).split(" "));
    }

    private String real(String line) throws Exception {
        ProgramOutcome outcome =
                Programs.etcdctl(List.of(line.split(" ")), environment(), "").await();
        assertThat(outcome.status()).as(outcome.err()).isZero();
        return outcome.out();
    }

    private Process start(boolean isOurs, String... words) throws IOException {
        ProcessBuilder builder =
                isOurs ? CommandProcess.builder(folder, "etcdctl") : new ProcessBuilder(ETCDCTL.path());
        builder.command().addAll(List.of(words));
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        builder.environment().putAll(environment());
        Process process = builder.redirectErrorStream(true).start();
        started.add(process.toHandle());
        return process;
    }

    private void awaitKeys(String prefix, int count) throws Exception {
        ClusterFixture.await(
                count + " keys",
                ClusterFixture.TIMEOUT,
                () -> real("get -w json --prefix " + prefix).contains("\"count\":" + count));
    }

    private static String line(Process process) throws IOException {
        return process.inputReader().readLine();
    }

    private static void type(Process process, String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /** Sends SIGTERM through the handle, which leaves the output open, and returns the exit status. */
    private static int terminate(Process process) throws InterruptedException {
        process.toHandle().destroy();
        return process.waitFor();
    }
}
