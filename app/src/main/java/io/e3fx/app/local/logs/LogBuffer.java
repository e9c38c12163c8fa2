package io.e3fx.app.local.logs;

import java.util.List;

/**
 * The retained tail of a log. Immutable.
 *
 * @param text whole lines, each ending in a newline
 */
record LogBuffer(String text) {

    /**
     * The maximum length of the retained text, enough for several thousand lines. The member's log file can be larger,
     * up to 4 MiB.
     */
    static final int MAX_CHARACTERS = 500_000;

    static final LogBuffer EMPTY = new LogBuffer("");

    /** Appends the lines, and drops the oldest ones if the text exceeds {@code MAX_CHARACTERS}. */
    LogBuffer with(List<String> lines) {
        if (lines.isEmpty()) {
            return this;
        }
        String all = text + String.join("\n", lines) + "\n";
        if (all.length() <= MAX_CHARACTERS) {
            return new LogBuffer(all);
        }
        int cut = all.indexOf('\n', all.length() - MAX_CHARACTERS - 1) + 1;
        return new LogBuffer(all.substring(cut == all.length() ? cut - MAX_CHARACTERS : cut));
    }
}
