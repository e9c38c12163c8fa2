package io.e3fx.app.shell;

import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Page;
import io.e3fx.app.tabs.RestoredDrafts;
import io.e3fx.app.tabs.RestoredTabs;
import java.util.List;
import java.util.function.Consumer;
import javafx.util.Subscription;

/**
 * Passes the cluster ID to listeners on the first successful connection, so that they can restore their saved state.
 * Confined to the FX thread.
 */
final class ClusterIdentification {

    private final ClusterViewModel cluster;
    private final List<Consumer<String>> listeners;
    private boolean isMade;

    private ClusterIdentification(ClusterViewModel cluster, List<Consumer<String>> listeners) {
        this.cluster = cluster;
        this.listeners = List.copyOf(listeners);
    }

    /** Restores a page's saved drafts, marks and tabs, and keeps saving them until unsubscribed. */
    static Subscription bringBack(Page page, ClusterViewModel cluster, SettingsStore memory) {
        RestoredDrafts drafts = new RestoredDrafts(page);
        RestoredTabs keys = new RestoredTabs(
                cluster.tabs(),
                cluster.access(),
                page.context().background(),
                cluster.keys().top());
        ClusterIdentification contact = new ClusterIdentification(
                cluster,
                List.of(
                        drafts::open,
                        id -> openMarks(id, cluster, memory),
                        id -> keys.open(memory.tabs(id), now -> memory.rememberTabs(id, now))));
        return cluster.statusProperty()
                .subscribe(contact::changed)
                .and(keys::close)
                .and(drafts::close);
    }

    private static void openMarks(String id, ClusterViewModel cluster, SettingsStore memory) {
        cluster.bookmarks()
                .open(
                        memory.marks(id).bookmarks(),
                        now -> memory.rememberMarks(
                                id,
                                new KnownClusters.Marks(now, memory.marks(id).watched())));
        cluster.watched()
                .open(
                        memory.marks(id).watched(),
                        now -> memory.rememberMarks(
                                id, new KnownClusters.Marks(memory.marks(id).bookmarks(), now)));
    }

    private void changed(ConnectionStatus status) {
        if (!isMade && status.isConnected()) {
            cluster.session().clusterId().ifPresent(id -> {
                isMade = true;
                listeners.forEach(listener -> listener.accept(id));
            });
        }
    }
}
