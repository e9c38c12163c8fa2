package io.e3fx.app.ui.diff;

import io.e3fx.app.format.DiffTexts;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.Difference.Row;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;

/**
 * Builds a text for a ticket or a review, with the line diff of each key. Kubernetes' Secrets are masked. The text says
 * what it omits to fit the clipboard. Not thread-safe.
 */
public final class DiffReport {
    static final int MAX_CHARS = 1_000_000;
    private static final int MAX_LINES_PER_KEY = 2_000;

    private final Texts texts;
    private final int totalCount;
    private final StringBuilder text = new StringBuilder();
    private int keyCount;

    /** Starts a report about this many keys. */
    public DiffReport(String heading, int totalCount, Texts texts) {
        this.texts = texts;
        this.totalCount = totalCount;
        text.append(heading).append('\n');
    }

    /** Whether the remaining keys are only counted. */
    public boolean isFull() {
        return text.length() >= MAX_CHARS;
    }

    /** Adds a key, unless the report is full. May be slow. */
    public void add(String title, Bytes before, Bytes after) {
        if (isFull()) {
            return;
        }
        keyCount++;
        text.append('\n').append(title).append('\n');
        DiffTexts sides = DiffTexts.of(before, after, Disclosure.NONE);
        for (Row row : Difference.between(sides.before(), sides.after())
                .first(MAX_LINES_PER_KEY)
                .rows()) {
            text.append(line(row)).append('\n');
        }
    }

    private String line(Row row) {
        return switch (row) {
            case Row.Line line ->
                switch (line.sign()) {
                    case SAME -> "  " + line.text();
                    case ADDED -> "+ " + line.text();
                    case REMOVED -> "- " + line.text();
                };
            case Row.Gap(int count) -> "@@ " + texts.get("compare.gap", count);
            case Row.Rest(int count) -> "@@ " + texts.get("compare.more", count);
            case Row.NoNewline _ -> "\\ " + texts.get("compare.noEnd");
        };
    }

    /** Returns the text, which ends with the remarks if there are any. */
    public String finish(String remarks) {
        String end = texts.join(omission(), remarks);
        return end.isEmpty() ? text.toString() : text + "\n" + end + "\n";
    }

    /** Says how many keys did not fit; empty if all did. */
    public String omission() {
        return texts.ifAny("diffReport.omitted", totalCount - keyCount);
    }
}
