package io.e3fx.app.keys.browser;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The column widths that the user has set for a directory's table. The value column takes the remaining space.
 * Immutable.
 *
 * @param widths in pixels
 */
public record ColumnWidths(Map<Column, Double> widths) {

    /** The minimum column width, enough for a three-letter name. */
    static final double MIN_WIDTH = 40;

    /** The maximum column width. If a column were wider than any screen, the user could not drag its edge back. */
    static final double MAX_WIDTH = 4_000;

    /** A resizable column. */
    public enum Column {
        NAME,
        SIZE,
        TTL,
        MODIFIED
    }

    public ColumnWidths {
        EnumMap<Column, Double> bounded = new EnumMap<>(Column.class);
        widths.forEach((column, width) -> {
            if (Double.isFinite(width)) {
                bounded.put(column, Math.clamp(width, MIN_WIDTH, MAX_WIDTH));
            }
        });
        widths = Map.copyOf(bounded);
    }

    /** The default widths, which come from the stylesheet. */
    public static ColumnWidths defaults() {
        return new ColumnWidths(Map.of());
    }

    /** The column's width; absent if the stylesheet's default applies. */
    public Optional<Double> width(Column column) {
        return Optional.ofNullable(widths.get(column));
    }

    ColumnWidths with(Column column, double width) {
        EnumMap<Column, Double> next = new EnumMap<>(Column.class);
        next.putAll(widths);
        next.put(column, width);
        return new ColumnWidths(next);
    }
}
