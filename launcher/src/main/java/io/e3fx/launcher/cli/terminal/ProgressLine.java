package io.e3fx.launcher.cli.terminal;

import java.util.Locale;

/**
 * Shows the progress of a long command in one line of standard error. Prints nothing unless the console is a terminal.
 * Thread-safe.
 */
public final class ProgressLine implements AutoCloseable {

    /** How many keys pass between two updates while the total is unknown. */
    private static final int STEP_KEYS = 1000;

    private final Console console;
    private String shownVerb = "";
    private long shownStep;
    private int width;

    public ProgressLine(Console console) {
        this.console = console;
    }

    /**
     * Shows a line such as "Read 500 of 2,000 keys (25%)". It is redrawn only when the percentage or the verb changes,
     * so this may be called for each key.
     *
     * @param totalCount omitted from the line if it is below {@code doneCount}; pass 0 if it is unknown
     */
    public synchronized void show(String verb, long doneCount, long totalCount) {
        boolean hasTotal = totalCount > 0 && totalCount >= doneCount;
        long step = hasTotal ? 100 * doneCount / totalCount : -1 - doneCount / STEP_KEYS;
        if (console.isTerminal() && (step != shownStep || !verb.equals(shownVerb))) {
            shownVerb = verb;
            shownStep = step;
            draw(
                    hasTotal
                            ? String.format(Locale.ROOT, "%s %,d of %,d keys (%d%%)", verb, doneCount, totalCount, step)
                            : String.format(Locale.ROOT, "%s %,d keys", verb, doneCount));
        }
    }

    /** Shows a line such as "Recovering (25%)", for a share from 0 to 1. */
    public synchronized void show(String verb, double share) {
        long step = (long) (100 * share);
        if (console.isTerminal() && (step != shownStep || !verb.equals(shownVerb))) {
            shownVerb = verb;
            shownStep = step;
            draw(verb + " (" + step + "%)");
        }
    }

    /** Erases the line. Call this before printing anything else; the next {@link #show} draws it again. */
    public synchronized void clear() {
        if (width > 0) {
            draw("");
            shownVerb = "";
        }
    }

    @Override
    public void close() {
        clear();
    }

    private void draw(String text) {
        console.rawErr().print("\r" + text + " ".repeat(Math.max(0, width - text.length())) + "\r");
        console.rawErr().flush();
        width = text.length();
    }
}
