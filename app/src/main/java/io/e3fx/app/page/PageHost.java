package io.e3fx.app.page;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.client.Credentials;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;

/**
 * The services that the window provides to its pages. A page names itself, because another tab may have been selected
 * while it waited. Nothing happens for a page that has been closed. Confined to the FX thread.
 */
public interface PageHost extends WindowHost {

    /** Shows the cluster's notice in the window until the user dismisses it. An empty value removes the notice. */
    void notice(ShownCluster cluster, Optional<Notice> notice);

    /** Opens the page's cluster as another user, in a separate tab. */
    void open(ShownCluster page, ConnectionSettings access);

    /** Reconnects the page's tab with the credentials of the user who has just signed in, then runs the command. */
    void reopen(ShownCluster page, ConnectionSettings access, AppCommand then);

    /** Returns what stores the password of the tab's next sign-in; empty for a local cluster, or if that is automatic. */
    Optional<Runnable> passwordSaver(ShownCluster page);

    /** Reconnects the other keyspace of the page's tab with these credentials, if it is open. */
    void signInToOtherApi(ShownCluster page, Credentials login);

    /** Replaces all pages of the page's tab with pages for whichever cluster responds at these addresses. */
    void showOtherCluster(ShownCluster page, ConnectionSettings access);

    /** Opens the connection settings of the page's tab, and applies them in that tab. A local cluster has none. */
    void editConnection(ShownCluster page);

    /** Starts the local cluster that the page shows. */
    void startLocalCluster(ShownCluster page);

    /** All clusters that are open, in the order of their tabs. */
    List<ShownCluster> clusters();

    /** The running members of this user's local clusters, whichever process owns them. Blocks; thread-safe. */
    default List<MemberLayout> localMembers() {
        return List.of();
    }

    /** Whether the cluster's tab currently allows changes to its keys. */
    boolean isWritable(ShownCluster cluster);

    /** Shows the cluster's tab, and opens the link there. */
    void follow(ShownCluster cluster, Link link);

    /** Asks for a snapshot, opens it in its own tab, and shows the comparison that would take the cluster back to it. */
    void compareWithSnapshot(ShownCluster cluster, Optional<Path> suggested);

    /** Asks for a snapshot and opens it. The cluster then follows the link that is made from it. */
    void followWithSnapshot(ShownCluster cluster, Function<ShownCluster, Link> link);

    /** The files that were exported last; saved when they change. */
    ObjectProperty<RecentExports> recentExports();

    /** The title of the cluster's tab. */
    String title(ShownCluster cluster);

    /** The {@link #title} without an API version, for what concerns both keyspaces. */
    String tabName(ShownCluster cluster);

    /** Decides which stored drafts and tasks belong to the cluster's tab, given the connections that exist now. */
    Ownership ownership(ShownCluster cluster);
}
