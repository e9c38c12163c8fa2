package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueLines;
import io.e3fx.app.ui.text.Edit;
import java.util.ArrayList;
import java.util.List;

/**
 * The words that differ between a changed line and its counterpart. Immutable.
 *
 * @param before the ranges in the old line
 * @param after the ranges in the new line
 */
record Marks(List<Span> before, List<Span> after) {

    /** A longer line does not fit a few rows, so its marks are needed to find the change. */
    static final int MAX_SHORT_LINE = 300;

    /** The most words, old plus new, that are diffed exactly. */
    private static final int MAX_EXACT_WORDS = 1_000;

    /** The maximum number of line pairs per hunk that get a word diff. Further pairs are not highlighted. */
    static final int MAX_PAIRS = 1_000;

    private static final Marks NONE = new Marks(List.of(), List.of());

    /** A half-open range of characters. */
    record Span(int from, int to) {}

    Marks {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    /** Compares the lines pairwise, up to the end of the shorter list. */
    static List<Marks> of(List<String> before, List<String> after) {
        int pairs = Math.min(Math.min(before.size(), after.size()), MAX_PAIRS);
        List<Marks> marks = new ArrayList<>(pairs);
        for (int pair = 0; pair < pairs; pair++) {
            marks.add(between(ValueLines.text(before.get(pair)), ValueLines.text(after.get(pair))));
        }
        return marks;
    }

    /** Returns the differing words of two lines; none if short lines have less than a third in common. */
    static Marks between(String before, String after) {
        List<String> old = words(before);
        List<String> now = words(after);
        int[] oldStarts = starts(old);
        int[] newStarts = starts(now);
        List<Span> removed = new ArrayList<>();
        List<Span> added = new ArrayList<>();
        for (ValueLines.Hunk hunk : ValueLines.hunks(old, now, MAX_EXACT_WORDS)) {
            add(removed, new Span(oldStarts[hunk.from()], oldStarts[hunk.to()]));
            add(added, new Span(newStarts[hunk.newFrom()], newStarts[hunk.newTo()]));
        }
        int longer = Math.max(before.length(), after.length());
        if (longer > MAX_SHORT_LINE) {
            return new Marks(narrowed(removed, before, after), narrowed(added, after, before));
        }
        int same = before.length()
                - removed.stream().mapToInt(span -> span.to() - span.from()).sum();
        return same * 3 < longer ? NONE : new Marks(removed, added);
    }

    /**
     * Limits the spans to the range in which the lines differ, because one word can be a whole line of base64. A line
     * that only lacks something gets an empty span at that place.
     */
    private static List<Span> narrowed(List<Span> spans, String line, String other) {
        Edit edit = Edit.between(line, other);
        int from = edit.at() > 0 && Character.isHighSurrogate(line.charAt(edit.at() - 1)) ? edit.at() - 1 : edit.at();
        int end = edit.at() + edit.removed().length();
        int to = end < line.length() && Character.isLowSurrogate(line.charAt(end)) ? end + 1 : end;
        List<Span> inside = spans.stream()
                .map(span -> span.to() - span.from() > MAX_SHORT_LINE
                        ? new Span(Math.max(span.from(), from), Math.min(span.to(), to))
                        : span)
                .filter(span -> span.from() < span.to())
                .toList();
        return inside.isEmpty() ? List.of(new Span(from, to)) : inside;
    }

    private static int[] starts(List<String> words) {
        int[] starts = new int[words.size() + 1];
        for (int i = 0; i < words.size(); i++) {
            starts[i + 1] = starts[i] + words.get(i).length();
        }
        return starts;
    }

    /** Splits the line into runs of letters and digits. Any other character is a token of its own. */
    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        int from = 0;
        while (from < line.length()) {
            int to = from + 1;
            if (isWord(line, from)) {
                while (to < line.length() && isWord(line, to)) {
                    to++;
                }
            } else if (Character.isHighSurrogate(line.charAt(from)) && to < line.length()) {
                to++;
            }
            words.add(line.substring(from, to));
            from = to;
        }
        return words;
    }

    private static boolean isWord(String line, int index) {
        return Character.isLetterOrDigit(line.charAt(index)) || line.charAt(index) == '_';
    }

    private static void add(List<Span> spans, Span span) {
        if (span.from() == span.to()) {
            return;
        }
        if (!spans.isEmpty() && spans.getLast().to() == span.from()) {
            spans.add(new Span(spans.removeLast().from(), span.to()));
        } else {
            spans.add(span);
        }
    }
}
