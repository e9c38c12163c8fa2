package io.e3fx.app.ui.text;

import java.util.List;

/**
 * Indents the lines of a text in its own style. Immutable.
 *
 * @param unit one level: a tab, or some spaces
 */
record Indentation(String unit) {

    private static final int DEFAULT_WIDTH = 2;
    private static final int MAX_WIDTH = 8;
    private static final int MAX_SAMPLED_LINES = 2_000;

    /** Detects the style. A text without a tab gets none, because it may turn out to be YAML. */
    static Indentation of(String text, boolean allowsTabs) {
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_SAMPLED_LINES)
                .toList();
        long withTabs = lines.stream().filter(line -> line.startsWith("\t")).count();
        long withSpaces = lines.stream().filter(line -> line.startsWith(" ")).count();
        boolean usesTabs = withSpaces == 0 ? text.contains("\t") : withTabs > withSpaces;
        return new Indentation(allowsTabs && usesTabs ? "\t" : " ".repeat(usualStep(lines)));
    }

    /** The most frequent increase from one line to the next. What follows a YAML list item is aligned, not indented. */
    private static int usualStep(List<String> lines) {
        int[] counts = new int[MAX_WIDTH + 1];
        int usual = DEFAULT_WIDTH;
        String previous = "";
        for (String line : lines) {
            int before = blanksEnd(previous, 0, previous.length(), false);
            int step = blanksEnd(line, 0, line.length(), false) - before;
            if (step > 0 && step <= MAX_WIDTH && !previous.startsWith("- ", before)) {
                counts[step]++;
                usual = counts[step] > counts[usual] ? step : usual;
            }
            previous = line;
        }
        return usual;
    }

    /** The indentation for the line that Enter starts at this offset. */
    static String before(String text, int offset, boolean allowsTabs) {
        int start = Math.min(offset, CursorMovement.lineStart(text, offset));
        return text.substring(start, blanksEnd(text, start, offset, allowsTabs));
    }

    static int blanksEnd(String text, int from, int limit, boolean withTabs) {
        int at = from;
        while (at < limit && (text.charAt(at) == ' ' || (withTabs && text.charAt(at) == '\t'))) {
            at++;
        }
        return at;
    }

    /** Adds or removes one level in the selected lines, or in the cursor's line. The same text stays selected. */
    TextBuffer.State shift(TextBuffer.State state, boolean isDeeper) {
        String text = state.text();
        int start = CursorMovement.lineStart(text, state.from());
        StringBuilder shifted = new StringBuilder(text.length()).append(text, 0, start);
        int anchor = state.anchor();
        int caret = state.caret();
        do {
            int feed = text.indexOf('\n', start);
            int next = feed < 0 ? text.length() : feed + 1;
            String added = isDeeper && CursorMovement.lineEnd(text, start) > start ? unit : "";
            int removed = isDeeper ? 0 : levelLength(text, start, next);
            shifted.append(added).append(text, start + removed, next);
            anchor += movement(state.anchor() - start, added.length(), removed);
            caret += movement(state.caret() - start, added.length(), removed);
            start = next;
        } while (start < state.to());
        return new TextBuffer.State(shifted.append(text, start, text.length()).toString(), anchor, caret);
    }

    /** How far an offset moves that is {@code distance} characters after the start of a shifted line. */
    private static int movement(int distance, int added, int removed) {
        return distance > 0 ? added - Math.min(distance, removed) : 0;
    }

    private int levelLength(String text, int start, int end) {
        int width = unit.equals("\t") ? Columns.TAB : unit.length();
        return text.startsWith("\t", start) ? 1 : blanksEnd(text, start, Math.min(end, start + width), false) - start;
    }
}
