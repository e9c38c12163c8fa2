package io.e3fx.app.ui.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The undo and redo stacks. Consecutive keystrokes of the same kind are coalesced into one change. */
final class UndoHistory {

    /** The maximum number of changes in the history. No user would undo this many one by one. */
    static final int MAX_CHANGES = 10_000;

    /** The size limit of the history, enough to reformat the largest value a few times. Older changes are dropped. */
    static final long MAX_CHARACTERS = 32_000_000;

    /** How a change was made. Only changes of the same kind are coalesced. */
    enum Kind {
        TYPED,
        BACKWARD,
        FORWARD,
        OTHER
    }

    private record Step(Edit edit, Kind kind) {}

    private final Deque<Step> done = new ArrayDeque<>();
    private final Deque<Step> undone = new ArrayDeque<>();
    private long characters;
    private boolean isClosed;

    UndoHistory copy() {
        UndoHistory copy = new UndoHistory();
        copy.done.addAll(done);
        copy.undone.addAll(undone);
        copy.characters = characters;
        return copy;
    }

    long characters() {
        return characters;
    }

    /** Prevents the next edit from being coalesced with the last one, for example after the cursor has moved. */
    void closeChange() {
        isClosed = true;
    }

    void add(Edit edit, Kind kind) {
        undone.forEach(change -> characters -= change.edit().size());
        undone.clear();
        Optional<Edit> joined = isClosed || done.isEmpty() || done.getLast().kind() != kind
                ? Optional.empty()
                : joined(done.getLast().edit(), edit, kind);
        joined.ifPresent(_ -> characters -= done.removeLast().edit().size());
        Edit whole = joined.orElse(edit);
        done.addLast(new Step(whole, kind));
        characters += whole.size();
        isClosed = false;
        while (done.size() > MAX_CHANGES || (characters > MAX_CHARACTERS && done.size() > 1)) {
            characters -= done.removeFirst().edit().size();
        }
    }

    boolean canUndo() {
        return !done.isEmpty();
    }

    boolean canRedo() {
        return !undone.isEmpty();
    }

    /** Returns the edit that undoes the last change. */
    Optional<Edit> undo() {
        isClosed = true;
        if (done.isEmpty()) {
            return Optional.empty();
        }
        Step last = done.removeLast();
        undone.addLast(last);
        return Optional.of(last.edit().inverse());
    }

    /** Returns the edit that redoes the last undone change. */
    Optional<Edit> redo() {
        isClosed = true;
        if (undone.isEmpty()) {
            return Optional.empty();
        }
        Step last = undone.removeLast();
        done.addLast(last);
        return Optional.of(last.edit());
    }

    private static Optional<Edit> joined(Edit before, Edit now, Kind kind) {
        return switch (kind) {
            case TYPED ->
                now.removed().isEmpty()
                                && now.at() == before.at() + before.inserted().length()
                                && now.inserted().indexOf('\n') < 0
                        ? Optional.of(new Edit(before.at(), before.removed(), before.inserted() + now.inserted()))
                        : Optional.empty();
            case BACKWARD ->
                now.at() + now.removed().length() == before.at()
                        ? Optional.of(new Edit(now.at(), now.removed() + before.removed(), ""))
                        : Optional.empty();
            case FORWARD ->
                now.at() == before.at()
                        ? Optional.of(new Edit(now.at(), before.removed() + now.removed(), ""))
                        : Optional.empty();
            case OTHER -> Optional.empty();
        };
    }
}
