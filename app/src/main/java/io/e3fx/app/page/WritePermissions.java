package io.e3fx.app.page;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.client.tree.TreePath;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * Tracks which writes the user's roles forbid for the selected keys. While the roles are unknown, all writes are
 * allowed, since the cluster checks each write anyway. Confined to the FX thread.
 */
public final class WritePermissions {

    /** Where a command writes. */
    public enum Target {
        SELECTION,
        /** New keys in the selected directory. */
        DIRECTORY,
        /** Keys that do not depend on the selection. Any write permission is enough. */
        ANYWHERE
    }

    private final ShownCluster cluster;
    private final Latest reads;
    private final ReadOnlyObjectWrapper<Map<Target, TreePath>> denied = new ReadOnlyObjectWrapper<>(Map.of());
    private WritableKeys writable = WritableKeys.ALL;
    private boolean wasRead;

    /** Creates an instance that denies nothing until {@link #follow} has read the roles. */
    public WritePermissions(ShownCluster cluster, Background background) {
        this.cluster = cluster;
        this.reads = new Latest(background);
    }

    /** Maps each denied target to a selected key or directory that the user may not write. */
    public ReadOnlyObjectProperty<Map<Target, TreePath>> deniedProperty() {
        return denied.getReadOnlyProperty();
    }

    /**
     * Starts updating the denied targets whenever the selection or the tree changes. Reads the user's roles as soon as
     * the cluster is connected.
     */
    public Subscription follow() {
        ShownTree keys = cluster.keys();
        return Subscription.combine(
                cluster.statusProperty().subscribe(status -> {
                    if (status.isConnected() && !wasRead) {
                        refresh();
                    }
                }),
                keys.selectedProperty().subscribe(this::update),
                cluster.onTreeChange(this::update));
    }

    /** Reloads the user's roles in the background, and then updates the denied targets. */
    public void refresh() {
        wasRead = true;
        cluster.session()
                .accounts()
                .ifPresent(accounts -> reads.run(accounts::writableKeys, found -> {
                    writable = found;
                    update();
                }));
    }

    boolean permits(TreePath key) {
        return writable.contains(key.key());
    }

    private void update() {
        if (writable.equals(WritableKeys.ALL)) {
            denied.set(Map.of());
            return;
        }
        ShownTree keys = cluster.keys();
        Map<Target, TreePath> now = new EnumMap<>(Target.class);
        Optional<TreePath> shown = keys.selectedProperty().get().filter(path -> !isWritable(path));
        shown.ifPresent(path -> now.put(Target.SELECTION, path));
        TreePath directory = cluster.selectedDirectory();
        if (!writable.containsAnyWithPrefix(directory.prefix())) {
            now.put(Target.DIRECTORY, directory);
        }
        if (!writable.containsAnyWithPrefix(TreePath.ROOT.prefix())) {
            now.put(Target.ANYWHERE, directory);
        }
        if (!now.equals(denied.get())) {
            denied.set(Map.copyOf(now));
        }
    }

    private boolean isWritable(TreePath path) {
        return writable.contains(path.key())
                || (cluster.isDirectory(path) && writable.containsAnyWithPrefix(path.prefix()));
    }
}
