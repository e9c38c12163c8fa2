package io.e3fx.launcher.cli.command;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientLimits;
import io.e3fx.launcher.cli.AuthIT;
import io.e3fx.launcher.cli.CommandDocument;
import io.e3fx.launcher.cli.CommandProcess;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cli.JsonShape;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentRun;
import io.e3fx.launcher.experiment.Outcome;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code e3fx experiment} on a cluster with v3 auth enabled. The app's tests cover each experiment. */
@Tag("long")
@Timeout(300)
class ExperimentIT {

    @TempDir
    static Path home;

    private static LocalCluster cluster;
    private static KnownCluster known;

    @BeforeAll
    static void start() throws Exception {
        known = new KnownCluster(ClusterFixture.prepare(home.resolve("clusters").resolve("default")));
        cluster = LocalCluster.open(known.folder(), NodeRuntime.find(), _ -> {});
        cluster.start();
        cluster.awaitReady(TIMEOUT);
        MemberLayout first = cluster.layout().members().getFirst();
        AuthIT.enableAuth(first, "v3");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void awaitHealthy() throws Exception {
        ClusterFixture.await(
                "healthy", TIMEOUT, () -> CommandRun.of(home, "status").status() == 0);
    }

    @Test
    void listsTheExperimentsAndChecksItsArguments() {
        assertThat(run().out()).contains("kill-leader", "wipe-and-rejoin");
        assertThat(JsonShape.of(run("--json").out()).types()).containsOnlyKeys("name", "expectation");
        assertThat(run("--help").out()).contains("kill-leader");
        assertThat(run("nothing").err()).contains("kill-leader");
        assertThat(run("kill-leader", "--hold", "31m").status()).isEqualTo(ExitCode.USAGE);
        assertThat(run("wipe-and-rejoin").err()).contains("--yes");
    }

    @Test
    void needsNoPasswordAndPrintsTheDocumentedJson() throws Exception {
        CommandRun runResult = run("lose-quorum", "--hold", "1ms", "--json");

        assertThat(runResult.status()).as(runResult.out()).isIn(ExitCode.OK, ExitCode.UNEXPECTED);
        assertThat(runResult.out()).contains("\"no-leader\"", "\"reads-skipped\"", "\"served\":false", "\"caught-up\"");
        Map<String, Set<String>> documented = CommandDocument.json("experiment").types();
        assertThat(JsonShape.of(runResult.out()).types())
                .containsOnlyKeys(documented.keySet())
                .allSatisfy((field, types) ->
                        assertThat(documented.get(field)).as(field).containsAll(types));
        assertNoFaults();
    }

    @Test
    void rejectsClusterWithExistingFault() throws Exception {
        cluster.commandReceiver()
                .executeCommand(new ClusterCommand.Slow("etcd2", Duration.ofMillis(1), Duration.ofMinutes(5)));
        try {
            CommandRun runResult = run("kill-leader");

            assertThat(runResult.status()).isEqualTo(ExitCode.FAILED);
            assertThat(runResult.err()).contains("a fault is active on etcd2");
            assertThat(known.readStatus().quorum().running()).isEqualTo(3);
        } finally {
            cluster.commandReceiver().executeCommand(new ClusterCommand.Heal(Optional.empty()));
        }
    }

    @Test
    void rejectsSecondExperimentAndRemovesFaultsOnSigterm() throws Exception {
        Process process = CommandProcess.builder(home, "experiment", "partition-leader", "--hold", "10m")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader out = process.inputReader()) {
            assertThat(out.lines().anyMatch(line -> line.contains("Holding"))).isTrue();
            assertThat(new ExperimentRun(known, Experiment.KILL_LEADER, Duration.ofSeconds(1), _ -> {}).run())
                    .isEqualTo(new Outcome.Rejected(Outcome.Reason.ALREADY_RUNNING, List.of()));

            // Send SIGTERM, which runs the same shutdown hook as Ctrl+C. Use the ProcessHandle, because
            // Process.destroy() would close the output stream.
            process.toHandle().destroy();

            assertThat(out.lines()).anyMatch(line -> line.contains("Healing"));
            assertNoFaults();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void killedMemberPreventsExperimentAndDelayedStartRestartsMember() throws Exception {
        assertThat(cluster.quorum().running()).isEqualTo(3);
        cluster.commandReceiver().executeCommand(new ClusterCommand.Kill("etcd3"));
        assertThat(run("kill-leader").err()).contains("stopped or paused: etcd3");

        new RunningCluster(known)
                .execute(new ClusterCommand.StartAfter("etcd3", Duration.ofMillis(100)), NodeRuntime.find());

        ClusterFixture.await("restarted", TIMEOUT, () -> cluster.status("etcd3") instanceof ProcessState.Running);
    }

    private static void assertNoFaults() throws InterruptedException {
        for (MemberLayout member : cluster.layout().members()) {
            assertThat(new MemberAdmin(member, ClientLimits.defaults()).faults())
                    .hasValueSatisfying(
                            faults -> assertThat(faults.hasNoActiveFaults()).isTrue());
        }
    }

    private static CommandRun run(String... arguments) {
        return CommandRun.of(
                home,
                Stream.concat(Stream.of("experiment"), Stream.of(arguments)).toArray(String[]::new));
    }
}
