package io.e3fx.app.bench;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.FarTasks;
import io.e3fx.app.OneMember;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.api.FxRobot;

/**
 * Measures the commands and the app on real etcd behind a slow link, and the load that they put on a busy cluster.
 * See docs/CONTRIBUTING.md. Each test can run alone; it checks results, but not times.
 *
 * <p>{@code e3fx.bench.scales} lists the sizes to measure, in multiples of 62,000 keys with 2,000 leases. The commands
 * need GNU time, and the path of a built {@code e3fx} script in {@code e3fx.command}.
 *
 * <p>The link has a round trip of 150 ms and unlimited bandwidth. The commands' times are relative to
 * {@code etcdctl get --prefix}, and the app's are in round trips, including its CPU time.
 */
@ExtendWith(FxExtension.class)
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.MethodName.class)
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Needs({ETCD, ETCDCTL})
class DistanceBenchmark {

    private static final int DIRECTORIES = 60;
    private static final int KEYS_PER_DIRECTORY = 1_000;
    private static final int SERVICES = 2_000;
    private static final int IMPORTED = 10_000;
    private static final int VALUE_BYTES = 500;
    private static final int SMALL_VALUES = 200_000;
    private static final int LARGE_VALUES = 1_500;
    private static final int LOAD_KEYS = 100;
    private static final int LOAD_VALUE_BYTES = 10_000;
    private static final int LOAD_BATCHES_PER_SECOND = 10;
    private static final String LOGS_RESPONSE_SIZES = "--experimental-warning-apply-duration=1us";
    private static final Duration LONG = Duration.ofMinutes(10);

    private static final Map<Integer, FarEtcd> CLUSTERS = new HashMap<>();
    private static final MarkdownTable DISTANCE = new MarkdownTable();
    private static final MarkdownTable TRAFFIC = new MarkdownTable();
    private static final MarkdownTable MEMORY = new MarkdownTable();

    @TempDir
    static Path folder;

    /** A finished command. */
    private record Run(double seconds, long peakBytes, Path output) {}

    static IntStream scales() {
        return Stream.of(System.getProperty("e3fx.bench.scales", "1,10").split(","))
                .mapToInt(Integer::parseInt);
    }

    @AfterAll
    static void printTables() throws IOException {
        Stream.of(DISTANCE, TRAFFIC, MEMORY).forEach(System.out::print);
        for (FarEtcd etcd : CLUSTERS.values()) {
            etcd.close();
        }
    }

    @ParameterizedTest
    @MethodSource("scales")
    @EnabledIfSystemProperty(named = "e3fx.command", matches = ".+")
    void commands(int scale) throws Exception {
        FarEtcd etcd = cluster(scale);
        Path json = folder.resolve(scale + ".json");
        Path csv = folder.resolve(scale + ".csv");
        Path imported = Files.write(
                folder.resolve(scale + ".properties"),
                IntStream.range(0, IMPORTED * scale)
                        .mapToObj(number -> "/imported/key%06d=%s".formatted(number, "x".repeat(VALUE_BYTES)))
                        .toList());

        Run etcdctl = run(etcd, ETCDCTL.path(), "--command-timeout=10m", "get", "/", "--prefix", "-w", "json");
        report("`etcdctl get / --prefix -w json`", scale, etcdctl, etcdctl);
        assertThat(matches(etcdctl.output(), "\"count\":(\\d+)")).containsExactly(String.valueOf(keys(scale)));

        String e3fx = System.getProperty("e3fx.command");
        report("`export` to JSON", scale, run(etcd, e3fx, "export", json.toString(), "--include-leased"), etcdctl);
        assertThat(matches(json, "(item|instance)\\d")).hasSize(keys(scale));

        report("`export` to CSV, with TTLs", scale, run(etcd, e3fx, "export", csv.toString()), etcdctl);
        assertThat(matches(csv, "(item|instance)\\d")).hasSize(keys(scale));
        assertThat(matches(csv, "up.,(\\d+),")).hasSize(SERVICES * scale);

        Run du = run(etcd, e3fx, "du", "--json");
        report("`du`", scale, du, etcdctl);
        assertThat(matches(du.output(), "\"keys\":\\s*(\\d+)")).startsWith(String.valueOf(keys(scale)));

        report("`import` of 10,000 keys per 62,000", scale, run(etcd, e3fx, "import", imported.toString()), etcdctl);
        assertThat(etcd.deleteBelow("/imported")).isEqualTo(IMPORTED * scale);
    }

    @ParameterizedTest
    @MethodSource("scales")
    void app(int scale, FxRobot robot) throws Exception {
        FarEtcd etcd = cluster(scale);
        // An extra pass without latency loads and compiles the code, so that the measured passes show the link.
        boolean isFirst = scale == scales().findFirst().orElseThrow();
        for (Duration roundTrip :
                isFirst ? List.of(Duration.ZERO, FarTasks.ROUND_TRIP) : List.of(FarTasks.ROUND_TRIP)) {
            etcd.link().setRoundTrip(roundTrip);
            try (TimedApp app = new TimedApp(robot, folder)) {
                app.open(etcd);
                FarTasks tasks = new FarTasks(app.driver, app::time);
                Map<String, Double> rows = new LinkedHashMap<>();
                rows.put("a screen of directories in `/fleet`", tasks.listDirectories());
                rows.put("then their counts", tasks.countVisibleDirectories(KEYS_PER_DIRECTORY));
                rows.put("preview of deleting `/services`", tasks.previewDelete(SERVICES * scale));
                rows.put("preview of copying `/services`", tasks.previewCopy(SERVICES * scale));
                rows.put("first rows of Leases", tasks.showLeases());
                if (roundTrip.isPositive()) {
                    rows.forEach((row, count) -> DISTANCE.put("app: " + row, column(scale), "%.1f round trips", count));
                }
            }
        }
    }

    @Test
    void tabOnBusyCluster(FxRobot robot) throws Exception {
        try (FarEtcd etcd = new FarEtcd(folder.resolve("busy"));
                FarEtcd other = new FarEtcd(folder.resolve("other"))) {
            etcd.put("/config/shown", "before");
            try (TimedApp app = new TimedApp(robot, folder)) {
                app.open(etcd);
                app.driver.reveal("/config/shown");
                app.driver.await("the value", () -> app.driver.value().equals("before"));
                measureTraffic("a visible tab", etcd);
                etcd.put("/config/shown", "after");
                app.driver.await("the new value", LONG, () -> app.driver.value().equals("after"));
            }
            try (TimedApp app = new TimedApp(robot, folder)) {
                app.open(etcd);
                app.open(other);
                measureTraffic("a hidden tab", etcd);
            }
            Process watch = builder(etcd, ETCDCTL.path(), "watch", "/", "--prefix")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                measureTraffic("`etcdctl watch / --prefix`", etcd);
                assertThat(watch.isAlive()).isTrue();
            } finally {
                watch.destroy();
            }
            assertThat(etcd.deleteBelow("/load")).isEqualTo(LOAD_KEYS);
        }
    }

    @Test
    void findAmongLargeValues(FxRobot robot) throws Exception {
        try (FarEtcd etcd = new FarEtcd(
                        folder.resolve("large"), LOGS_RESPONSE_SIZES, "--snapshot-count=10", "--enable-pprof");
                TimedApp app = new TimedApp(robot, folder)) {
            etcd.fill(SMALL_VALUES, "/app/pods/%06d"::formatted, 1_000);
            etcd.fill(LARGE_VALUES, "/app/releases/%04d"::formatted, 300_000);
            etcd.put("/app/settings/needle", "a needle");
            long idleBytes = releaseMemory(etcd.member());
            app.open(etcd);
            app.driver.choose(SearchTool.OPEN);
            String found = String.format(Locale.ROOT, "1 match in %,d keys", SMALL_VALUES + LARGE_VALUES + 1);
            for (boolean readsValues : List.of(false, true)) {
                long logBytes = Files.size(etcd.member().logFile());
                AtomicLong peakBytes = new AtomicLong();
                app.driver
                        .robot()
                        .interact(() -> robot.lookup("#search-words")
                                .queryTextInputControl()
                                .setText(readsValues ? "a needle" : "needle"));
                if (readsValues) {
                    app.driver.click("#search-values");
                    app.driver.await("the search", () -> !app.driver.showsPartly(found));
                }
                app.driver.await(found, LONG, () -> {
                    peakBytes.accumulateAndGet(etcd.member().anonymousBytes(), Math::max);
                    return app.driver.showsPartly(found);
                });
                long largestBytes = matches(etcd.member().logFile(), logBytes, "[ \"]size:(\\d+)").stream()
                        .mapToLong(Long::parseLong)
                        .max()
                        .orElseThrow();
                String row = readsValues ? "Find in values" : "Find in names";
                MEMORY.put(row, "largest response, MiB", "%.1f", (double) largestBytes / (1 << 20));
                MEMORY.put(row, "member's memory before, MB", "%.0f", idleBytes / 1e6);
                MEMORY.put(row, "growth, MB", "%.0f", (peakBytes.get() - idleBytes) / 1e6);
            }
        }
    }

    /**
     * Makes etcd release the memory that the writes have taken, because reads would reuse it unnoticed. A restart drops
     * the Raft entries before the last snapshot, and Go returns garbage to the system gradually.
     *
     * @return the memory that remains
     */
    private static long releaseMemory(OneMember member) throws IOException, InterruptedException {
        member.restartGracefully();
        member.awaitReady();
        long before;
        do {
            before = member.anonymousBytes();
            URI.create(member.url() + "/debug/pprof/heap?gc=1")
                    .toURL()
                    .openStream()
                    .close();
            TimeUnit.SECONDS.sleep(2);
        } while (member.anonymousBytes() < before * 0.98);
        return member.anonymousBytes();
    }

    private static FarEtcd cluster(int scale) throws Exception {
        if (!CLUSTERS.containsKey(scale)) {
            FarEtcd etcd = new FarEtcd(folder.resolve("etcd" + scale));
            CLUSTERS.put(scale, etcd);
            etcd.fill(
                    DIRECTORIES * scale * KEYS_PER_DIRECTORY,
                    number -> FarTasks.fleetKey(number / KEYS_PER_DIRECTORY, number % KEYS_PER_DIRECTORY),
                    VALUE_BYTES);
            etcd.fillLeased(SERVICES * scale, FarTasks::serviceKey);
        }
        CLUSTERS.get(scale).link().setRoundTrip(FarTasks.ROUND_TRIP);
        return CLUSTERS.get(scale);
    }

    private static int keys(int scale) {
        return (DIRECTORIES * KEYS_PER_DIRECTORY + SERVICES) * scale;
    }

    private static String column(int scale) {
        return String.format(Locale.ROOT, "%,d keys", keys(scale));
    }

    private static void report(String row, int scale, Run run, Run etcdctl) {
        DISTANCE.put(
                row,
                column(scale),
                "%.1f\u00d7 (%.1f s, %.0f MB)",
                run.seconds() / etcdctl.seconds(),
                run.seconds(),
                run.peakBytes() / 1e6);
    }

    /** Writes 10 MB/s, and reports the bytes that cross the link in the five seconds after the first ten. */
    private static void measureTraffic(String row, FarEtcd etcd) throws Exception {
        write(etcd, Duration.ofSeconds(10));
        long startNanos = System.nanoTime();
        long before = etcd.link().responseBytes();
        long written = write(etcd, Duration.ofSeconds(5));
        long pulled = etcd.link().responseBytes() - before;
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        TRAFFIC.put(row, "written, MB/s", "%.1f", written / seconds / 1e6);
        TRAFFIC.put(row, "pulled, MB/s", "%.3f", pulled / seconds / 1e6);
        TRAFFIC.put(row, "pulled / written", "%.1f%%", 100.0 * pulled / written);
    }

    /** Returns the bytes that were written. */
    private static long write(FarEtcd etcd, Duration duration) throws Exception {
        long startNanos = System.nanoTime();
        long batches = duration.toSeconds() * LOAD_BATCHES_PER_SECOND;
        for (int batch = 1; batch <= batches; batch++) {
            etcd.fill(LOAD_KEYS, "/load/key%03d"::formatted, LOAD_VALUE_BYTES);
            TimeUnit.NANOSECONDS.sleep(startNanos + duration.toNanos() * batch / batches - System.nanoTime());
        }
        return batches * LOAD_KEYS * LOAD_VALUE_BYTES;
    }

    /** Runs a command that must succeed. */
    private static Run run(FarEtcd etcd, String... command) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Path errors = folder.resolve("errors");
        Path peak = folder.resolve("peak");
        ProcessBuilder builder =
                builder(etcd, command).redirectOutput(output.toFile()).redirectError(errors.toFile());
        builder.command().addAll(0, List.of("time", "--format=%M", "--output=" + peak));
        long startNanos = System.nanoTime();
        int status = builder.start().waitFor();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        assertThat(status)
                .as("%s: %s", List.of(command), Files.readString(errors))
                .isZero();
        return new Run(seconds, Long.parseLong(Files.readString(peak).strip()) << 10, output);
    }

    private static ProcessBuilder builder(FarEtcd etcd, String... command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.command().add("--endpoints=" + etcd.link().url());
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD") || name.startsWith("E3FX"));
        builder.environment().put("E3FX_HOME", folder.toString());
        builder.environment().put("XDG_CONFIG_HOME", folder.toString());
        return builder;
    }

    private static List<String> matches(Path file, String pattern) throws IOException {
        return matches(file, 0, pattern);
    }

    /** Returns the first group of each match. The file may be larger than the heap. */
    private static List<String> matches(Path file, long skippedBytes, String pattern) throws IOException {
        List<String> found = new ArrayList<>();
        Pattern compiled = Pattern.compile(pattern);
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(skippedBytes);
            String rest = "";
            for (byte[] chunk = in.readNBytes(1 << 20); chunk.length > 0; chunk = in.readNBytes(1 << 20)) {
                String text = rest + new String(chunk, StandardCharsets.ISO_8859_1);
                // No match contains the end of a line or of a JSON object.
                int end = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('}')) + 1;
                compiled.matcher(text).region(0, end).results().forEach(match -> found.add(match.group(1)));
                rest = text.substring(end);
            }
        }
        return found;
    }
}
