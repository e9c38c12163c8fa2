package io.e3fx.launcher.cli;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands on a detached cluster of three real members. */
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("long")
class DetachedIT {

    private static final Pattern ENDPOINTS = Pattern.compile("ETCDCTL_ENDPOINTS=(\\S+)");

    /** The pattern with which Foreman parses a Procfile. */
    private static final Pattern PROCESS = Pattern.compile("^([A-Za-z0-9_-]+):\\s*(.+)$");

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    @BeforeEach
    void start() throws Exception {
        ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
        Path output = home.resolve("up.out");
        Process up = e3fx(output, "up", "--detach");
        assertThat(up.waitFor(90, TimeUnit.SECONDS)).isTrue();
        String printed = Files.readString(output);
        assertThat(up.exitValue()).as(printed).isZero();
        assertThat(printed).contains("The members keep running in the background");
    }

    @AfterEach
    void stop() {
        run("down");
    }

    @Test
    void cliCanInspectModifyAndStopDetachedCluster() throws Exception {
        assertThat(run("status").status()).isZero();
        assertThat(run("ls").out()).contains("detached", "3 of 3");

        assertThat(run("kill", "etcd2")).isEqualTo(new CommandRun(0, "etcd2 was killed\n", ""));
        assertThat(run("ps").out()).containsPattern("etcd2 .*Exit 137, killed").contains(" MiB");
        // Wait for an election, because etcd2 may have been the leader.
        ClusterFixture.await("a leader", TIMEOUT, () -> run("ps").out().matches("(?s).* Up +leader .*"));
        assertThat(run("status").status()).isEqualTo(4);
        assertThat(run("kill", "etcd2").err())
                .isEqualTo("e3fx: etcd2 is not running: start it with 'e3fx start etcd2'\n");
        assertThat(run("start", "etcd2").out()).startsWith("etcd2 is ready at http://127.0.0.1:");
        assertThat(run("lead", "etcd2")).isEqualTo(new CommandRun(0, "etcd2 is the leader\n", ""));
        assertThat(run("status", "--json").out()).contains("\"health\":\"healthy\"", "\"leader\":\"etcd2\"");
        assertThat(run("logs", "-n", "200").out()).contains("etcd2 | ", "starting name=etcd2");
        assertThat(run("up", "--fresh", "--yes").err())
                .contains("cluster 'default' is running: stop it with 'e3fx down default'");

        assertThat(run("down"))
                .isEqualTo(new CommandRun(0, "default: all members are stopped; the data is kept\n", ""));
        assertThat(run("down").status()).isEqualTo(3);
        assertThat(run("ps").out()).doesNotContain(" Up ").contains("Stopped");
    }

    @Test
    void controlUrlOfDetachedClusterLastsUntilItStops() throws Exception {
        String exports = run("env", "-s", "sh").out();
        Map<String, String> variables = Pattern.compile("(E3FX_CONTROL_\\w+)='?([^'\\s]+)")
                .matcher(exports)
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> match.group(2)));
        Path portFile = home.resolve("clusters", "default", "control");

        assertThat(run("env", "-s", "sh").out()).isEqualTo(exports);
        assertThat(ControlCall.post(variables, "/fault/lose-responses?count=1")).startsWith("200 ");
        assertThat(ControlCall.post(variables, "/kill/leader")).contains("was killed");
        assertThat(ControlCall.post(variables, "/start/leader")).contains("is ready at");
        assertThat(ControlCall.post(variables, "/kill/etcd9")).startsWith("404 ");
        assertThat(ControlCall.post(variables, "/reset")).startsWith("409 ").contains("only a cluster of 'e3fx run'");
        assertThat(run("ls").out()).contains("detached", "3 of 3");

        assertThat(portFile).exists();
        assertThat(run("down").status()).isZero();
        ClusterFixture.await("the relay exits", TIMEOUT, () -> Files.notExists(portFile));
    }

    @Test
    void detachedMembersKeepRunningUntilStayFileIsDeleted() throws Exception {
        Path output = home.resolve("joined.out");
        Process up = e3fx(output, "up");
        try {
            ClusterFixture.await(
                    "the cluster is ready",
                    TIMEOUT,
                    () -> Files.readString(output).contains("Ctrl+C exits only this command."));
            assertThat(run("ls").out()).contains("running", "3 of 3");

            up.destroy();

            assertThat(up.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(up.exitValue()).isZero();
            assertThat(Files.readString(output))
                    .endsWith("The members are still running: list them with 'e3fx ps', stop them with 'e3fx down'.\n");
            assertThat(run("ls").out()).contains("detached", "3 of 3");
        } finally {
            up.destroyForcibly().waitFor();
        }

        Path folder = home.resolve("clusters").resolve("default");

        Files.delete(folder.resolve("stay"));

        ClusterFixture.await(
                "all members exit",
                Duration.ofSeconds(10),
                () -> run("ls").out().contains("0 of 3"));
    }

    @Test
    void ejectedScriptAndProcfileStartClusterWithSameData() throws Exception {
        Matcher endpoints = ENDPOINTS.matcher(run("env", "-s", "sh").out());
        assertThat(endpoints.find()).isTrue();
        try (V2Client client = new V2Client(Endpoint.parseList(endpoints.group(1)))) {
            client.set("/kept", "yes");
            Path script =
                    Files.writeString(home.resolve("it's.sh"), run("eject").out());
            String procfile = run("eject", "--format", "procfile").out();
            assertThat(run("down").status()).isZero();

            Process byHand = shell(script.toString());
            assertDataServed(client, List.of(byHand), 3);

            assertDataServed(client, processes(procfile), 0);
        }
    }

    /** Parses a Procfile and starts its processes, as Foreman does. */
    private List<Process> processes(String procfile) throws IOException {
        List<Process> processes = new ArrayList<>();
        for (String line : procfile.lines().toList()) {
            Matcher entry = PROCESS.matcher(line);
            if (entry.matches()) {
                processes.add(shell("-c", "exec " + entry.group(2)));
            }
        }
        assertThat(processes).hasSize(3);
        return processes;
    }

    private Process shell(String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh");
        builder.command().addAll(List.of(arguments));
        return builder.redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.resolve("out").toFile()))
                .start();
    }

    /**
     * Asserts that the members still serve the key {@code /kept}, and that terminating the {@code started} processes
     * stops all members.
     */
    private static void assertDataServed(V2Client client, List<Process> started, int children) throws Exception {
        List<ProcessHandle> members = List.of();
        try {
            ClusterFixture.await("the key", TIMEOUT, () -> hasKey(client));
            members = started.stream().flatMap(Process::descendants).toList();
            assertThat(members).hasSize(children);
        } finally {
            started.forEach(Process::destroy);
            for (Process process : started) {
                assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
            }
        }
        assertThat(members).noneMatch(ProcessHandle::isAlive);
    }

    private static boolean hasKey(V2Client client) throws InterruptedException {
        try {
            return client.get("/kept", ReadOption.QUORUM)
                    .value()
                    .value()
                    .orElse(Bytes.of(""))
                    .equals(Bytes.of("yes"));
        } catch (EtcdException e) {
            return false;
        }
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(home, arguments);
    }

    private Process e3fx(Path output, String... arguments) throws IOException {
        return CommandProcess.builder(home, arguments)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }
}
