package io.e3fx.app.keys.tabs;

import io.e3fx.app.session.connection.FirstChild;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.util.Subscription;

/**
 * Saves and restores a cluster's key tabs. On connecting, it reopens each saved tab whose key still exists. After that,
 * it saves the tabs whenever they change. Confined to the FX thread.
 */
public final class RestoredTabs {

    private final KeyTabsViewModel tabs;
    private final KeyAccess access;
    private final Background background;
    private Subscription remembering = Subscription.EMPTY;
    private boolean isClosed;

    /** Creates an instance without opening any tabs. */
    public RestoredTabs(KeyTabsViewModel tabs, KeyAccess access, Background background) {
        this.tabs = tabs;
        this.access = access;
        this.background = background;
    }

    /**
     * Reopens the saved tabs. From then on, passes the previous and the present pinned tabs to {@code remember} whenever the tabs change.
     *
     * @param first the path that is shown until then
     */
    public void open(OpenTabs before, TreePath first, BiConsumer<OpenTabs, OpenTabs> remember) {
        Consumer<OpenTabs> reopen = remaining -> {
            if (isClosed) {
                return;
            }
            tabs.reopen(remaining, first);
            remember.accept(before, tabs.tabsProperty().get().pinnedTabs());
            remembering = tabs.tabsProperty().map(KeyTabs::pinnedTabs).subscribe(remember);
        };
        var _ = background.request(() -> before.without(gone(before)), reopen, _ -> reopen.accept(before));
    }

    /** Stops saving the open tabs. */
    public void close() {
        isClosed = true;
        remembering.unsubscribe();
    }

    /**
     * Returns the paths that the cluster reports as missing. A path that cannot be read is not included, because it may
     * still exist.
     */
    private Set<TreePath> gone(OpenTabs before) throws InterruptedException {
        Set<TreePath> gone = new HashSet<>();
        for (TreePath path : before.paths()) {
            if (isGone(path)) {
                gone.add(path);
            }
        }
        return gone;
    }

    private boolean isGone(TreePath path) throws InterruptedException {
        try {
            return !FirstChild.exists(access, path);
        } catch (EtcdException _) {
            return false;
        }
    }
}
