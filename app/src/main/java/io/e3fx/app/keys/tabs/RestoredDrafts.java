package io.e3fx.app.keys.tabs;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Controls;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.util.Subscription;

/** Restores a connection's drafts, and offers those whose connection is in doubt. */
public final class RestoredDrafts implements Drafts.Listener {

    private final Page page;
    private final Drafts drafts;
    private final EditorViewModel editor;
    private final Banner banner = new Banner();
    private final Button review;
    private final Button dismiss;
    private Optional<Drafts.Membership> joined = Optional.empty();
    private List<Draft> unclaimed = List.of();

    public RestoredDrafts(Page page, Banners banners, Drafts drafts, EditorViewModel editor) {
        this.drafts = drafts;
        this.editor = editor;
        this.page = page;
        Controls ui = page.controls("unclaimed");
        review = ui.button(
                "review", () -> joined.ifPresent(store -> new UnclaimedDialog(page, unclaimed, store).show()));
        dismiss = ui.button("dismiss", banner::hide);
        banner.setId("unclaimed");
        banners.add(Banners.Source.DRAFTS, banner);
    }

    /** Restores the drafts and persists further edits, unless that has been done. See {@link Drafts#join}. */
    public void open(String storageId, String clusterId) {
        if (joined.isPresent()) {
            return;
        }
        joined = Optional.of(drafts.join(storageId, clusterId, page.host().ownership(page.cluster()), editor, this));
    }

    /** Follows an edit of the connections, after it has reached all tabs. */
    public void connectionsChanged() {
        page.context()
                .background()
                .mailbox()
                .post(() -> joined.ifPresent(store -> store.update(page.host().ownership(page.cluster()))));
    }

    /**
     * Stops persisting this page's drafts. Another open page of the same connection receives them. If there is none,
     * they stay on disk until the connection is opened again.
     */
    public void close() {
        joined.ifPresent(Subscription::unsubscribe);
        joined = Optional.empty();
    }

    @Override
    public void unclaimed(List<Draft> drafts) {
        if (drafts.isEmpty()) {
            banner.hide();
        } else if (!drafts.equals(unclaimed)) {
            banner.display(
                    Banner.Tone.INFO,
                    page.text("unclaimed.banner", drafts.size()),
                    page.text("unclaimed.reason"),
                    review,
                    dismiss);
        }
        unclaimed = drafts;
    }

    @Override
    public void warn(Drafts.StorageError storageError) {
        page.host()
                .warn(
                        switch (storageError) {
                            case Drafts.StorageError.NotWritten(String problem) ->
                                page.text("drafts.notSaved", problem);
                            case Drafts.StorageError.LimitExceeded(List<TreePath> keys) ->
                                page.text("drafts.overLimit", keys.size(), keys.getFirst());
                        });
    }

    @Override
    public void restored(List<TreePath> keys) {
        page.host().toast(page.text("drafts.restored", keys.size(), keys.getFirst()));
    }

    @Override
    public void corrupt(int count) {
        page.host().warn(page.text("drafts.corrupt", count, drafts.home()));
    }
}
