package io.e3fx.app.ui.diff;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import java.util.ArrayList;
import java.util.List;

/**
 * The words that differ between a changed line and its counterpart. Immutable.
 *
 * @param before the ranges in the old line
 * @param after the ranges in the new line
 */
record Marks(List<Span> before, List<Span> after) {

    /**
     * The maximum length of a line that gets a word diff. A diff of longer lines would be slow to compute and to
     * display.
     */
    static final int MAX_CHARACTERS = 2_000;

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

    /** Returns the differing words of two lines; none if the lines have less than a third in common. */
    static Marks between(String before, String after) {
        if (before.length() > MAX_CHARACTERS || after.length() > MAX_CHARACTERS) {
            return NONE;
        }
        List<String> old = words(before);
        List<String> now = words(after);
        List<Span> removed = new ArrayList<>();
        List<Span> added = new ArrayList<>();
        for (AbstractDelta<String> delta :
                DiffUtils.diff(old, now, new MyersDiffWithLinearSpace<>()).getDeltas()) {
            add(removed, span(old, delta.getSource()));
            add(added, span(now, delta.getTarget()));
        }
        int same = before.length()
                - removed.stream().mapToInt(span -> span.to() - span.from()).sum();
        return same * 3 < Math.max(before.length(), after.length()) ? NONE : new Marks(removed, added);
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

    private static Span span(List<String> words, Chunk<String> chunk) {
        int from = length(words.subList(0, chunk.getPosition()));
        return new Span(from, from + length(chunk.getLines()));
    }

    private static int length(List<String> words) {
        return words.stream().mapToInt(String::length).sum();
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
