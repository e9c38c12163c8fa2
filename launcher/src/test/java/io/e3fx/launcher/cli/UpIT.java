package io.e3fx.launcher.cli;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.client.Bytes;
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
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code e3fx up} as a separate process, with three real members. */
@Tag("long")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class UpIT {

    private static final Duration ORPHANS_END = Duration.ofSeconds(5);
    private static final String SERVING = "Ctrl+C stops all members";
    private static final String CLOCK = "\\d\\d:\\d\\d:\\d\\d  ";
    private static final Pattern STARTED = Pattern.compile("etcd\\d: started, PID (\\d+)");
    private static final Pattern FOLLOWER = Pattern.compile("(etcd\\d) .*running, follower");
    private static final Pattern CURL = Pattern.compile("  curl -L (http://127\\.0\\.0\\.1:\\d+)(/\\S+)");

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    private Path output;
    private Process up;

    @BeforeEach
    void prepare() throws Exception {
        output = home.resolve("output");
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
        // Simulate the stale marker that an 'up --detach' leaves behind after a reboot.
        Files.writeString(folder.resolve("stay"), "stale\n");
        up = up();
    }

    @AfterEach
    void end() throws Exception {
        up.destroyForcibly().waitFor();
        awaitGone(members());
    }

    @Test
    void printsUsageExamplesAndStopsClusterOnSignal() throws Exception {
        awaitLine(SERVING);
        String printed = Files.readString(output);
        assertThat(printed).contains("Member", "etcd1", "etcd2", "etcd3", "leader", "--initial-cluster");
        assertThat(CURL.matcher(printed).results()).hasSize(3);
        Matcher curl = CURL.matcher(printed);
        assertThat(curl.find()).isTrue();
        try (V2Client client = new V2Client(List.of(Endpoint.parse(curl.group(1))))) {
            client.set("/foo", "Hello foo");
        }
        List<ProcessHandle> members = members();

        up.destroy();

        assertThat(up.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(up.exitValue()).isZero();
        assertThat(members).noneMatch(ProcessHandle::isAlive);
        assertThat(Files.readString(output)).contains("Stopped. The data is kept for the next 'up'.");
    }

    @Test
    void rejectsSecondUpCommandAndExitsOnDownCommand() throws Exception {
        awaitLine(SERVING);
        assertSecondUpIsRejectedInOneLine();

        assertThat(CommandRun.of(home, "down").status()).isZero();

        assertThat(up.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(up.exitValue()).isZero();
        assertThat(Files.readString(output))
                .endsWith("Stopped. The data is kept for the next 'up'.\n")
                .doesNotContain("Stopping the members");
    }

    @Test
    void membersExitWhenOwnerIsKilledAndKeepTheirData() throws Exception {
        awaitLine(SERVING);
        try (V2Client client = new V2Client(List.of(firstEndpoint()))) {
            client.set("/kept", "yes");
        }
        List<ProcessHandle> members = members();
        assertThat(members).hasSize(3);

        up.destroyForcibly().waitFor();
        up = up();

        awaitGone(members);
        awaitLine(SERVING);
        try (V2Client client = new V2Client(List.of(firstEndpoint()))) {
            assertThat(client.get("/kept").value().value()).contains(Bytes.of("yes"));
        }
    }

    @Test
    void reportsMemberCrashAndNewLeaderInOneLineEach() throws Exception {
        awaitLine(SERVING);
        int linesBefore = Files.readAllLines(output).size();
        List<String> followers = FOLLOWER.matcher(Files.readString(output))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(followers).hasSize(2);
        String victim = followers.getFirst();
        String next = followers.getLast();

        process(victim).destroyForcibly();
        awaitLine(victim + " was killed");
        assertThat(CommandRun.of(home, "lead", next).status()).isZero();
        awaitLine(next + " is the leader");

        List<String> printed = Files.readAllLines(output);
        assertThat(printed.subList(linesBefore, printed.size()))
                .satisfiesExactly(
                        line -> assertThat(line).matches(CLOCK + victim + " was killed"),
                        line -> assertThat(line).matches(CLOCK + next + " is the leader"));
    }

    @ParameterizedTest
    @CsvSource({"INT, 130", "TERM, 143"})
    void signalDuringStartupStopsMembersAndSetsExitStatus(String signal, int status) throws Exception {
        assumeThat(isIgnored(signal))
                .as("the user running the tests has " + signal + " ignored")
                .isFalse();
        awaitLine(": started, PID");

        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + up.pid())
                        .start()
                        .waitFor())
                .isZero();

        assertThat(up.waitFor(30, TimeUnit.SECONDS)).isTrue();
        String printed = Files.readString(output);
        assertThat(up.exitValue()).as(printed).isEqualTo(status);
        assertThat(members()).isEmpty();
        assertThat(printed)
                .endsWith("Stopped. The data is kept for the next 'up'.\n")
                .doesNotContain("e3fx: ");
    }

    @Test
    void writesSurviveKillingAllProcesses() throws Exception {
        awaitLine(SERVING);
        try (V2Client client = new V2Client(List.of(firstEndpoint()))) {
            client.set("/kept", "yes");
        }
        List<ProcessHandle> all = new ArrayList<>(members());
        assertThat(all).hasSize(3);
        all.add(up.toHandle());

        all.forEach(ProcessHandle::destroyForcibly);
        up.waitFor();
        up = up();

        awaitLine(SERVING);
        try (V2Client client = new V2Client(List.of(firstEndpoint()))) {
            assertThat(client.get("/kept", ReadOption.QUORUM).value().value()).contains(Bytes.of("yes"));
        }
    }

    @Test
    void pausedMemberExitsWhenOwnerIsKilled() throws Exception {
        awaitLine(SERVING);
        List<ProcessHandle> members = members();
        assertThat(members).hasSize(3);
        assertThat(CommandRun.of(home, "pause", "etcd1").status()).isZero();

        up.destroyForcibly().waitFor();

        awaitGone(members);
    }

    private void assertSecondUpIsRejectedInOneLine() throws Exception {
        Process second = builder().redirectErrorStream(true).start();

        assertThat(second.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(second.exitValue()).isEqualTo(1);
        assertThat(new String(second.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8))
                .startsWith(
                        "e3fx: this cluster is already running (process " + up.pid() + "): use it at http://127.0.0.1:")
                .hasLineCount(1);
    }

    private Process up() throws Exception {
        return builder()
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private ProcessBuilder builder() {
        ProcessBuilder builder = CommandProcess.builder(home, "up");
        // Set an etcd variable, to check that the members do not inherit it.
        builder.environment().put("ETCD_NAME", "other");
        return builder;
    }

    private Endpoint firstEndpoint() throws Exception {
        Matcher curl = CURL.matcher(Files.readString(output));
        assertThat(curl.find()).isTrue();
        return Endpoint.parse(curl.group(1));
    }

    private List<ProcessHandle> members() throws Exception {
        return STARTED.matcher(Files.readString(output))
                .results()
                .flatMap(found -> ProcessHandle.of(Long.parseLong(found.group(1))).stream())
                .toList();
    }

    private ProcessHandle process(String member) throws Exception {
        Matcher started = Pattern.compile(member + ": started, PID (\\d+)").matcher(Files.readString(output));
        assertThat(started.find()).isTrue();
        return ProcessHandle.of(Long.parseLong(started.group(1))).orElseThrow();
    }

    /** Returns whether this process and its children ignore the signal, as they do in a shell's background job. */
    private static boolean isIgnored(String signal) throws IOException {
        Path status = Path.of("/proc/self/status");
        int number = signal.equals("INT") ? 2 : 15;
        return Files.exists(status)
                && Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("SigIgn:"))
                        .map(line -> Long.parseUnsignedLong(line.substring(7).trim(), 16))
                        .anyMatch(ignored -> (ignored >> (number - 1) & 1) == 1);
    }

    private void awaitLine(String text) throws Exception {
        ClusterFixture.await(text + " in " + output, TIMEOUT, () -> {
            String printed = Files.readString(output);
            assertThat(up.isAlive()).as(printed).isTrue();
            return printed.contains(text);
        });
    }

    private static void awaitGone(List<ProcessHandle> members) throws Exception {
        ClusterFixture.await(
                "members exit with their owner",
                ORPHANS_END,
                () -> members.stream().noneMatch(ProcessHandle::isAlive));
    }
}
