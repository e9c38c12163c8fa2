package io.e3fx.app.ui.text;

import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The folded blocks of a text. A fold runs from the end of its header line to the end of its last hidden line, both
 * before the line terminator. Folds may be nested, and are sorted by their start. Immutable.
 */
final class Folds {

    static final Folds NONE = new Folds(new int[0], new int[0]);

    private final int[] from;
    private final int[] to;

    /** Takes ownership of the arrays. */
    Folds(int[] from, int[] to) {
        this.from = from;
        this.to = to;
    }

    int count() {
        return from.length;
    }

    int from(int number) {
        return from[number];
    }

    int to(int number) {
        return to[number];
    }

    /** Whether the line that ends at this offset is folded. */
    boolean startsAt(int lineEnd) {
        return Arrays.binarySearch(from, lineEnd) >= 0;
    }

    Folds with(int start, int end) {
        int found = Arrays.binarySearch(from, start);
        return found >= 0 ? this : new Folds(inserted(from, -found - 1, start), inserted(to, -found - 1, end));
    }

    private static int[] inserted(int[] values, int index, int value) {
        int[] more = Arrays.copyOf(values, values.length + 1);
        System.arraycopy(values, index, more, index + 1, values.length - index);
        more[index] = value;
        return more;
    }

    /** Opens the fold of the line that ends at this offset. The folds inside it stay closed. */
    Folds without(int lineEnd) {
        return opening(number -> from[number] == lineEnd);
    }

    /** Opens the folds that hide an end of the selection, unless that is the whole text. */
    Folds showing(TextBuffer.State state) {
        if (state.from() == 0 && state.to() == state.text().length()) {
            return this;
        }
        return opening(number -> hides(number, state.anchor()) || hides(number, state.caret()));
    }

    /** Opens the folds whose text or line breaks are in the range, apart from those that are selected. */
    Folds showing(int start, int end, TextBuffer.State state) {
        return opening(number -> {
            boolean isSelected = state.from() <= from[number] && to[number] <= state.to();
            boolean hasOwnHeader = start <= from[number];
            boolean isTouched = hasOwnHeader ? end > from[number] : start <= to[number];
            return isTouched && !isSelected;
        });
    }

    /** Returns the offset, or the end of the header line if it is hidden. */
    int visibleBefore(int offset) {
        int number = outermostAt(offset);
        return number < 0 ? offset : from[number];
    }

    /** Returns the offset, or the start of the next visible line if it is hidden and there is one. */
    int visibleAfter(String text, int offset) {
        int number = outermostAt(offset);
        if (number < 0) {
            return offset;
        }
        int feed = text.indexOf('\n', to[number]);
        return feed < 0 ? from[number] : visibleAfter(text, feed + 1);
    }

    private int outermostAt(int offset) {
        for (int number = 0; number < from.length && from[number] < offset; number++) {
            if (hides(number, offset)) {
                return number;
            }
        }
        return -1;
    }

    private boolean hides(int number, int offset) {
        return from[number] < offset && offset <= to[number];
    }

    /** Returns the folds after an edit of {@code text}. A fold opens if its text changes, or its header is split or joined. */
    Folds after(Edit edit, String text) {
        if (from.length == 0) {
            return this;
        }
        int end = edit.at() + edit.removed().length();
        boolean changesLines = hasBreak(edit.removed()) || hasBreak(edit.inserted());
        boolean isInLine = end > 0 && text.charAt(end - 1) != '\n';
        int brokenHeader = changesLines && isInLine ? CursorMovement.lineEnd(text, end) : -1;
        Folds kept = opening(number -> from[number] == brokenHeader || (end > from[number] && edit.at() <= to[number]));
        int shift = edit.inserted().length() - edit.removed().length();
        return new Folds(shifted(kept.from, end, shift), shifted(kept.to, end, shift));
    }

    private static boolean hasBreak(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }

    private static int[] shifted(int[] offsets, int start, int shift) {
        int[] moved = new int[offsets.length];
        Arrays.setAll(moved, number -> offsets[number] >= start ? offsets[number] + shift : offsets[number]);
        return moved;
    }

    private Folds opening(IntPredicate opens) {
        int[] keptFrom = new int[from.length];
        int[] keptTo = new int[from.length];
        int count = 0;
        for (int number = 0; number < from.length; number++) {
            if (!opens.test(number)) {
                keptFrom[count] = from[number];
                keptTo[count] = to[number];
                count++;
            }
        }
        return count == from.length ? this : new Folds(Arrays.copyOf(keptFrom, count), Arrays.copyOf(keptTo, count));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Folds folds && Arrays.equals(from, folds.from) && Arrays.equals(to, folds.to);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(from) + Arrays.hashCode(to);
    }
}
