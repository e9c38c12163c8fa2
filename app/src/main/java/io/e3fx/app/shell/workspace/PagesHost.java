package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;

/** A page host that also gives access to other keyspaces and clusters. Confined to the FX thread. */
public interface PagesHost extends PageHost {

    /** The number of tabs that show a cluster and not a snapshot. */
    ObservableValue<Integer> liveTabCountProperty();

    /** Removes the buttons from the tab's toasts, because a page that they may act on has closed. */
    void withdrawActions();

    /** The unsaved edits of all tabs. */
    Drafts drafts();

    /** The cut or copied keys, which all tabs share. */
    TreeClipboard clipboard();

    /** Switches the tab of this open cluster to the other keyspace, and returns that keyspace's page. */
    Workspace showOtherApi(ShownCluster cluster);

    /** The keyspaces of the open clusters, in the order of their tabs. The likeliest API of each comes first. */
    List<CopyDestination> copyDestinations(Workspace source);

    /** Like {@link #onOtherCluster}, for a destination that the user has selected. */
    void onDestination(Workspace page, CopyDestination destination, Consumer<Workspace> action);

    /**
     * Switches to another open cluster and runs the action, which opens a preview on its page. If there are several
     * clusters, the user chooses one. Cancelling the preview returns to {@code page}.
     */
    void onOtherCluster(Workspace page, Consumer<Workspace> action);

    /** Asks for a name and a size, and starts a local cluster with the data that {@link #openSnapshot} would show. */
    void startLocalCopy(Path snapshot, long revision);

    /**
     * Shows a backup in a read-only tab.
     *
     * @param revision where the recovery of a data directory stops, or {@link Backup#NEWEST}
     */
    void openSnapshot(Path snapshot, long revision);
}
