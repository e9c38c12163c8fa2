package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.etcdctl.V3Fallback;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code e3fx run} as a separate process, and other commands against the temporary cluster that it starts. */
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("extended")
class RunIT {

    /**
     * A script that prints its e3fx and etcdctl variables, then exits with the status that it reads from standard
     * input.
     */
    private static final String SCRIPT = "env | grep -E '^(E3FX|ETCDCTL)_'; echo; read status; exit $status";

    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path folder;

    private Path temporary;

    @BeforeEach
    void createTemporaryDirectory() throws IOException {
        temporary = Files.createDirectory(folder.resolve("tmp"));
    }

    @AfterEach
    void stop() {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void concurrentRunsUseSeparateClustersAndPropagateExitStatus() throws Exception {
        Path logs = folder.resolve("logs");
        Process one = start("-m", "1", "--keep-logs", logs.toString(), "--", "sh", "-c", SCRIPT);
        Process three = start("--keep-logs", logs.toString(), "sh", "-c", SCRIPT);
        Map<String, String> first = variables(one);
        Map<String, String> second = variables(three);
        List<ProcessHandle> children = three.descendants().toList();

        assertThat(second).containsEntry("ETCDCTL_API", "3");
        assertThat(run(second, "etcdctl member list").out()).hasLineCount(3);
        assertThat(run(first, "etcdctl put a b").out()).isEqualTo("OK\n");
        assertThat(run(second, "etcdctl get a")).isEqualTo(new CommandRun(0, "", ""));
        assertThat(run(first, "env -s sh").out()).contains("export ETCDCTL_API=3\n");
        assertThat(run(first, "env -s sh --api 2").out()).contains("export ETCDCTL_API=2\n");

        assertThat(run(first, "env -s sh").out())
                .contains(first.get("E3FX_CONTROL_URL"), first.get("E3FX_CONTROL_TOKEN"));
        assertThat(ControlCall.post(first, "/kill/follower")).startsWith("409 ").contains("only one member");
        assertControlsByRole(second);

        assertThat(finish(one, 0)).isZero();
        assertThat(logs).doesNotExist();
        assertThat(finish(three, 42)).isEqualTo(42);
        assertNothingIsLeft(children);
        try (Stream<Path> kept = Files.walk(logs)) {
            assertThat(kept.filter(Files::isRegularFile).map(file -> String.valueOf(file.getFileName())))
                    .containsExactlyInAnyOrder("etcd1.log", "etcd2.log", "etcd3.log");
        }
    }

    @Test
    void envOmitsTheStoredPasswordWhenItBecomesOutdated() throws Exception {
        Process process = start("-m", "1", "--", "sh", "-c", SCRIPT);
        Map<String, String> cluster = variables(process);
        run(cluster, "etcdctl user add root:first");
        run(cluster, "etcdctl auth enable");
        Path secrets = Files.createDirectories(
                Path.of(cluster.get("E3FX_HOME"), "clusters", cluster.get("E3FX_CLUSTER"), "secrets"));

        Files.writeString(secrets.resolve("root-password"), "first");
        assertThat(run(cluster, "env -s sh").out()).contains("root:first");

        Files.writeString(secrets.resolve("root-password"), "outdated");
        assertThat(run(cluster, "env -s sh").out()).contains("ETCDCTL_API=3").doesNotContain("root:");
        assertThat(finish(process, 0)).isZero();
    }

    private static void assertControlsByRole(Map<String, String> variables) throws Exception {
        assertThat(ControlCall.post(variables, "/lead/etcd2")).startsWith("200 ");
        assertThat(ControlCall.post(variables, "/isolate/leader?for=5m"))
                .isEqualTo("200 {\"message\":\"etcd2 is isolated for 5m\",\"member\":\"etcd2\"}");
        assertThat(run(variables, "kill leader").out()).matches("etcd[13] was killed\n");
        assertThat(ControlCall.post(variables, "/kill/leader"))
                .startsWith("409 ")
                .contains("no quorum");
        assertThat(ControlCall.post(variables, "/heal")).startsWith("200 ");
    }

    @Test
    @Tag("long")
    void startsFromSavedFileAndSuggestsV3WhenV2KeyIsMissing() throws Exception {
        Path file = folder.resolve("saved.e3fx");
        Process source = start("-m", "1", "--", "sh", "-c", SCRIPT);
        Map<String, String> variables = variables(source);
        assertThat(run(variables, "etcdctl put dir/a b").status()).isZero();
        assertThat(CommandRun.of(variables, "save", file.toString()).status()).isZero();
        assertThat(finish(source, 0)).isZero();

        Process copy = start("-m", "1", "--from", file.toString(), "--", "sh", "-c", SCRIPT);
        variables = variables(copy);
        variables.remove("ETCDCTL_API");

        assertThat(run(variables, "etcdctl get dir/a").out()).isEqualTo("dir/a\nb\n");
        String ctl = "ctl --timeout 30s --total-timeout 30s ";
        CommandRun notInImage = run(variables, ctl + "get dir/a");
        assertThat(notInImage.status()).isEqualTo(4);
        assertThat(notInImage.out()).isEmpty();
        assertThat(notInImage.err()).contains("Hint: 'dir/a' exists as a v3 key");
        variables.put(V3Fallback.GET_VARIABLE, "1");
        assertThat(run(variables, ctl + "get dir/a")).isEqualTo(new CommandRun(0, "dir/a\nb\n", ""));
        assertThat(run(variables, ctl + "--debug get dir/a").out()).isEqualTo("dir/a\nb\n");
        assertThat(run(variables, ctl + "get dir/ --prefix").out()).isEqualTo("dir/a\nb\n");
        assertThat(run(variables, ctl + "-o json get dir/a").status()).isEqualTo(4);
        Map<String, String> onlyV2 = new HashMap<>(variables);
        onlyV2.put("ETCDCTL_API", "2");
        assertThat(run(onlyV2, ctl + "get dir/a").status()).isEqualTo(4);
        for (String command : List.of("get /dir/a", "rm dir/a", "update dir/a c", "ls dir/a")) {
            CommandRun missing = run(variables, ctl + command);
            assertThat(missing.status()).isEqualTo(4);
            assertThat(missing.out()).isEmpty();
            assertThat(missing.err()).startsWith("Error:  100: ").contains("\nHint: 'dir/a' exists as a v3 key");
        }
        assertThat(run(variables, ctl + "get other").err()).hasLineCount(1);

        assertThat(run(variables, ctl + "set /old/key v2").status()).isZero();
        assertThat(run(variables, ctl + "get /old")).isEqualTo(new CommandRun(1, "", "/old: is a directory\n"));
        for (String key : List.of("/old", "/old/key/below")) {
            assertThat(run(variables, ctl + "put " + key + " v3").status()).isZero();
            assertThat(run(variables, ctl + "get " + key)).isEqualTo(new CommandRun(0, key + "\nv3\n", ""));
        }
        assertThat(finish(copy, 0)).isZero();
    }

    @Test
    @Tag("long")
    void v2GetOnTerminalNeedsNoQuorumToNoteV3Key() throws Exception {
        Process run = start("-m", "3", "--", "sh", "-c", SCRIPT);
        Map<String, String> variables = variables(run);
        variables.remove("ETCDCTL_API");
        variables.put(V3Fallback.GET_VARIABLE, "1");
        // This member has applied both writes, because it has acknowledged them.
        variables.put("ETCDCTL_ENDPOINTS", variables.get("ETCDCTL_ENDPOINTS").split(",", -1)[0]);
        String ctl = "ctl --no-sync --timeout 30s --total-timeout 30s ";
        run(variables, ctl + "set /k v2").assertStatus(0);
        run(variables, ctl + "put /k v3").assertStatus(0);
        assertThat(ControlCall.post(variables, "/kill/etcd2")).startsWith("200 ");
        assertThat(ControlCall.post(variables, "/kill/etcd3")).startsWith("200 ");

        CommandRun get = CommandRun.onTerminal(variables, "", (ctl + "get /k").split(" "));

        assertThat(get.out()).isEqualTo("v2\n");
        assertThat(get.err()).contains("'/k' also exists as a v3 key");
        assertThat(finish(run, 0)).isZero();
    }

    @Test
    @Tag("long")
    void getFindsV3KeyIfLearnerHasServedV2Request() throws Exception {
        Process run = start("-m", "1", "--", "sh", "-c", SCRIPT);
        Map<String, String> variables = variables(run);
        run(variables, "etcdctl put /k v3").assertStatus(0);
        run(variables, "add --learner").assertStatus(0);
        String learner = run(variables, "etcdctl member list")
                .out()
                .lines()
                .filter(member -> member.endsWith("true"))
                .map(member -> member.split(", ", -1)[4])
                .findFirst()
                .orElseThrow();
        variables.remove("ETCDCTL_API");
        variables.put(V3Fallback.GET_VARIABLE, "1");
        variables.put("ETCDCTL_ENDPOINTS", learner + "," + variables.get("ETCDCTL_ENDPOINTS"));

        assertThat(run(variables, "ctl --no-sync --timeout 30s --total-timeout 30s get /k"))
                .isEqualTo(new CommandRun(0, "/k\nv3\n", ""));
        assertThat(finish(run, 0)).isZero();
    }

    @Test
    @Tag("long")
    void signalTerminatesCommandWithItsChildrenAndStopsCluster() throws Exception {
        Process run = start("-m", "1", "--", "sh", "-c", "tail -f /dev/null & " + SCRIPT);
        var _ = variables(run);
        List<ProcessHandle> children = run.descendants().toList();

        run.toHandle().destroy();

        assertThat(run.waitFor()).isEqualTo(143);
        assertNothingIsLeft(children);
    }

    @Test
    @Tag("long")
    void cleansUpAfterSignalDuringStartup() throws Exception {
        Process run = start("-m", "1", "--", "sh", "-c", SCRIPT);
        ClusterFixture.await(
                "a member is started",
                ClusterFixture.TIMEOUT,
                () -> run.children().count() > 0);
        List<ProcessHandle> children = run.descendants().toList();

        run.toHandle().destroy();

        assertThat(run.waitFor()).isEqualTo(143);
        assertNothingIsLeft(children);
    }

    @Test
    @Tag("long")
    void failuresHaveDistinctExitStatuses() throws Exception {
        String missing = folder.resolve("missing").toString();

        assertThat(start("-m", "1", "--", missing).waitFor()).isEqualTo(127);
        assertThat(start("--from", missing, "--", "true").waitFor()).isEqualTo(125);
        assertThat(CommandRun.of(folder, "run", "-m", "2", "--", "true").status())
                .isEqualTo(2);
        assertThat(CommandRun.of(folder, "run").status()).isEqualTo(2);
        assertNothingIsLeft(List.of());
    }

    @Test
    @Tag("long")
    void nextRunDeletesTheDataOfAKilledRunButNotOfALiveOne() throws Exception {
        Process first = start("-m", "1", "sh", "-c", SCRIPT);
        Path data = Path.of(Objects.requireNonNull(variables(first).get("E3FX_HOME")));
        assertThat(start("-m", "1", "true").waitFor()).isZero();
        assertThat(data).isNotEmptyDirectory();

        List<ProcessHandle> children = first.descendants().toList();
        first.destroyForcibly().waitFor();
        children.forEach(ProcessHandle::destroyForcibly);
        assertThat(data).isNotEmptyDirectory();
        assertThat(start("-m", "1", "true").waitFor()).isZero();
        assertNothingIsLeft(children);
    }

    private Process start(String... arguments) throws IOException {
        ProcessBuilder builder =
                CommandProcess.builder(folder.resolve("home"), "run").redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("TMPDIR", temporary.toString());
        builder.command().addAll(List.of(arguments));
        Process process = builder.start();
        started.add(process);
        return process;
    }

    /**
     * Returns the environment variables that {@link #SCRIPT} prints. Adds variables that lengthen etcdctl's timeouts,
     * because the machine may be busy.
     */
    private static Map<String, String> variables(Process run) throws IOException {
        Map<String, String> variables =
                new HashMap<>(Map.of("ETCDCTL_COMMAND_TIMEOUT", "30s", "ETCDCTL_DIAL_TIMEOUT", "30s"));
        BufferedReader out = run.inputReader(StandardCharsets.UTF_8);
        for (String line = out.readLine(); line != null && !line.isEmpty(); line = out.readLine()) {
            String[] nameAndValue = line.split("=", 2);
            variables.put(nameAndValue[0], nameAndValue[1]);
        }
        assertThat(variables).containsKeys("ETCDCTL_ENDPOINTS", "E3FX_HOME");
        return variables;
    }

    private static int finish(Process run, int status) throws IOException, InterruptedException {
        run.getOutputStream().write((status + "\n").getBytes(StandardCharsets.UTF_8));
        run.getOutputStream().close();
        return run.waitFor();
    }

    private static CommandRun run(Map<String, String> variables, String line) {
        return CommandRun.of(variables, line.split(" "));
    }

    private void assertNothingIsLeft(List<ProcessHandle> children) throws Exception {
        assertThat(temporary).isEmptyDirectory();
        assertThat(folder.resolve("home")).doesNotExist();
        // isAlive() is true even for a zombie process. A zombie has no command, so treat a process without one as
        // exited.
        ClusterFixture.await(
                "all processes have exited",
                ClusterFixture.TIMEOUT,
                () -> children.stream()
                        .noneMatch(child ->
                                child.isAlive() && child.info().command().isPresent()));
    }

    @Test
    void missingTmpdirIsOnlyAWarning() throws Exception {
        for (String command : List.of("run -m 1 true", "du src/test/resources/kubernetes/snapshot.db.gz")) {
            ProcessBuilder builder = CommandProcess.builder(folder.resolve("home"), command.split(" "))
                    .redirectErrorStream(true);
            builder.environment().put("TMPDIR", folder.resolve("missing").toString());
            Process process = builder.start();
            started.add(process);
            assertThat(process.inputReader().readAllAsString()).containsOnlyOnce("TMPDIR is missing");
            assertThat(process.waitFor()).as(command).isZero();
        }
    }
}
