package io.e3fx.app.shell.workspace;

import static java.util.function.Predicate.not;

import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.keys.tabs.RestoredDrafts;
import io.e3fx.app.keys.tabs.RestoredTabs;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Page;
import io.e3fx.app.shell.settings.KnownClusters;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/**
 * Passes the storage ID to a listener on the first successful connection, so that it can restore the saved state.
 * Confined to the FX thread.
 */
final class ClusterIdentification {

    private final ClusterViewModel cluster;
    private final Consumer<String> listener;
    private boolean isIdentified;

    private ClusterIdentification(ClusterViewModel cluster, Consumer<String> listener) {
        this.cluster = cluster;
        this.listener = listener;
    }

    /** Restores a page's saved drafts, marks, expanded directories, columns and tabs, and keeps saving them until unsubscribed. */
    static Subscription restore(
            Page page, Banners banners, ClusterViewModel cluster, Drafts stored, SettingsStore settingsStore) {
        RestoredDrafts drafts = new RestoredDrafts(page, banners, stored, cluster.editor());
        RestoredTabs keys = new RestoredTabs(
                cluster.tabs(), cluster.access(), page.context().background());
        ClusterIdentification identification = new ClusterIdentification(cluster, storageId -> {
            String clusterId = cluster.session().clusterId().orElse(storageId);
            drafts.open(storageId, clusterId);
            String id = settingsStore.claimId(clusterId, cluster.session().access());
            page.scope().add(openMarks(id, cluster, settingsStore));
            page.scope().add(openBrowsing(id, cluster, settingsStore));
            char separator = cluster.session().access().separator();
            keys.open(
                    settingsStore
                            .tabs(id)
                            .splitAt(separator)
                            .within(cluster.keys().top()),
                    cluster.keys().viewTopProperty().get(),
                    (before, now) -> settingsStore.rememberTabs(
                            id, settingsStore.tabs(id).splitAt(separator).changed(before, now)));
        });
        return cluster.statusProperty()
                .subscribe(identification::changed)
                .and(cluster.statusProperty().subscribe(status -> {
                    // The drafts of a remote cluster do not wait for the end of an outage.
                    if (status.isOutage() && !cluster.memberActions().isLocal()) {
                        cluster.session().expectedClusterId().ifPresent(id -> drafts.open(id, id));
                    }
                }))
                .and(settingsStore.onConnectionsChanged(drafts::connectionsChanged))
                .and(keys::close)
                .and(drafts::close);
    }

    private static Subscription openBrowsing(String id, ClusterViewModel cluster, SettingsStore settingsStore) {
        ObjectProperty<Browsing> browsing = cluster.browsingProperty();
        KeyTreeViewModel keys = cluster.keys();
        browsing.set(settingsStore.browsing(id).within(keys.top()));
        keys.restoreExpanded(browsing.get().expanded());
        browsing.get()
                .only()
                .filter(only -> only.separator() == cluster.session().access().separator())
                .ifPresent(keys::showOnly);
        return browsing.subscribe((before, now) -> settingsStore.rememberBrowsing(
                        id, settingsStore.browsing(id).changed(before, now)))
                .and(keys.viewTopProperty()
                        .subscribe((_, top) -> browsing.set(
                                browsing.get().withOnly(Optional.of(top).filter(not(keys.top()::equals))))))
                .and(keys.expandedProperty()
                        .subscribe((_, open) -> browsing.set(browsing.get().withExpanded(open))));
    }

    private static Subscription openMarks(String id, ClusterViewModel cluster, SettingsStore settingsStore) {
        ObservableValue<KnownClusters.Marks> stored = settingsStore.marksProperty(id);
        Subscription bookmarks = cluster.bookmarks()
                .open(
                        stored.map(marks -> inTree(marks.bookmarks(), cluster)),
                        now -> settingsStore.rememberMarks(
                                id,
                                new KnownClusters.Marks(
                                        now, settingsStore.marks(id).watched())));
        Subscription watched = cluster.watched()
                .open(
                        stored.map(marks -> inTree(marks.watched(), cluster)),
                        now -> settingsStore.rememberMarks(
                                id,
                                new KnownClusters.Marks(settingsStore.marks(id).bookmarks(), now)));
        return bookmarks.and(watched);
    }

    /** The paths may have been stored with another separator. */
    private static List<TreePath> inTree(List<TreePath> stored, ClusterViewModel cluster) {
        char separator = cluster.session().access().separator();
        return stored.stream().map(path -> path.splitAt(separator)).toList();
    }

    private void changed(ConnectionStatus status) {
        if (!isIdentified && status.isConnected()) {
            cluster.session().storageId().ifPresent(id -> {
                isIdentified = true;
                listener.accept(id);
            });
        }
    }
}
