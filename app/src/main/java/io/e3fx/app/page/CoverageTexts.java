package io.e3fx.app.page;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.kv.KeyHistory.Coverage;

/** The UI texts that say how much of the revision history a search has covered. */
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
     * Returns the label of the search button. The button searches older history if there is any, and otherwise repeats
     * the search.
     */
    public static String action(Coverage coverage, Texts texts) {
        return texts.get(coverage.hasOlder() ? "past.further" : "past.again");
    }
}
