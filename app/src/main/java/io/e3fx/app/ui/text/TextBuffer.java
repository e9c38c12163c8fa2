package io.e3fx.app.ui.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * An editable text with its selection, folds and undo history. The text is never normalized, so an edit leaves all other
 * characters and line endings unchanged. Confined to the FX thread.
 */
public final class TextBuffer {

    /**
     * The text and its selection. Immutable.
     *
     * @param anchor the offset at which the selection was started
     * @param caret the cursor's offset, which is the other end of the selection
     */
    public record State(String text, int anchor, int caret) {

        /** Rejects offsets outside the text. */
        public State {
            if (Math.min(anchor, caret) < 0 || Math.max(anchor, caret) > text.length()) {
                throw new IllegalArgumentException("%d, %d of %d".formatted(anchor, caret, text.length()));
            }
        }

        /** The start of the selection, inclusive. */
        public int from() {
            return Math.min(anchor, caret);
        }

        /** The end of the selection, exclusive. */
        public int to() {
            return Math.max(anchor, caret);
        }

        public String selectedText() {
            return text.substring(from(), to());
        }

        /**
         * Maps the selection onto a reformatted copy of the text. Returns empty if the two texts differ in anything but
         * whitespace before the end of the selection.
         */
        public Optional<State> mappedTo(String other) {
            return offsetIn(other, anchor)
                    .flatMap(start -> offsetIn(other, caret).map(end -> new State(other, start, end)));
        }

        /**
         * Moves the selection to its text in another version, or to what has replaced that text. If that place is in
         * doubt, only the cursor remains.
         */
        State following(String other) {
            Edit edit = Edit.between(text, other);
            Optional<State> selected = anchor == caret ? Optional.empty() : selectionIn(other, edit);
            return selected.orElseGet(() -> {
                int cursor = following(other, edit, caret);
                return new State(other, cursor, cursor);
            });
        }

        private Optional<State> selectionIn(String other, Edit edit) {
            if (from() == 0 && to() == text.length()) {
                return Optional.of(selecting(other, 0, other.length()));
            }
            OptionalInt shift = selectionShift(other, edit);
            if (shift.isPresent()) {
                return Optional.of(selecting(other, from() + shift.getAsInt(), to() + shift.getAsInt()));
            }
            if (from() <= edit.at() && edit.at() + edit.removed().length() <= to()) {
                // Everything around the selection is unchanged.
                return Optional.of(selecting(other, from(), to() + other.length() - text.length()));
            }
            return fieldIn(other);
        }

        /** Finds the new value of a selected field, by the rest of its line. Its name must start only that line. */
        private Optional<State> fieldIn(String other) {
            String name = "\n" + text.substring(text.lastIndexOf('\n', from() - 1) + 1, from());
            String otherLines = "\n" + other;
            int lineEnd = CursorMovement.lineEnd(text, from());
            if (name.isBlank() || lineEnd < to() || count("\n" + text, name) != 1 || count(otherLines, name) != 1) {
                return Optional.empty();
            }
            String rest = text.substring(to(), lineEnd);
            int start = otherLines.indexOf(name) + name.length() - 1;
            int end = CursorMovement.lineEnd(other, start) - rest.length();
            return end > start && other.startsWith(rest, end)
                    ? Optional.of(selecting(other, start, end))
                    : Optional.empty();
        }

        private State selecting(String other, int start, int end) {
            return anchor < caret ? new State(other, start, end) : new State(other, end, start);
        }

        private OptionalInt selectionShift(String other, Edit edit) {
            int start = text.lastIndexOf('\n', from() - 1) + 1;
            int feed = text.indexOf('\n', to() - 1);
            String lines = "\n" + text.substring(start, feed < 0 ? text.length() : feed) + "\n";
            String otherLines = "\n" + other + "\n";
            if (count("\n" + text + "\n", lines) == 1 && count(otherLines, lines) == 1) {
                return OptionalInt.of(otherLines.indexOf(lines) - start);
            }
            boolean isBeforeEdit = to() <= edit.at();
            boolean isUntouched =
                    isBeforeEdit || from() >= edit.at() + edit.removed().length();
            if (isUntouched && count(text, selectedText()) == count(other, selectedText())) {
                return OptionalInt.of(isBeforeEdit ? 0 : other.length() - text.length());
            }
            return OptionalInt.empty();
        }

        /** Consecutive matches may share one character, as lines share a line feed. */
        private static int count(String text, String part) {
            int count = 0;
            int step = Math.max(1, part.length() - 1);
            for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + step)) {
                count++;
            }
            return count;
        }

        private int following(String other, Edit edit, int offset) {
            if (offset <= edit.at()) {
                return offset;
            }
            if (offset >= edit.at() + edit.removed().length()) {
                return offset + other.length() - text.length();
            }
            // The text has changed on both sides. Take the nearest equal line, or else the line with the same number.
            int start = text.lastIndexOf('\n', offset - 1) + 1;
            String line = "\n" + text.substring(start, CursorMovement.lineEnd(text, start));
            int guess = 0;
            for (int feed = text.indexOf('\n'); feed >= 0 && feed < start; feed = text.indexOf('\n', feed + 1)) {
                int next = other.indexOf('\n', guess);
                guess = next < 0 ? guess : next + 1;
            }
            int earlier = other.lastIndexOf(line, guess - 1) + 1;
            int later = other.indexOf(line, guess - 1) + 1;
            boolean isLaterNearer = later > 0 && (earlier == 0 || later - guess < guess - earlier);
            int found = isLaterNearer ? later : earlier;
            int lineStart = found > 0 ? found : guess;
            int moved =
                    Math.min(lineStart + offset - start, Math.max(lineStart, CursorMovement.lineEnd(other, lineStart)));
            return moved > 0 && moved < other.length() && Character.isLowSurrogate(other.charAt(moved))
                    ? moved - 1
                    : moved;
        }

        private Optional<Integer> offsetIn(String other, int offset) {
            int here = 0;
            int there = 0;
            while (here < offset) {
                if (text.regionMatches(here, other, there, 1)) {
                    here++;
                    there++;
                } else if (Character.isWhitespace(text.charAt(here))) {
                    here++;
                } else if (there < other.length() && Character.isWhitespace(other.charAt(there))) {
                    there++;
                } else {
                    return Optional.empty();
                }
            }
            return Optional.of(there);
        }
    }

    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State("", 0, 0));
    private final List<Consumer<Edit>> listeners = new ArrayList<>();
    private final ReadOnlyObjectWrapper<Folds> folds = new ReadOnlyObjectWrapper<>(Folds.NONE);
    private UndoHistory history = new UndoHistory();
    private double scrollTop;

    /** Whether the view is to go to {@link #scrollTop}, instead of to the cursor. */
    private boolean isScrollRestored;

    /** A text with its selection, its folds, its scroll position and its undo history, while another text is shown. */
    public static final class Place {
        private final State state;
        private final Folds folds;
        private final double scrollTop;
        private final UndoHistory history;

        private Place(State state, Folds folds, double scrollTop, UndoHistory history) {
            this.folds = folds;
            this.state = state;
            this.scrollTop = scrollTop;
            this.history = history;
        }

        public String text() {
            return state.text();
        }

        /** Returns this place with an undo history of its own. */
        public Place copy() {
            return new Place(state, folds, scrollTop, history.copy());
        }

        /** The number of characters that this holds in memory. */
        public long characters() {
            return text().length() + history.characters();
        }
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public String text() {
        return state.get().text();
    }

    /** Calls the listener for each edit, before the state is updated. Loading another text is not an edit. */
    public Subscription onEdit(Consumer<Edit> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Loads another text, moves the cursor to its start and clears the undo history. */
    public void show(String text) {
        history = new UndoHistory();
        isScrollRestored = false;
        set(new State(text, 0, 0), Folds.NONE);
    }

    /** Returns the current place. It shares the undo history, so the buffer must load a text before its next edit. */
    public Place place() {
        return new Place(state.get(), folds(), scrollTop, history);
    }

    /** Loads a text at an earlier place. If the text has changed since, the selection follows it and undo starts over. */
    public void show(String text, Place place) {
        boolean isSame = text.equals(place.text());
        history = isSame ? place.history : new UndoHistory();
        history.closeChange();
        scrollTop = place.scrollTop;
        isScrollRestored = true;
        if (isSame) {
            set(place.state, place.folds);
        } else {
            set(place.state.following(text), place.folds.after(Edit.between(place.text(), text), place.text()));
        }
    }

    /** Returns the scroll position that the view must restore, once. */
    OptionalDouble takeRestoredScroll() {
        boolean isDue = isScrollRestored;
        isScrollRestored = false;
        return isDue ? OptionalDouble.of(scrollTop) : OptionalDouble.empty();
    }

    void scrolled(double top) {
        scrollTop = top;
    }

    /** Selects the range between the two offsets, with the cursor at {@code caret}. Folds that hide them open. */
    public void select(int anchor, int caret) {
        isScrollRestored = false;
        history.closeChange();
        int length = text().length();
        set(new State(text(), Math.clamp(anchor, 0, length), Math.clamp(caret, 0, length)), folds());
    }

    private void set(State next, Folds nextFolds) {
        folds.set(nextFolds.showing(next));
        state.set(next);
    }

    ReadOnlyObjectProperty<Folds> foldsProperty() {
        return folds.getReadOnlyProperty();
    }

    Folds folds() {
        return folds.get();
    }

    /** Replaces the folds. If they hide an end of the selection, only the cursor remains, outside them. */
    void fold(Folds next) {
        folds.set(next);
        if (next.showing(state.get()).count() < next.count()) {
            int caret = next.visibleBefore(state.get().caret());
            select(caret, caret);
        }
    }

    /** Replaces a range as one undoable edit. */
    public void replace(int from, int to, String replacement) {
        replace(from, to, replacement, UndoHistory.Kind.OTHER);
    }

    /** Changes the text to {@code text} as one undoable edit. Only the part that differs is replaced. */
    public void change(String text) {
        Edit edit = Edit.between(text(), text);
        if (edit.size() > 0) {
            replace(edit.at(), edit.at() + edit.removed().length(), edit.inserted(), UndoHistory.Kind.OTHER);
        }
    }

    /** Replaces the selection with typed text. */
    void type(String typed) {
        State now = state.get();
        replace(now.from(), now.to(), typed, UndoHistory.Kind.TYPED);
    }

    /** Applies what a key has typed, together with its indentation. */
    void type(Change change) {
        apply(change, UndoHistory.Kind.TYPED);
    }

    /** Applies a command's change as one undoable edit. */
    void change(Change change) {
        apply(change, UndoHistory.Kind.OTHER);
    }

    /** Deletes the selection or, if there is none, the text between the cursor and the offset. */
    void delete(int offset) {
        State now = state.get();
        if (now.from() < now.to()) {
            replace(now.from(), now.to(), "", UndoHistory.Kind.OTHER);
        } else if (offset != now.caret()) {
            replace(
                    Math.min(offset, now.caret()),
                    Math.max(offset, now.caret()),
                    "",
                    offset < now.caret() ? UndoHistory.Kind.BACKWARD : UndoHistory.Kind.FORWARD);
        }
    }

    /** Makes the next edit an undo step of its own. */
    public void endUndoStep() {
        history.closeChange();
    }

    boolean canUndo() {
        return history.canUndo();
    }

    boolean canRedo() {
        return history.canRedo();
    }

    public void undo() {
        apply(history.undo());
    }

    public void redo() {
        apply(history.redo());
    }

    /** Returns the line ending to use for new lines: CRLF if the first line ends with CRLF, otherwise LF. */
    String lineEnd() {
        int feed = text().indexOf('\n');
        return feed > 0 && text().charAt(feed - 1) == '\r' ? "\r\n" : "\n";
    }

    private void replace(int from, int to, String replacement, UndoHistory.Kind kind) {
        apply(Change.of(text(), from, to, replacement, from + replacement.length()), kind);
    }

    private void apply(Change change, UndoHistory.Kind kind) {
        if (change.edit().size() > 0) {
            history.add(change.edit(), kind);
            apply(change);
        }
    }

    private void apply(Optional<Edit> edit) {
        edit.ifPresent(step -> {
            int caret = step.at() + step.inserted().length();
            apply(new Change(step, caret, caret));
        });
    }

    private void apply(Change change) {
        isScrollRestored = false;
        Edit edit = change.edit();
        String text = edit.applyTo(text());
        List.copyOf(listeners).forEach(listener -> listener.accept(edit));
        set(new State(text, change.anchor(), change.caret()), folds().after(edit, text()));
    }
}
