package io.e3fx.app.shell;

import io.e3fx.app.page.PageHost;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** A window with pages of other clusters, too. Confined to the FX thread. */
public interface PagesHost extends PageHost {

    /** Shows the cluster that answers now in the place of the one that the page was for. */
    void showOtherCluster();

    /** Starts the local cluster of the selected tab. */
    void startLocalCluster();

    /** Switches the selected tab to its other keyspace and returns that page; absent if the cluster has only one. */
    Optional<Workspace> showOtherApi();

    /** Shows the page of another cluster that is open, after asking which if there are several, and does this there. */
    void onOtherCluster(Workspace page, Consumer<Workspace> action);

    /** Asks for a name and a size, and starts a local cluster with the data of a snapshot. */
    void startLocalCopy(Path snapshot);
}
