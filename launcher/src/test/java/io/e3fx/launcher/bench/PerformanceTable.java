package io.e3fx.launcher.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Updates the tables in docs/performance.md with the results of benchmarks. Rows are added by hand and
 * identified by their first cell.
 */
final class PerformanceTable {
    private static final Path DOCUMENT = Path.of("..", "docs", "performance.md");
    private static final String BEGIN = "<!-- Figures written by the benchmarks -->";
    private static final String END = "<!-- End of it -->";

    private PerformanceTable() {}

    /** Writes a row with the benchmark results of e3fx and etcd. */
    static void write(String row, BenchResult ours, BenchResult etcd) throws IOException {
        writeCells(
                row,
                number("%,.0f", ours.perSecond()),
                number("%,.0f", etcd.perSecond()),
                number("%.2f", ours.perSecond() / etcd.perSecond()),
                number("%.1f", ours.p99Micros() / 1000),
                number("%.1f", etcd.p99Micros() / 1000));
    }

    /** Writes a row with one number each for e3fx and etcd, in the given format. */
    static void write(String row, String format, double ours, double etcd) throws IOException {
        writeCells(row, number(format, ours), number(format, etcd), number("%.2f", ours / etcd), "", "");
    }

    static String number(String format, double number) {
        return String.format(Locale.ROOT, format, number);
    }

    static void writeCells(String row, String... figures) throws IOException {
        System.out.println(row + " | " + String.join(" | ", figures));
        String text = Files.readString(DOCUMENT);
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IOException(DOCUMENT + " has no marks around its table");
        }
        List<String> lines = text.substring(begin, end).lines().toList();
        if (lines.stream().noneMatch(line -> line.startsWith("| " + row + " |"))) {
            throw new IOException(DOCUMENT + " has no row for: " + row);
        }
        String table = lines.stream()
                .map(line -> line.startsWith("| " + row + " |") ? line(line, figures) : line)
                .collect(Collectors.joining("\n", "", "\n"));
        Files.writeString(DOCUMENT, text.substring(0, begin) + table + text.substring(end));
    }

    private static String line(String before, String... figures) {
        List<String> cells = Arrays.asList(before.split("\\|", -1));
        for (int i = 0; i < figures.length; i++) {
            cells.set(i + 2, " " + figures[i] + " ");
        }
        return String.join("|", cells);
    }
}
