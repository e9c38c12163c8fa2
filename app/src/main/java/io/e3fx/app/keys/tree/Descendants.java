package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads {@linkplain AllLevels all levels} of at most one directory for its table, and keeps them current from the tree's
 * watch. The tree loads none of the subdirectories for it. Confined to the FX thread.
 */
final class Descendants implements DirectoryLoads.Receiver {

    private final LiveReads live;
    private final Placement placement;
    private final Function<EtcdException, String> failureMessages;
    private final Consumer<Children> onChanged;
    private final DirectoryLoads loads;
    private final Reads overdueReads;

    private Optional<AllLevels> levels = Optional.empty();
    private Optional<KeyTree.Directory> listed = Optional.empty();

    /** Why there are no rows. */
    private Optional<TreeRow> problem = Optional.empty();

    private Instant nextOverdueRead = Instant.MIN;
    private boolean isOnScreen = true;
    private boolean isReloadDue;

    /**
     * Creates an instance without a directory.
     *
     * @param onChanged gets the previous rows whenever the rows or their status have changed
     */
    Descendants(
            LiveReads live,
            Placement placement,
            Function<EtcdException, String> failureMessages,
            Consumer<Children> onChanged) {
        this.live = live;
        this.placement = placement;
        this.failureMessages = failureMessages;
        this.onChanged = onChanged;
        overdueReads = live.reads(Reads.Kind.SHOWN);
        loads = new DirectoryLoads(live, AllLevels::list, this);
    }

    Optional<AllLevels> levels() {
        return levels;
    }

    Optional<TreePath> directory() {
        return levels.map(AllLevels::directory);
    }

    Optional<KeyTree.Directory> listed() {
        return listed;
    }

    Children rows() {
        return listed.map(KeyTree.Directory::children).orElse(Children.none());
    }

    /** Why the rows are incomplete or may be outdated; absent once they are loaded. */
    Optional<TreeRow> status() {
        return problem.or(() -> directory()
                .flatMap(directory -> loads.progress(directory)
                        .map(progress -> new TreeRow.Loading(directory, progress.children(), progress.bytes()))));
    }

    /** Discards the rows, and lists this directory instead, if there is one. */
    void show(Optional<TreePath> directory) {
        levels = directory.map(path -> new AllLevels(path, live.source().keys().hiddenPrefix()));
        Children before = rows();
        listed = Optional.empty();
        load();
        onChanged.accept(before);
    }

    /** Discards the rows, so that a {@link #reload} does not show them meanwhile. */
    void clear() {
        Children before = rows();
        listed = Optional.empty();
        onChanged.accept(before);
    }

    /** Lists the directory again, once its table is on screen. The rows stay until the new ones have arrived. */
    void reload() {
        if (levels.isEmpty()) {
            return;
        }
        if (isOnScreen) {
            load();
        } else {
            loads.cancelAll();
            isReloadDue = true;
        }
        onChanged.accept(rows());
    }

    void setOnScreen(boolean isShown) {
        isOnScreen = isShown;
        if (isShown && isReloadDue) {
            load();
        }
    }

    void retryFailed() {
        if (problem.orElse(null) instanceof TreeRow.Unreadable) {
            reload();
        }
    }

    /** Stops reading, without reporting a change. */
    void close() {
        levels = Optional.empty();
        listed = Optional.empty();
        load();
    }

    private void load() {
        isReloadDue = false;
        loads.cancelAll();
        overdueReads.cancelAll();
        problem = Optional.empty();
        directory().ifPresent(loads::enqueueFirst);
    }

    void accept(List<KeyTree.Change> changes) {
        List<KeyTree.Change> own = affecting(changes);
        if (!own.isEmpty()) {
            listed.ifPresent(rows -> show(rows.children(), rows.isComplete(), own));
        }
    }

    private List<KeyTree.Change> affecting(List<KeyTree.Change> changes) {
        return levels.map(wanted -> changes.stream()
                        .filter(change -> wanted.isAffectedBy(change.key()))
                        .toList())
                .orElse(List.of());
    }

    /** Removes the row of a key that has turned out to be e3w's marker of a directory. */
    void removeMarker(TreeEntry marker) {
        rows().find(marker.key())
                .ifPresent(_ -> accept(List.of(new KeyTree.Change(marker, false, marker.modRevision()))));
    }

    /** Reads the visible v2 rows that have outlived their TTL, because a refresh of a TTL has no event. */
    void readOverdue(Instant now, Supplier<List<TreeEntry>> visible) {
        if (listed.isEmpty() || now.isBefore(nextOverdueRead)) {
            return;
        }
        Instant limit = now.minus(Rereads.GRACE);
        List<TreeEntry> overdue = visible.get().stream()
                .flatMap(row -> rows().find(row.key()).stream())
                .filter(row -> row.expiration().filter(limit::isAfter).isPresent())
                .distinct()
                .toList();
        if (!overdue.isEmpty()) {
            nextOverdueRead = now.plus(Rereads.OVERDUE_INTERVAL);
            overdueReads.restart(new Read<>(TreePath.ROOT, (keys, _) -> read(keys, overdue), this::reread, _ -> {}));
        }
    }

    private static Read.Result<List<KeyTree.Change>> read(KeyAccess access, List<TreeEntry> rows)
            throws EtcdException, InterruptedException {
        List<KeyTree.Change> changes = new ArrayList<>();
        for (TreeEntry row : rows) {
            Lookup found = access.lookUp(row.key(), Listing.NONE);
            changes.add(new KeyTree.Change(
                    found.node().map(TreeEntry::of).orElse(row), found.node().isEmpty(), found.revision()));
        }
        return new Read.Result<>(
                changes,
                changes.stream().mapToLong(KeyTree.Change::revision).min().orElse(0));
    }

    private void reread(Read.Response<List<KeyTree.Change>> response) {
        if (!response.isBehind()) {
            accept(Stream.concat(response.value().stream(), placement.changes(response.later()).stream())
                    .toList());
        }
    }

    @Override
    public void progressed(TreePath directory, Children first, List<Event> later) {
        boolean hasAllRows = listed.filter(KeyTree.Directory::isComplete).isPresent();
        if (!hasAllRows && first.size() > rows().size()) {
            showListing(first, false, later);
        }
    }

    @Override
    public void loaded(TreePath directory, Read.Response<DirectoryLoads.Loaded> response) {
        if (response.value().isTooMany()) {
            fail(new TreeRow.Nothing(directory, TreeRow.Reason.TOO_MANY));
        } else {
            showListing(response.value().children(), true, response.later());
        }
    }

    private void showListing(Children rows, boolean isComplete, List<Event> later) {
        levels.ifPresent(AllLevels::forgetMarkers);
        show(rows, isComplete, affecting(placement.changes(later)));
    }

    @Override
    public void failed(TreePath directory, EtcdException failure) {
        fail(new TreeRow.Unreadable(directory, failureMessages.apply(failure)));
    }

    private void fail(TreeRow reason) {
        Children before = rows();
        problem = Optional.of(reason);
        listed = Optional.empty();

        onChanged.accept(before);
    }

    private void show(Children listing, boolean isComplete, Iterable<KeyTree.Change> changes) {
        Children before = rows();
        Children next = listing;
        for (KeyTree.Change change : changes) {
            next = levels.orElseThrow().apply(next, change);
        }
        listed = Optional.of(new KeyTree.Directory(0, next, isComplete));
        onChanged.accept(before);
    }
}
