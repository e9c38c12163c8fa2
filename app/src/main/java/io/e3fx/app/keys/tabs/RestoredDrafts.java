package io.e3fx.app.keys.tabs;

import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.page.Page;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import javafx.util.Subscription;

/** Restores a cluster's drafts and notifies the user. */
public final class RestoredDrafts implements Drafts.Listener {

    private final Page page;
    private Subscription joined = Subscription.EMPTY;

    public RestoredDrafts(Page page) {
        this.page = page;
    }

    /** Restores the drafts and persists further edits. See {@link Drafts#join}. */
    public void open(String storageId, String clusterId) {
        joined = page.context()
                .drafts()
                .join(storageId, clusterId, page.cluster().editor(), this);
    }

    /**
     * Stops persisting this page's drafts. Another open page of the same cluster receives them. If there is none, they
     * stay on disk until the cluster is opened again.
     */
    public void close() {
        joined.unsubscribe();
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
        page.host()
                .warn(page.text("drafts.corrupt", count, page.context().drafts().home()));
    }
}
