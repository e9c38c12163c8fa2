package io.e3fx.app.page;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * Tracks which commands the user's roles forbid for the selected keys. While the roles are unknown, all commands are
 * allowed, since the cluster checks each write anyway. Confined to the FX thread.
 */
public final class WritePermissions {

    private static final List<AppCommand> CHANGING = List.of(
            AppCommand.EDIT,
            AppCommand.REPLACE,
            AppCommand.RESTORE_KEYS,
            AppCommand.DELETE,
            AppCommand.RENAME,
            AppCommand.MOVE_TO,
            AppCommand.TTL);
    private static final List<AppCommand> CREATING =
            List.of(AppCommand.NEW_KEY, AppCommand.NEW_DIRECTORY, AppCommand.NEW_IN_ORDER, AppCommand.IMPORT_HERE);

    /** The commands whose destination does not depend on the selection. */
    private static final List<AppCommand> ANYWHERE = List.of(
            AppCommand.FILES,
            AppCommand.IMPORT,
            AppCommand.LOAD_SAMPLES,
            AppCommand.COPY_TO,
            AppCommand.DUPLICATE,
            AppCommand.WRITE);

    private final ShownCluster cluster;
    private final Latest reads;
    private final ReadOnlyObjectWrapper<Map<AppCommand, TreePath>> denied = new ReadOnlyObjectWrapper<>(Map.of());
    private WritableKeys writable = WritableKeys.ALL;
    private boolean wasRead;

    /** Creates an instance that denies nothing until {@link #follow} has read the roles. */
    public WritePermissions(ShownCluster cluster, Background background) {
        this.cluster = cluster;
        this.reads = new Latest(background);
    }

    /** Returns the commands that the user may be denied for lack of write permission. */
    public static List<AppCommand> commands() {
        return Stream.of(CHANGING, CREATING, ANYWHERE).flatMap(List::stream).toList();
    }

    /** Maps each denied command to a selected key or directory that the user may not write. */
    public ReadOnlyObjectProperty<Map<AppCommand, TreePath>> deniedProperty() {
        return denied.getReadOnlyProperty();
    }

    /**
     * Starts updating the denied commands whenever the selection or the tree changes. Reads the user's roles as soon as
     * the cluster is connected.
     */
    public Subscription follow() {
        KeyTreeViewModel keys = cluster.keys();
        return Subscription.combine(
                cluster.statusProperty().subscribe(status -> {
                    if (status.isConnected() && !wasRead) {
                        refresh();
                    }
                }),
                keys.selectedProperty().subscribe(this::update),
                keys.subscribe((_, _) -> update()));
    }

    /** Reloads the user's roles in the background, and then updates the denied commands. */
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
        KeyTreeViewModel keys = cluster.keys();
        Map<AppCommand, TreePath> now = new HashMap<>();
        Optional<TreePath> shown = keys.selectedProperty().get().filter(path -> !isWritable(path));
        shown.ifPresent(path -> CHANGING.forEach(command -> now.put(command, path)));
        TreePath directory = cluster.selectedDirectory();
        if (!writable.containsAnyWithPrefix(directory.prefix())) {
            CREATING.forEach(command -> now.put(command, directory));
        }
        if (!writable.containsAnyWithPrefix(TreePath.ROOT.prefix())) {
            ANYWHERE.forEach(command -> now.put(command, directory));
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
