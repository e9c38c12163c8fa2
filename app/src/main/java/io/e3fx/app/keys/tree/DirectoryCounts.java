package io.e3fx.app.keys.tree;

import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyCount.Precision;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Counts the keys below the top directory and each visible directory. In v3, one request counts all directories that
 * are due. Only a create or delete causes a recount. Confined to the FX thread.
 */
public final class DirectoryCounts {

    private static final int MAX_CACHED = 5_000;

    private static final Duration SCROLL_PAUSE = Duration.ofMillis(80);
    private static final Duration MIN_RETRY_INTERVAL = Duration.ofSeconds(5);

    private static final class State {
        private Optional<KeyCount> count = Optional.empty();
        private long countedRevision = -1;
        private long changedRevision;
        private Instant due = Instant.MIN;

        boolean isOutdated() {
            return countedRevision < changedRevision;
        }
    }

    private final TreePath top;
    private final Supplier<KeyAccess> source;
    private final Background background;
    private final Supplier<KeyTree> tree;
    private final RowPreviews rows;
    private final BooleanSupplier mustWait;
    private final SequencedMap<TreePath, State> states = new LinkedHashMap<>(16, 0.75f, true);
    private final ReadOnlyObjectWrapper<Optional<KeyCount>> total = new ReadOnlyObjectWrapper<>(Optional.empty());
    private long watchedRevision;
    private boolean isActive;
    private boolean isBusy;

    DirectoryCounts(
            TreePath top,
            Supplier<KeyAccess> source,
            Background background,
            Supplier<KeyTree> tree,
            RowPreviews rows,
            BooleanSupplier mustWait) {
        this.top = top;
        this.source = source;
        this.background = background;
        this.tree = tree;
        this.rows = rows;
        this.mustWait = mustWait;
    }

    /** The count of the top directory. */
    public ReadOnlyObjectProperty<Optional<KeyCount>> totalProperty() {
        return total.getReadOnlyProperty();
    }

    /** Enables or disables count requests. They are initially disabled. */
    public void setActive(boolean isNowActive) {
        isActive = isNowActive;
        update();
    }

    /**
     * Returns a directory's key count if it is known. Otherwise the count is requested after a short delay, if the row
     * is still visible then.
     */
    public Optional<KeyCount> of(TreeEntry row) {
        if (!row.isDirectory()) {
            return Optional.empty();
        }
        if (isActive && !isBusy && isDue(row.key())) {
            pause(SCROLL_PAUSE);
        }
        return knownCount(row.key());
    }

    void accept(Event event) {
        // In v2, a directory can replace a key.
        boolean replacesKey =
                event.node() instanceof DirectoryNode && event.prevNode().orElse(null) instanceof KeyRow;
        if (event.isUpdate() && !replacesKey) {
            return;
        }
        watchedRevision = Math.max(watchedRevision, event.revision());
        TreePath key = event.node().path();
        Stream.concat(key.ancestors().stream(), Stream.of(top.isAtOrBelow(key) ? top : key))
                .map(states::get)
                .filter(Objects::nonNull)
                .forEach(state -> {
                    state.changedRevision = watchedRevision;
                    if (event.revision() > state.countedRevision) {
                        state.count = state.count.flatMap(count -> estimate(count, event));
                    }
                });
    }

    /**
     * Returns the count adjusted for the event. Returns empty if a v2 directory was deleted, because that event does
     * not say how many keys were deleted.
     */
    private Optional<KeyCount> estimate(KeyCount count, Event event) {
        if (event.node() instanceof DirectoryNode) {
            return event.isDelete() && isV2() ? Optional.empty() : Optional.of(count);
        }
        // If the count is a lower bound, do not increase it: the same create can be reported twice, which could make
        // the bound too high.
        int added = count.precision() == Precision.AT_LEAST ? 0 : 1;
        return Optional.of(
                new KeyCount(Math.max(0, count.keys() + (event.isDelete() ? -1 : added)), count.precision()));
    }

    /** Marks all counts as outdated. If a count request is in flight, its response will be ignored. */
    void invalidateAll() {
        watchedRevision = 0;
        states.replaceAll((_, last) -> {
            State next = new State();
            next.count = last.count;
            return next;
        });
    }

    void clear() {
        states.clear();
    }

    /** Updates the total count, and starts counting the directories that are due. */
    void update() {
        total.set(knownCount(top));
        if (isActive && !isBusy && !mustWait.getAsBoolean()) {
            List<TreePath> due = Stream.concat(
                            Stream.of(top),
                            rows.visible().stream()
                                    .filter(TreeEntry::isDirectory)
                                    .map(TreeEntry::key))
                    .filter(this::isDue)
                    .distinct()
                    .sorted(Comparator.comparing(directory -> state(directory).due))
                    .limit(isV2() ? 1 : Long.MAX_VALUE)
                    .toList();
            if (!due.isEmpty()) {
                count(due);
            }
        }
    }

    private Optional<KeyCount> knownCount(TreePath directory) {
        State state = state(directory);
        return countFromListing(directory)
                .or(() -> state.isOutdated() ? state.count.map(KeyCount::outdated) : state.count);
    }

    /**
     * Derives a directory's key count from its listing, if the directory is loaded and has no subdirectories. In v3,
     * the server must have counted the directory once before, because that response shows whether the user may read all
     * of its keys.
     */
    private Optional<KeyCount> countFromListing(TreePath directory) {
        State state = state(directory);
        Optional<Precision> precision = isV2()
                ? Optional.of(Precision.EXACT)
                : state.count.filter(_ -> state.countedRevision >= 0).map(KeyCount::precision);
        return tree.get()
                .directory(directory)
                .map(KeyTree.Directory::children)
                .filter(children -> children.directoryCount() == 0)
                .flatMap(children -> precision.map(known -> new KeyCount(children.keyCount(), known)));
    }

    private boolean isDue(TreePath directory) {
        State state = state(directory);
        return state.isOutdated()
                && !now().isBefore(state.due)
                && countFromListing(directory).isEmpty();
    }

    private State state(TreePath directory) {
        if (states.size() > MAX_CACHED) {
            states.pollFirstEntry();
        }
        return states.computeIfAbsent(directory, _ -> new State());
    }

    private void count(List<TreePath> directories) {
        isBusy = true;
        List<State> counting = directories.stream().map(this::state).toList();
        // A lagging v2 member may not yet have applied the last change that the watch reported. So treat the new count
        // as outdated unless it includes that change.
        counting.forEach(state -> state.changedRevision = watchedRevision);
        KeyAccess keys = source.get();
        List<List<KeyRange>> sets = directories.stream().map(TreePath::ranges).toList();
        Instant start = now();
        Optional<Revisions> v3 = keys.revisions();
        var _ = background.request(
                () -> v3.isPresent() ? v3.get().countEach(sets) : List.of(keys.count(sets.getFirst())),
                results -> counted(counting, results),
                failure -> failed(counting, failure, Duration.between(start, now())));
    }

    private void counted(List<State> counting, List<KeyValues.Counted> results) {
        for (int i = 0; i < counting.size(); i++) {
            State state = counting.get(i);
            KeyCount count = results.get(i).count();
            state.count = Optional.of(count);
            state.countedRevision = results.get(i).revision();
            state.due = now().plus(count.recountInterval(isV2()));
        }
        isBusy = false;
        update();
        rows.refreshViewports();
    }

    /** A count that was denied is retried only after a refresh. */
    private void failed(List<State> counting, EtcdException failure, Duration took) {
        boolean isDenied = failure.is(EtcdException.Reason.PERMISSION_DENIED);
        counting.forEach(state -> state.due = isDenied ? Instant.MAX : now().plus(KeyCount.retryInterval(took)));
        pause(isDenied ? Duration.ZERO : MIN_RETRY_INTERVAL);
    }

    private void pause(Duration wait) {
        isBusy = true;
        background.mailbox().postAfter(wait, () -> {
            isBusy = false;
            update();
        });
    }

    private boolean isV2() {
        return source.get().revisions().isEmpty();
    }

    private Instant now() {
        return background.scheduler().instant();
    }
}
