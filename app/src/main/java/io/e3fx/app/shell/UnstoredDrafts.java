package io.e3fx.app.shell;

import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import javafx.stage.Window;

/** Asks before quitting loses drafts that cannot be written to disk. Confined to the FX thread. */
final class UnstoredDrafts {

    private final Window owner;
    private final Drafts drafts;
    private final PageContext context;

    /** Whether an earlier request to quit is waiting for the disk or for the user. */
    private boolean isWaiting;

    UnstoredDrafts(Window owner, Drafts drafts, PageContext context) {
        this.owner = owner;
        this.drafts = drafts;
        this.context = context;
    }

    void beforeQuitting(Runnable quit) {
        if (isWaiting) {
            return;
        }
        isWaiting = true;
        drafts.flush(keys -> {
            if (keys.isEmpty()) {
                isWaiting = false;
                quit.run();
                return;
            }
            Texts texts = context.texts();
            Form form = new Form(owner, Icon.WARNING, texts, "drafts.quit", keys.size())
                    .destructive()
                    .add(RequestDialog.paths(keys, texts))
                    .paragraph(texts.get("drafts.quit.reason", keys.size()));
            form.onClosed(() -> isWaiting = false);
            form.confirm(quit);
        });
    }
}
