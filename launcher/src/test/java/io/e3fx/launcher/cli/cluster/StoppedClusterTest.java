package io.e3fx.launcher.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands on clusters that are stopped or do not exist. */
class StoppedClusterTest {

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    private Path folder;

    @BeforeEach
    void createCluster() throws Exception {
        folder = ClusterFixture.prepare(home.resolve("clusters").resolve("demo"));
        Files.createDirectories(folder.resolve("etcd1.etcd").resolve("member"));
        Files.writeString(folder.resolve("etcd1.etcd").resolve("member").resolve("data"), "12345");
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(home, arguments);
    }

    @Test
    void psPrintsOneLinePerMember() {
        CommandRun runResult = run("ps", "demo");

        runResult.assertStatus(0);
        assertThat(runResult.err()).isEmpty();
        List<String> lines = runResult.out().lines().toList();
        assertThat(lines).hasSize(5);
        assertThat(lines.getFirst().split(" {2,}"))
                .containsExactly("Name", "Command", "State", "Role", "Term", "Raft index", "Memory", "Uptime", "Ports");
        assertThat(lines.get(1)).matches("-+");
        assertThat(lines.get(2))
                .matches("etcd1 {3}node --name etcd1 \\.\\.\\. {3}Stopped {2,}\\d+ \\(clients\\), \\d+ \\(peers\\)");
    }

    @Test
    void selectsClusterByOptionOrVariable() {
        String listed = run("ps", "demo").out();

        assertThat(run("ps", "--cluster", "demo").out()).isEqualTo(listed);
        assertThat(CommandRun.of(Map.of("E3FX_HOME", home.toString(), "E3FX_CLUSTER", "demo"), "ps")
                        .out())
                .isEqualTo(listed);
    }

    @Test
    void rejectsConflictingClusterNames() {
        CommandRun runResult = run("ps", "demo", "--cluster", "other");

        runResult.assertStatus(2);
        assertThat(runResult.out()).isEmpty();
        assertThat(runResult.err())
                .isEqualTo(
                        "e3fx ps: conflicting cluster names 'demo' and 'other': specify only one\nTry: e3fx ps --help\n");
        run("ps", "demo", "--cluster", "demo").assertStatus(0);
    }

    @Test
    void suggestsSimilarNameForUnknownCluster() {
        assertThat(run("ps", "dmo"))
                .isEqualTo(new CommandRun(1, "", "e3fx: cluster 'dmo' does not exist: did you mean 'demo'?\n"));
        assertThat(run("down", "elsewhere").err())
                .isEqualTo("e3fx: cluster 'elsewhere' does not exist: start it with 'e3fx up elsewhere'; 'e3fx"
                        + " ls' lists all clusters\n");
        assertThat(CommandRun.of(home.resolve("empty"), "status").err())
                .isEqualTo("e3fx: cluster 'default' does not exist: start it with 'e3fx up'\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "ps", "down", "reset", "status", "env", "doctor"})
    void rejectsPathTraversalInClusterName(String command) {
        CommandRun runResult = run(command, "../demo");

        runResult.assertStatus(2);
        assertThat(runResult.err())
                .startsWith("e3fx: invalid cluster name '../demo': ")
                .hasLineCount(1);
    }

    @Test
    void exitsWith3IfCommandNeedsRunningCluster() {
        String line = "e3fx: cluster 'demo' is not running: start it with 'e3fx up demo'\n";

        assertThat(run("down", "demo")).isEqualTo(new CommandRun(3, "", line));
        assertThat(run("env", "demo")).isEqualTo(new CommandRun(3, "", line));
        for (String command : List.of("stop", "kill", "pause", "resume", "isolate", "slow", "heal", "wipe", "remove")) {
            assertThat(run(command, "-c", "demo", "etcd1").status()).as(command).isEqualTo(3);
        }
        assertThat(run("add", "-c", "demo")).isEqualTo(new CommandRun(3, "", line));
        run("status", "demo").assertStatus(3);
        assertThat(run("status", "demo").out())
                .startsWith("Cluster demo: stopped\n")
                .contains("Owner       none", folder.toString());
    }

    @Test
    void rejectsInvalidDurations() {
        assertThat(run("isolate", "-c", "demo", "etcd1", "--for", "soon").err())
                .startsWith(
                        "e3fx isolate: Invalid value for option '--for': invalid duration 'soon': use a form such as 200ms,");
        assertThat(run("isolate", "-c", "demo", "etcd1", "--for", "61m"))
                .isEqualTo(new CommandRun(
                        2, "", "e3fx isolate: --for must be between 1ms and 1h\nTry: e3fx isolate --help\n"));
        assertThat(run("slow", "-c", "demo", "etcd1", "--by", "0s").err())
                .startsWith("e3fx slow: --by must be between 1ms and 1m\n");
    }

    @Test
    void suggestsSimilarNameForUnknownMember() {
        assertThat(run("start", "-c", "demo", "etdc2"))
                .isEqualTo(new CommandRun(1, "", "e3fx: unknown member 'etdc2': did you mean 'etcd2'?\n"));
        assertThat(run("logs", "-c", "demo", "master").err())
                .isEqualTo("e3fx: unknown member 'master': the members are etcd1, etcd2, etcd3\n");
        run("eject", "-c", "demo", "etcd4").assertStatus(1);
    }

    @Test
    void statusAndLsCommandsPrintJson() {
        assertThat(run("status", "demo", "--json").out())
                .startsWith(
                        "{\"name\":\"demo\",\"health\":\"stopped\",\"keptBy\":\"nobody\",\"ownerPid\":null,\"leader\":null,"
                                + "\"raftTerm\":null,\"etcdIndex\":null,\"members\":[{\"name\":\"etcd1\",\"state\":\"stopped\",\"isLearner\":false,\"faults\":null,\"clientFaults\":null,\"clockShiftMillis\":null,\"lastWords\":null},")
                .hasLineCount(1);
        assertThat(run("ls", "--json").out())
                .startsWith(
                        "[{\"name\":\"demo\",\"state\":\"stopped\",\"ownerPid\":null,\"members\":3,\"up\":0,\"clientUrls\":[\"http://127.0.0.1:")
                .hasLineCount(1);
        assertThat(CommandRun.of(home.resolve("empty"), "ls", "--json").out()).isEqualTo("[]\n");
        assertThat(CommandRun.of(home.resolve("empty"), "ls").out())
                .isEqualTo("No clusters yet. Start one with 'e3fx up'.\n");
    }

    @Test
    void listsManyClusters() throws Exception {
        String record = Files.readString(folder.resolve("cluster.json"));
        for (int i : IntStream.range(1, 127).toArray()) {
            Path other = Files.createDirectories(home.resolve("clusters").resolve("c" + i));
            Files.writeString(other.resolve("cluster.json"), record);
        }
        Files.createDirectories(home.resolve("clusters").resolve("not one"));

        assertThat(run("ls").out()).hasLineCount(2 + 127);
    }

    @Test
    void lsReportsCorruptClusterFileButSucceeds() throws Exception {
        Files.writeString(folder.resolve("cluster.json"), "{\"form");
        Files.delete(folder.resolve("cluster.json.copy"));

        assertThat(run("ls").out()).contains("corrupt");
        assertThat(run("ls", "--json").out()).contains("\"state\":\"damaged\"");
        run("ls").assertStatus(0);
        for (String command : List.of("ps", "status", "env")) {
            assertThat(run(command, "demo").status()).as(command).isEqualTo(1);
            assertThat(run(command, "demo").err())
                    .as(command)
                    .contains("is corrupt")
                    .hasLineCount(1);
        }
        run("reset", "demo", "--yes").assertStatus(0);
        assertThat(run("ps", "demo").err()).contains("cluster 'demo' does not exist");
    }

    @Test
    void clusterWithDuplicatePortIsListedAsCorruptWithoutAffectingOthers() throws Exception {
        String members = "{\"format\":1,\"members\":[{\"name\":\"etcd1\",\"clientPort\":4001,\"peerPort\":4002},"
                + "{\"name\":\"etcd2\",\"clientPort\":4001,\"peerPort\":4012}]}";
        Path other = Files.createDirectories(home.resolve("clusters").resolve("mended"));
        Files.writeString(other.resolve("cluster.json"), members);

        CommandRun runResult = run("ls");

        runResult.assertStatus(0);
        assertThat(runResult.out()).containsPattern("demo +stopped").containsPattern("mended +corrupt");
        assertThat(run("ps", "mended").err()).contains("is corrupt").hasLineCount(1);
    }

    @Test
    void recoversTruncatedClusterFileFromCopy() throws Exception {
        Files.writeString(folder.resolve("cluster.json"), "{\"form");
        Files.writeString(folder.resolve("processes.json"), "{\"etcd1\":");
        Files.writeString(folder.resolve("owner"), "");
        Files.writeString(folder.resolve("orders"), "12");

        assertThat(run("ps", "demo").out()).contains("etcd1", "etcd2", "etcd3");
    }

    @Test
    void logsAreMergedByTimeAndPrefixedByMember() throws Exception {
        Files.writeString(
                folder.resolve("etcd1.log"),
                "2026-01-01 10:00:00.001 INFO one\n2026-01-01 10:00:00.005 WARN five\n\tat Somewhere\n");
        Files.writeString(folder.resolve("etcd2.log"), "2026-01-01 10:00:00.003 INFO three\n");

        assertThat(run("logs", "-c", "demo").out()).isEqualTo("""
                        etcd1 | 2026-01-01 10:00:00.001 INFO one
                        etcd2 | 2026-01-01 10:00:00.003 INFO three
                        etcd1 | 2026-01-01 10:00:00.005 WARN five
                        etcd1 | \tat Somewhere
                        """);
        assertThat(run("logs", "-c", "demo", "-n", "1", "etcd2").out())
                .isEqualTo("2026-01-01 10:00:00.003 INFO three\n");
        run("logs", "-c", "demo", "-n", "-1").assertStatus(2);
        assertThat(run("logs", "-c", "demo", "-n", "0").out()).isEmpty();
    }

    @Test
    void usesColoursOnlyOnTerminals() throws Exception {
        Files.writeString(folder.resolve("etcd1.log"), "2026-01-01 10:00:00.001 INFO one\n");
        Map<String, String> plain = Map.of("E3FX_HOME", home.toString());
        Map<String, String> noColor = Map.of("E3FX_HOME", home.toString(), "NO_COLOR", "1");
        Map<String, String> dumb = Map.of("E3FX_HOME", home.toString(), "TERM", "dumb");
        for (List<String> command : List.of(
                List.of("ps", "demo"), List.of("ls"), List.of("status", "demo"), List.of("logs", "-c", "demo"))) {
            String[] arguments = command.toArray(String[]::new);
            assertThat(CommandRun.onTerminal(plain, "", arguments).out()).contains("\033[");
            assertThat(CommandRun.onTerminal(noColor, "", arguments).out()).doesNotContain("\033");
            assertThat(CommandRun.onTerminal(dumb, "", arguments).out()).doesNotContain("\033");
            assertThat(CommandRun.of(plain, arguments).out()).doesNotContain("\033");
        }
    }

    @Test
    void resetAsksForConfirmationAndPreservesSizeAndPorts() {
        Path data = folder.resolve("etcd1.etcd");

        CommandRun rejected = run("reset", "demo");
        rejected.assertStatus(1);
        assertThat(rejected.err())
                .startsWith("e3fx: this deletes the data of cluster 'demo' (")
                .endsWith("): pass --yes to confirm, because there is no terminal for a prompt\n");
        assertThat(CommandRun.onTerminal(home, "n\n", "reset", "demo").err())
                .isEqualTo("e3fx: cancelled, nothing was deleted\n");
        assertThat(data).exists();

        String before = run("ps", "demo").out();
        CommandRun done = CommandRun.onTerminal(home, "yes\n", "reset", "demo");
        done.assertStatus(0);
        assertThat(done.out()).contains("Delete the data of cluster 'demo'", "? [y/N] ");
        assertThat(data).doesNotExist();
        assertThat(run("ps", "demo").out()).isEqualTo(before);

        run("reset", "demo", "--forget", "-y").assertStatus(0);
        assertThat(folder).doesNotExist();
    }

    @Test
    void upRejectsInvalidOrConflictingOptions() throws Exception {
        assertThat(run("up", "-m", "4"))
                .isEqualTo(new CommandRun(
                        2, "", "e3fx up: a cluster must have 1, 3, 5 or 7 members, not 4\nTry: e3fx up --help\n"));
        assertThat(run("up", "-p", "80").err()).contains("the base port for 3 members must be between 1024 and ");
        assertThat(run("up", "demo", "-m", "5").err())
                .containsSubsequence("already exists with 3 members", "e3fx add", "--fresh");
        assertThat(run("up", "demo", "--base-port", "4001").err()).contains("already exists with different ports");
        assertThat(run("up", "demo", "--fresh").err()).contains("pass --yes");
        assertThat(folder.resolve("etcd1.etcd")).exists();

        // After 'add' or 'remove', a cluster can have an even number of members. Check that 'up' reports conflicting
        // options for such a cluster too.
        Path even = Files.createDirectories(home.resolve("clusters").resolve("even"));
        Files.createDirectories(even.resolve("etcd1.etcd"));
        Files.writeString(
                even.resolve("cluster.json"),
                "{\"format\":1,\"basePort\":4001,\"members\":[{\"name\":\"etcd1\",\"clientPort\":4001,\"peerPort\":4002},"
                        + "{\"name\":\"etcd2\",\"clientPort\":4051,\"peerPort\":4052}]}");
        assertThat(run("up", "even", "-m", "1", "-p", "4001").err()).contains("already exists with 2 members");
        assertThat(run("up", "even", "-p", "4051").err()).contains("already exists with different ports");

        Path file = Files.writeString(home.resolve("file"), "");
        CommandRun runResult = CommandRun.of(file, "up");
        runResult.assertStatus(1);
        assertThat(runResult.err())
                .startsWith("e3fx: cannot use the directory " + file)
                .hasLineCount(1);
    }

    @Test
    void ejectPrintsCommandsOfSelectedMembers() {
        CommandRun runResult = run("eject", "-c", "demo", "--format", "Procfile", "etcd3");

        runResult.assertStatus(0);
        assertThat(runResult.out())
                .contains("\netcd3: ")
                .contains(
                        "--data-dir '" + folder.resolve("etcd3.etcd").toString().replace("'", "'\\''") + "'")
                .doesNotContain("\netcd1: ");
        assertThat(run("eject", "-c", "demo", "--format", "word").err())
                .startsWith("e3fx eject: Invalid value for option '--format'");
    }

    @Test
    void ejectMarksItsJarsToBeKeptAndWarnsIfThatFails() throws Exception {
        Path build = Files.createDirectories(home.resolve("build"));
        System.setProperty(EjectCommand.BUILD_FOLDER, build.toString());
        try {
            assertThat(run("eject", "-c", "demo").err()).isEmpty();
            assertThat(build.resolve("ejected")).isNotEmptyFile();

            System.setProperty(EjectCommand.BUILD_FOLDER, build.resolve("gone").toString());
            CommandRun runResult = run("eject", "-c", "demo");
            runResult.assertStatus(0);
            assertThat(runResult.err())
                    .startsWith("e3fx: the output refers to the jars in " + build.resolve("gone"))
                    .hasLineCount(1);
        } finally {
            System.clearProperty(EjectCommand.BUILD_FOLDER);
        }
    }

    @Test
    void unsetsVariablesWithShellSpecificSyntax() {
        assertThat(run("env", "--unset", "--shell", "sh").out())
                .isEqualTo("unset E3FX_CLUSTER\nunset ETCDCTL_API\nunset ETCDCTL_ENDPOINTS\n"
                        + "unset E3FX_CONTROL_URL\nunset E3FX_CONTROL_TOKEN\n");
        assertThat(CommandRun.of(Map.of("SHELL", "/usr/bin/fish"), "env", "-u").out())
                .startsWith("set -e E3FX_CLUSTER\n");
        assertThat(run("env", "-u", "-s", "powershell").out())
                .startsWith("Remove-Item -ErrorAction Ignore Env:E3FX_CLUSTER\n");
    }

    @Test
    void doctorChecksClusterPorts() {
        CommandRun runResult = run("doctor", "demo");

        assertThat(runResult.out()).contains("java", "folder", "disk", "space", "open files");
        assertThat(runResult.out().lines().filter(line -> line.contains("free for etcd")))
                .hasSize(6);
        assertThat(run("doctor", "demo", "--json").out())
                .startsWith("[{\"check\":\"java\",\"verdict\":\"ok\",\"what\":\"Java ");
    }
}
