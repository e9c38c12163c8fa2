package io.e3fx.launcher.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A text table whose columns are as wide as their widest cell. Confined to one thread. */
public final class Table {

    private static final String GAP = "   ";

    public record Cell(String text, Optional<AnsiColours.Tone> tone) {
        public Cell {
            text = TerminalText.cell(text);
        }

        public static Cell of(String text) {
            return new Cell(text, Optional.empty());
        }

        public static Cell of(String text, AnsiColours.Tone tone) {
            return new Cell(text, Optional.of(tone));
        }
    }

    private final List<Cell> headings;
    private final List<List<Cell>> rows = new ArrayList<>();

    public Table(String... headings) {
        this.headings = List.of(headings).stream()
                .map(text -> Cell.of(text, AnsiColours.Tone.STRONG))
                .toList();
    }

    /** Adds a row, which must have one cell per heading. */
    public void row(List<Cell> cells) {
        if (cells.size() != headings.size()) {
            throw new IllegalArgumentException(cells.size() + " cells for " + headings.size() + " columns");
        }
        rows.add(List.copyOf(cells));
    }

    /** Adds a row without colours. */
    public void row(String... texts) {
        row(List.of(texts).stream().map(Cell::of).toList());
    }

    /** Returns the heading line, a line of dashes, and one line per row. */
    public List<String> lines(AnsiColours colours) {
        List<Integer> widths = new ArrayList<>();
        for (int column = 0; column < headings.size(); column++) {
            int widest = width(headings.get(column));
            for (List<Cell> row : rows) {
                widest = Math.max(widest, width(row.get(column)));
            }
            widths.add(widest);
        }
        int whole = widths.stream().mapToInt(w -> w + GAP.length()).sum() - GAP.length();
        List<String> lines = new ArrayList<>();
        lines.add(line(headings, widths, colours));
        lines.add(colours.paint(AnsiColours.Tone.FAINT, "-".repeat(whole)));
        rows.forEach(row -> lines.add(line(row, widths, colours)));
        return lines;
    }

    private static String line(List<Cell> cells, List<Integer> widths, AnsiColours colours) {
        StringBuilder line = new StringBuilder();
        int missing = 0;
        for (int column = 0; column < cells.size(); column++) {
            Cell cell = cells.get(column);
            if (!cell.text().isEmpty()) {
                line.append(" ".repeat(missing));
                missing = 0;
                line.append(cell.tone()
                        .map(tone -> colours.paint(tone, cell.text()))
                        .orElse(cell.text()));
            }
            missing += widths.get(column) - width(cell) + GAP.length();
        }
        return line.toString();
    }

    private static int width(Cell cell) {
        return cell.text().codePointCount(0, cell.text().length());
    }
}
