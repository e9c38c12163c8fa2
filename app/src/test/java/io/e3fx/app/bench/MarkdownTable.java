package io.e3fx.app.bench;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A benchmark's figures. Rows and columns are in the order of their first use. */
final class MarkdownTable {

    private final Set<String> columns = new LinkedHashSet<>();
    private final Map<String, Map<String, String>> rows = new LinkedHashMap<>();

    /** Sets a cell, and prints it so that a long run shows its progress. */
    void put(String row, String column, String format, Object... values) {
        String cell = String.format(Locale.ROOT, format, values);
        columns.add(column);
        rows.computeIfAbsent(row, _ -> new LinkedHashMap<>()).put(column, cell);
        System.out.println(row + "; " + column + ": " + cell);
    }

    @Override
    public String toString() {
        if (rows.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("\n| | " + String.join(" | ", columns) + " |\n|---|");
        text.repeat("--:|", columns.size()).append('\n');
        rows.forEach((row, cells) -> {
            text.append("| ").append(row);
            columns.forEach(column -> text.append(" | ").append(cells.getOrDefault(column, "")));
            text.append(" |\n");
        });
        return text.toString();
    }
}
