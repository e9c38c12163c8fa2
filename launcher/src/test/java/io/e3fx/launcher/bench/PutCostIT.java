package io.e3fx.launcher.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.StartedMembers;
import io.e3fx.launcher.cluster.spec.StartedMembers.Program;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Measures the cost of one PUT on three members. Uses counts instead of timings, to be reliable on a busy machine. */
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the threads are counted in /proc")
class PutCostIT {
    private static final int WARM_UP = 1_000;
    private static final int PUTS = 1_000;

    private static final double MAX_SWITCHES = 60;
    private static final double MAX_SYNCS = 3.2;
    private static final double MAX_KIB = 180;

    private static final Pattern SYNCS = Pattern.compile("(?m)^etcd_disk_wal_fsync_duration_seconds_count (\\d+)");
    private static final Pattern ALLOCATED = Pattern.compile(" allocated=(\\d+)([BKMG]) ");

    @Test
    void putStaysWithinContextSwitchFsyncAndAllocationLimits(@TempDir Path folder) throws Exception {
        try (StartedMembers members = StartedMembers.start(Program.E3FX, folder)) {
            Endpoint member = members.endpoints().getFirst();
            HttpConnection.awaitWrite(member);
            try (HttpConnection connection = new HttpConnection(member)) {
                put(connection, WARM_UP);
                Cost before = Cost.of(members);
                put(connection, PUTS);
                Cost perPut = Cost.of(members).since(before).each(PUTS);
                assertThat(perPut.switches).as("%s", perPut).isLessThan(MAX_SWITCHES);
                assertThat(perPut.syncs).as("%s", perPut).isLessThan(MAX_SYNCS);
                assertThat(perPut.kibibytes).as("%s", perPut).isLessThan(MAX_KIB);
            }
        }
    }

    private static void put(HttpConnection connection, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            assertThat(connection.exchange("PUT", "/v2/keys/cost/" + i % 100, "value=" + i) / 100)
                    .isEqualTo(2);
        }
    }

    /**
     * Cumulative counters of all members.
     *
     * @param switches the number of voluntary context switches
     * @param syncs the number of log fsyncs
     * @param kibibytes the amount of heap allocated
     */
    private record Cost(double switches, double syncs, double kibibytes) {
        static Cost of(StartedMembers members) throws IOException, InterruptedException {
            double switches = 0;
            double kibibytes = 0;
            for (long pid : members.pids()) {
                switches += switchesOf(pid);
                kibibytes += allocated(ProcessFootprint.jcmd(pid, "Thread.print", "-e"));
            }
            double syncs = 0;
            for (Endpoint member : members.endpoints()) {
                syncs += syncsOf(member.uri());
            }
            return new Cost(switches, syncs, kibibytes);
        }

        Cost since(Cost before) {
            return new Cost(switches - before.switches, syncs - before.syncs, kibibytes - before.kibibytes);
        }

        Cost each(int count) {
            return new Cost(switches / count, syncs / count, kibibytes / count);
        }
    }

    private static long switchesOf(long pid) throws IOException {
        long sum = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads) {
                try {
                    sum += Files.readAllLines(thread.resolve("status")).stream()
                            .filter(line -> line.startsWith("voluntary_ctxt_switches"))
                            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                            .sum();
                } catch (NoSuchFileException _) {
                    // The thread has exited in the meantime.
                }
            }
        }
        return sum;
    }

    private static double allocated(String threads) {
        return ALLOCATED
                .matcher(threads)
                .results()
                .mapToDouble(PutCostIT::kibibytes)
                .sum();
    }

    private static double kibibytes(MatchResult allocated) {
        double amount = Double.parseDouble(allocated.group(1));
        return switch (allocated.group(2)) {
            case "B" -> amount / 1024;
            case "K" -> amount;
            case "M" -> amount * 1024;
            default -> amount * 1024 * 1024;
        };
    }

    private static double syncsOf(URI member) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            String metrics = http.send(
                            HttpRequest.newBuilder(member.resolve("/metrics")).build(), BodyHandlers.ofString())
                    .body();
            return SYNCS.matcher(metrics)
                    .results()
                    .mapToDouble(match -> Double.parseDouble(match.group(1)))
                    .sum();
        }
    }
}
