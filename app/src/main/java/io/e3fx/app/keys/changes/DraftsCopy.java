package io.e3fx.app.keys.changes;

import io.e3fx.app.keys.editor.DraftTransaction;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.diff.DiffReport;

/** Copies the diffs of drafts to the clipboard, for a review. Confined to the FX thread. */
public final class DraftsCopy {

    private DraftsCopy() {}

    public static void copy(Page page, DraftTransaction drafts) {
        String cluster = page.host().title(page.cluster());
        drafts.report(
                cluster,
                page.context().texts(),
                report -> show(page, report, drafts.keys().size()));
    }

    private static void show(Page page, DiffReport report, int count) {
        page.host().copy(report.finish(""), page.text("drafts.copied", count));
        if (!report.omission().isEmpty()) {
            page.host().advise(report.omission());
        }
    }
}
