package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * The goals of docs/performance.md, each identified by the first cell of its row. A miss fails the benchmark, unless that
 * row says "not met". Times are in milliseconds, and other figures in the unit of the row.
 */
public enum Goal {
    VALUE_OPENING_STALL("stall while a value of 1 MiB opens", 100),
    VALUE_STALL("stall while you scroll, type or search in that value", 100),
    JSON_OPENING("open 1 MiB of one-line JSON, formatted", 300),
    JSON_COMPARISON("compare two versions of that JSON", 300),
    ARRAY_COMPARISON("compare two arrays of 10,000 changed elements", 300),
    TREE_LOADING_STALL("stall while the tree alone loads up to a million keys", 300),
    TREE_STALL("stall of that tree while you scroll, or at 1,000 events/s", 100),
    FIRST_TAB_STALL("stall while the first cluster tab opens", 300),
    WINDOW_LOADING_STALL("stall while the whole app loads 100,000 keys", 300),
    WINDOW_SCROLLING_STALL("stall while you scroll through those keys", 100),
    WINDOW_EVENTS_STALL("stall of the whole app at 1,000 events/s", 100),
    LISTING("first rows, or first match of a path in Find, among a million keys", 200, 2),
    SORTING("read 10,000 rows and sort them by a JSON field", 300, 2),
    CLOSED_TABS("heap that 20 closed tabs leave behind", 30),
    NEXT_KEY_NODES("nodes added to the scene when you select the next key", 60),
    IDLE_MEMORY("memory after three saves of 1 MiB, relative to that after connecting", 160),
    IDLE_REQUESTS("requests of a minimized tab with three members", 60),
    IDLE_CPU("CPU use of a minimized app", 1),
    PUTS_DURING_DELETE("p99 of another client's puts while a million keys are deleted in batches", 1_000),
    RECOVERY("recover a database of 1 GB", 0, 3),
    KUBERNETES_EXPORT("export one of 1,000 Kubernetes namespaces from a backup of 985 MB", 0, 2);

    private static final Path DOCUMENT = Path.of("..", "docs", "performance.md");

    private final String row;
    private final int allowance;
    private final int referenceFactor;

    Goal(String row, int limit) {
        this(row, limit, 0);
    }

    Goal(String row, int allowance, int referenceFactor) {
        this.row = row;
        this.allowance = allowance;
        this.referenceFactor = referenceFactor;
    }

    /** Checks the longest stall. */
    public void check(Stalls stalls) {
        check(stalls.longest().toNanos() / 1e6);
    }

    public void check(double measured) {
        check(measured, 0);
    }

    /** Checks a goal whose limit depends on {@code reference}, the time of the program that its row compares with. */
    public void check(double measured, double reference) {
        double limit = referenceFactor * reference + allowance;
        System.out.printf(
                Locale.ROOT,
                "goal %s: %s: %.1f, limit %.1f%n",
                measured <= limit ? "met" : "NOT MET",
                row,
                measured,
                limit);
        if (!isListedAsNotMet()) {
            assertThat(measured).as(row).isLessThanOrEqualTo(limit);
        }
    }

    /** Like {@link #check(Stalls)}, but three times the limit fails even if the goal is listed as not met. */
    public void checkWithRegressionBound(Stalls stalls) {
        check(stalls);
        assertThat(stalls.longest().toMillis())
                .as("regression bound of the %s", row)
                .isLessThan(3L * allowance);
    }

    public static double median(long[] rounds) {
        return Arrays.stream(rounds).asDoubleStream().sorted().toArray()[rounds.length / 2];
    }

    private boolean isListedAsNotMet() {
        try {
            return Files.readAllLines(DOCUMENT).stream()
                    .filter(line -> line.startsWith("| " + row + " |"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(DOCUMENT + " has no row for: " + row))
                    .contains("| not met");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
