package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.DraftFiles;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.keys.drafts.DraftWriter;
import io.e3fx.app.ui.Background;
import io.e3fx.client.tree.TreePath;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javafx.util.Subscription;

/**
 * The drafts of all clusters that are open in this process. All pages of a cluster share one store, so they cannot
 * overwrite each other's drafts. Confined to the FX thread.
 */
public final class Drafts {

    private final Path home;
    private final Background background;
    private final DraftLimits limits;
    private final Duration firstRetry;
    private final Map<String, DraftStore> stores = new HashMap<>();

    /** Stores drafts in the given folder, which need not exist. */
    public Drafts(Path home, Background background) {
        this(home, background, DraftLimits.DEFAULTS, DraftStore.FIRST_RETRY);
    }

    Drafts(Path home, Background background, DraftLimits limits, Duration firstRetry) {
        this.home = home;
        this.background = background;
        this.limits = limits;
        this.firstRetry = firstRetry;
    }

    /** Notified of restored drafts and storage errors. */
    public interface Listener {
        /** Called when drafts were restored. The list is never empty. */
        void restored(List<TreePath> keys);

        /** Called when {@code count} files could not be read and were renamed. */
        void corrupt(int count);

        /** Called when drafts cannot be persisted. Not repeated until the problem has cleared. */
        void warn(StorageError error);
    }

    /** The reason why drafts cannot be persisted. */
    public sealed interface StorageError {
        /** An I/O error occurred. Failed writes are retried. */
        record NotWritten(String problem) implements StorageError {}

        /** The drafts exceed the limit on their number or size. */
        record LimitExceeded(List<TreePath> keys) implements StorageError {}
    }

    public Path home() {
        return home;
    }

    /**
     * Restores the cluster's stored drafts into the editor, and persists the editor's drafts until the subscription is
     * cancelled. After the cancellation, the drafts pass to the next editor of the same cluster.
     */
    public Subscription join(String clusterId, EditorViewModel editor, Listener listener) {
        return stores.computeIfAbsent(clusterId, id -> {
                    DraftFiles files = new DraftFiles(home.resolve(folderName(id)), limits);
                    return new DraftStore(new DraftWriter(files, limits), background, firstRetry);
                })
                .join(editor, listener);
    }

    /**
     * Returns a safe folder name for a cluster ID. A malicious server could send an ID that attempts path traversal.
     */
    private static String folderName(String clusterId) {
        return clusterId.matches("[A-Za-z0-9-]{1,64}")
                ? clusterId
                : HexFormat.of().toHexDigits(clusterId.hashCode());
    }
}
