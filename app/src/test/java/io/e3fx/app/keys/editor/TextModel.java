package io.e3fx.app.keys.editor;

import java.util.ArrayDeque;
import java.util.Deque;

/** What an editor should hold, as plain strings with LF line endings. It shares no code with the editor. */
final class TextModel {

    private final String unit;
    private final Deque<String> undone = new ArrayDeque<>();
    private final Deque<String> done = new ArrayDeque<>();
    private String text;
    private int anchor;
    private int caret;
    private Step last = Step.SINGLE;

    /** Consecutive keystrokes of typing or of deleting are one undo step. */
    enum Step {
        TYPING,
        DELETING,
        SINGLE
    }

    TextModel(String text, String unit) {
        this.text = text;
        this.unit = unit;
    }

    String text() {
        return text;
    }

    void endStep() {
        last = Step.SINGLE;
    }

    void move(int direction, boolean selects) {
        if (anchor != caret && !selects) {
            moveTo(direction < 0 ? from() : to(), false);
        } else {
            moveTo(direction < 0 && caret == 0 ? 0 : text.offsetByCodePoints(caret, direction), selects);
        }
    }

    void insert(String inserted, Step step) {
        change(text.substring(0, from()) + inserted + text.substring(to()), step);
        caret = from() + inserted.length();
        anchor = caret;
    }

    void enter() {
        endStep();
        insert("\n" + text.substring(lineStart(from()), from()).replaceFirst("[^ ].*", ""), Step.TYPING);
    }

    void backspace() {
        if (anchor != caret) {
            insert("", Step.SINGLE);
        } else if (caret > 0) {
            anchor = text.offsetByCodePoints(caret, -1);
            insert("", Step.DELETING);
        }
    }

    void tab(boolean isDeeper) {
        if (isDeeper && anchor == caret) {
            insert(unit, Step.TYPING);
            return;
        }
        String next = text;
        int first = lineStart(from());
        for (int at = Math.max(from(), to() - 1); at >= first; at = lineStart(at) - 1) {
            int start = lineStart(at);
            String rest = next.substring(start);
            String shifted = isDeeper
                    ? rest.replaceFirst("^(?!\n)", unit)
                    : rest.replaceFirst("^ {1," + unit.length() + "}", "");
            int growth = shifted.length() - rest.length();
            anchor = anchor > start ? Math.max(start, anchor + growth) : anchor;
            caret = caret > start ? Math.max(start, caret + growth) : caret;
            next = next.substring(0, start) + shifted;
        }
        if (!next.equals(text)) {
            change(next, Step.SINGLE);
        }
        endStep();
    }

    /** Undoes or redoes a step, and then moves the cursor to the start. */
    void travel(boolean isUndo) {
        Deque<String> source = isUndo ? done : undone;
        if (!source.isEmpty()) {
            (isUndo ? undone : done).push(text);
            text = source.pop();
        }
        moveTo(0, false);
    }

    private void change(String next, Step step) {
        if (step == Step.SINGLE || step != last) {
            done.push(text);
        }
        undone.clear();
        last = step;
        text = next;
    }

    private void moveTo(int offset, boolean selects) {
        caret = offset;
        anchor = selects ? anchor : offset;
        endStep();
    }

    private int lineStart(int offset) {
        return text.lastIndexOf('\n', offset - 1) + 1;
    }

    private int from() {
        return Math.min(anchor, caret);
    }

    private int to() {
        return Math.max(anchor, caret);
    }
}
