package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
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
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        private boolean isOutdated = true;
        private Instant due = Instant.MIN;
    }

    private final TreePath top;
    private final LiveReads live;
    private final Reads reads;
    private final Supplier<KeyTree> tree;
    private final RowPreviews rows;
    private final BooleanSupplier mustWait;
    private final SequencedMap<TreePath, State> states = new LinkedHashMap<>(16, 0.75f, true);
    private final ReadOnlyObjectWrapper<Optional<KeyCount>> total = new ReadOnlyObjectWrapper<>(Optional.empty());
    private boolean isActive;
    private boolean isPausing;

    DirectoryCounts(TreePath top, LiveReads live, Supplier<KeyTree> tree, RowPreviews rows, BooleanSupplier mustWait) {
        this.top = top;
        this.live = live;
        reads = live.reads(Reads.Kind.SHOWN);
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
        if (mayCount() && isDue(row.key())) {
            pause(SCROLL_PAUSE);
        }
        return knownCount(row.key());
    }

    private boolean mayCount() {
        return isActive && !isPausing && !reads.isBusy();
    }

    void accept(Event event) {
        apply(event, states);
    }

    private void apply(Event event, Map<TreePath, State> counts) {
        // In v2, a directory can replace a key.
        boolean replacesKey =
                event.node() instanceof DirectoryNode && event.prevNode().orElse(null) instanceof KeyRow;
        if (event.isUpdate() && !replacesKey) {
            return;
        }
        TreePath key = event.node().path();
        Stream.concat(key.ancestors().stream(), Stream.of(top.isAtOrBelow(key) ? top : key))
                .map(counts::get)
                .filter(state -> state != null && event.revision() > state.countedRevision)
                .forEach(state -> {
                    state.isOutdated = true;
                    state.count = state.count.flatMap(count -> estimate(count, event));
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

    /** Marks all counts as outdated and due. */
    void invalidateAll() {
        for (State state : states.values()) {
            state.countedRevision = -1;
            state.isOutdated = true;
            state.due = Instant.MIN;
        }
    }

    void clear() {
        states.clear();
        reads.cancelAll();
    }

    /** Updates the total count, and starts counting the directories that are due. */
    void update() {
        total.set(knownCount(top));
        if (mayCount() && !mustWait.getAsBoolean()) {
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
                .or(() -> state.isOutdated ? state.count.map(KeyCount::outdated) : state.count);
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
        return state.isOutdated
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
        SequencedMap<TreePath, State> counting = new LinkedHashMap<>();
        directories.forEach(directory -> counting.put(directory, state(directory)));
        List<List<KeyRange>> sets = directories.stream().map(TreePath::ranges).toList();
        reads.add(new Read<>(
                TreePath.ROOT,
                (keys, _) -> read(keys, sets),
                response -> counted(counting, response),
                failure -> failed(counting.values(), failure)));
    }

    private static Read.Result<List<KeyValues.Counted>> read(KeyAccess keys, List<List<KeyRange>> sets)
            throws EtcdException, InterruptedException {
        Optional<Revisions> v3 = keys.revisions();
        List<KeyValues.Counted> counts =
                v3.isPresent() ? v3.get().countEach(sets) : List.of(keys.count(sets.getFirst()));
        return new Read.Result<>(
                counts,
                counts.stream().mapToLong(KeyValues.Counted::revision).min().orElse(0));
    }

    private void counted(SequencedMap<TreePath, State> counting, Read.Response<List<KeyValues.Counted>> response) {
        // A count is costly, so it is repeated only when it is due.
        reads.cancelAll();
        Iterator<KeyValues.Counted> results = response.value().iterator();
        for (State state : counting.values()) {
            KeyValues.Counted result = results.next();
            state.count = Optional.of(result.count());
            state.countedRevision = result.revision();
            state.isOutdated = response.isBehind();
            state.due = now().plus(result.count().recountInterval(isV2()));
        }
        response.later().forEach(event -> apply(event, counting));
        update();
        rows.refreshViewports();
    }

    /** A count that was denied is retried only after a refresh. */
    private void failed(Collection<State> counting, Read.Failure failure) {
        boolean isDenied = failure.cause().is(EtcdException.Reason.PERMISSION_DENIED);
        counting.forEach(
                state -> state.due = isDenied ? Instant.MAX : now().plus(KeyCount.retryInterval(failure.took())));
        pause(isDenied ? Duration.ZERO : MIN_RETRY_INTERVAL);
    }

    private void pause(Duration wait) {
        isPausing = true;
        live.background().mailbox().postAfter(wait, () -> {
            isPausing = false;
            update();
        });
    }

    private boolean isV2() {
        return live.source().keys().revisions().isEmpty();
    }

    private Instant now() {
        return live.background().scheduler().instant();
    }
}
