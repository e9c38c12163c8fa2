package io.e3fx.app.keys.editor;

import static io.e3fx.app.session.KeyspaceSession.apiOf;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftFiles;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.keys.drafts.DraftWriter;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Background;
import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.util.Subscription;

/**
 * The drafts of all clusters that are open in this process. All pages with one cluster ID share a store, so they cannot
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

        /** Reports the drafts that may belong to this page, which only the user can tell. The list may be empty. */
        void unclaimed(List<Draft> drafts);

        /** Called when {@code count} files could not be read and were renamed. */
        void corrupt(int count);

        /** Called when drafts cannot be persisted. Not repeated until the problem has cleared. */
        void warn(StorageError error);
    }

    /** A page's link to the stored drafts. When it is cancelled, its drafts pass to the connection's next page. */
    public interface Membership extends Subscription {
        /** Reports a change of the connections, such as a rename. */
        void update(Ownership ownership);

        /** Whether a page of this connection has a draft of the key. */
        boolean isEditing(TreePath key);

        /** Moves unclaimed drafts into the page's editor, except those of keys that it is editing. */
        void restore(List<Draft> drafts);

        /** Deletes unclaimed drafts. */
        void discard(List<Draft> drafts);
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
     * Restores the connection's stored drafts into the editor, and persists the editor's drafts. Offers the drafts that
     * the connection has left in a cluster with another ID.
     *
     * @param storageId names the folder of the drafts
     * @param clusterId differs from {@code storageId} for a local cluster, whose drafts earlier releases stored under this ID
     */
    public Membership join(
            String storageId, String clusterId, Ownership ownership, EditorViewModel editor, Listener listener) {
        boolean inherits = !clusterId.equals(storageId) && !stores.containsKey(clusterId);
        Optional<DraftWriter> former =
                inherits ? Optional.of(store(clusterId, Optional.empty()).writer()) : Optional.empty();
        DraftStore store = store(storageId, former);
        Membership membership = store.join(ownership, editor, listener);
        if (!ownership.equals(Ownership.LOCAL)) {
            // A loaded store may have drafts that are not on disk yet.
            Set<String> loaded = Set.copyOf(stores.keySet());
            background.run(
                    () -> Stream.concat(loaded.stream(), foldersWithDraftsFor(ownership).stream())
                            .filter(id -> !id.equals(storageId) && apiOf(id) == apiOf(storageId))
                            .toList(),
                    others -> others.forEach(id -> store.offerFrom(store(id, Optional.empty()))));
        }
        return membership;
    }

    /** Finds the cluster IDs under which a connection has left drafts. An unreadable folder has none. Blocks. */
    private List<String> foldersWithDraftsFor(Ownership connection) {
        List<String> found = new ArrayList<>();
        try (Stream<Path> folders = Files.list(home)) {
            for (Path folder : folders.toList()) {
                if (new DraftFiles(folder, limits).hasDraftFrom(connection::mayInherit)) {
                    found.add(folder.getFileName().toString());
                }
            }
        } catch (NoSuchFileException _) {
            // No draft has been stored yet.
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
        }
        return found;
    }

    private DraftStore store(String id, Optional<DraftWriter> former) {
        return stores.computeIfAbsent(id, _ -> new DraftStore(writer(id), former, background, firstRetry));
    }

    /** Writes all drafts now, also those of closed tabs, and reports the keys of those that could not be stored. */
    public void flush(Consumer<List<TreePath>> done) {
        flushEach(Set.copyOf(stores.values()).iterator(), new ArrayList<>(), done);
    }

    private static void flushEach(Iterator<DraftStore> rest, List<TreePath> unstored, Consumer<List<TreePath>> done) {
        if (!rest.hasNext()) {
            done.accept(unstored.stream().sorted().toList());
            return;
        }
        rest.next().flush(keys -> {
            unstored.addAll(keys);
            flushEach(rest, unstored, done);
        });
    }

    /** Reports the keys of the drafts that are stored under these IDs, in order. An unreadable folder has none. */
    public void readKeys(List<String> storageIds, Consumer<List<TreePath>> done) {
        List<TreePath> loaded = new ArrayList<>();
        List<DraftFiles> unread = new ArrayList<>();
        for (String id : storageIds) {
            Optional.ofNullable(stores.get(id))
                    .flatMap(DraftStore::keys)
                    .ifPresentOrElse(loaded::addAll, () -> unread.add(files(id)));
        }
        background.run(
                () -> Stream.concat(loaded.stream(), unread.stream().flatMap(Drafts::keys))
                        .sorted()
                        .toList(),
                done);
    }

    private static Stream<TreePath> keys(DraftFiles files) {
        try {
            return files.keys().stream();
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    /** Deletes the drafts that are stored under this ID. Close their pages first. */
    public void delete(String storageId, Consumer<String> failed) {
        Optional<DraftStore> store = Optional.ofNullable(stores.remove(storageId));
        DraftWriter writer = store.map(DraftStore::writer).orElseGet(() -> writer(storageId));
        background.run(() -> deleteAll(writer), problem -> problem.ifPresent(failed));
    }

    private static Optional<String> deleteAll(DraftWriter writer) {
        try {
            writer.deleteAll();
            return Optional.empty();
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    private DraftWriter writer(String id) {
        return new DraftWriter(files(id), limits);
    }

    private DraftFiles files(String id) {
        return new DraftFiles(home.resolve(folderName(id)), limits);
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
