package io.e3fx.app.ui.text;

/**
 * The replacement of one range of a text. Immutable.
 *
 * @param at the offset of the range
 */
public record Edit(int at, String removed, String inserted) {

    /** Returns the edit that turns one text into the other, excluding their common prefix and suffix. */
    public static Edit between(String before, String after) {
        int maxLength = Math.min(before.length(), after.length());
        int head = 0;
        while (head < maxLength && before.charAt(head) == after.charAt(head)) {
            head++;
        }
        int tail = 0;
        while (tail < maxLength - head
                && before.charAt(before.length() - 1 - tail) == after.charAt(after.length() - 1 - tail)) {
            tail++;
        }
        return new Edit(
                head, before.substring(head, before.length() - tail), after.substring(head, after.length() - tail));
    }

    Edit inverse() {
        return new Edit(at, inserted, removed);
    }

    String applyTo(String text) {
        int end = at + removed.length();
        return new StringBuilder(text.length() + inserted.length() - removed.length())
                .append(text, 0, at)
                .append(inserted)
                .append(text, end, text.length())
                .toString();
    }

    /** The number of characters that this edit holds in memory. */
    long size() {
        return (long) removed.length() + inserted.length();
    }
}
