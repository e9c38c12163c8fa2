package io.e3fx.app.page;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.kv.KeyHistory.Coverage;

/** Describes how much of the history was searched. */
public final class CoverageTexts {

    private CoverageTexts() {}

    /** Returns a message that says what the history search may have missed; empty if the whole history was read. */
    public static String message(Coverage coverage, Texts texts) {
        String first = Texts.number(coverage.firstRevision());
        return texts.join(
                coverage.hasOlder() ? texts.get("past.searched", first, Texts.number(coverage.lastRevision())) : "",
                coverage.isCompacted() ? texts.get("past.since", Texts.number(coverage.firstRevision() - 1)) : "",
                coverage.isConfirmed() ? "" : texts.get("past.unconfirmed"));
    }

    /**
     * Returns the label of the button that searches older history, or that repeats the search if there is no older
     * history.
     */
    public static String action(Coverage coverage, Texts texts) {
        return texts.get(coverage.hasOlder() ? "past.further" : "past.again");
    }
}
