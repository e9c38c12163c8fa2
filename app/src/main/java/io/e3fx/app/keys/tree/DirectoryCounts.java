package io.e3fx.app.keys.tree;

import io.e3fx.app.session.KeyCounter;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyCount.Precision;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Counts the keys below the top directory and each visible directory. Counting makes etcd walk its index, so counts run
 * one at a time, each followed by a pause proportional to its duration. Only a create or delete causes a recount.
 * Confined to the FX thread.
 */
public final class DirectoryCounts {

    private static final int MAX_CACHED = 5_000;

    /**
     * If the first count of a v3 directory finds fewer keys than this, the pause after it is shorter. Such a count
     * spends most of its time on the network rather than in the server.
     */
    private static final int FEW_KEYS = 1_000;

    private static final int FIRST_PAUSE_FACTOR = 4;
    private static final int RECOUNT_PAUSE_FACTOR = 10;
    private static final Duration SCROLL_PAUSE = Duration.ofMillis(80);
    private static final Duration MIN_RECOUNT_INTERVAL = Duration.ofSeconds(1);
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
        if (!event.isDelete() && event.prevNode().isPresent()) {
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

    /** Updates the total count, and starts counting the directory that is most overdue. */
    void update() {
        total.set(knownCount(top));
        if (isActive && !isBusy && !mustWait.getAsBoolean()) {
            Stream.concat(
                            Stream.of(top),
                            rows.visible().stream()
                                    .filter(TreeEntry::isDirectory)
                                    .map(TreeEntry::key))
                    .filter(this::isDue)
                    .min(Comparator.comparing(directory -> state(directory).due))
                    .ifPresent(this::count);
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

    private void count(TreePath directory) {
        isBusy = true;
        State state = state(directory);
        // A lagging v2 member may not yet have applied the last change that the watch reported. So treat the new count
        // as outdated unless it includes that change.
        state.changedRevision = watchedRevision;
        KeyAccess keys = source.get();
        Instant start = now();
        var _ = background.request(
                () -> Map.entry(keys.count(directory.ranges()), Duration.between(start, now())),
                result -> counted(state, result.getKey(), result.getValue()),
                failure -> failed(state, failure, Duration.between(start, now())));
    }

    private void counted(State state, KeyValues.Counted result, Duration took) {
        int firstFactor = result.count().keys() < FEW_KEYS && !isV2() ? 1 : FIRST_PAUSE_FACTOR;
        Duration wait = took.multipliedBy(state.due.equals(Instant.MIN) ? firstFactor : RECOUNT_PAUSE_FACTOR);
        state.count = Optional.of(result.count());
        state.countedRevision = result.revision();
        state.due = now().plus(MIN_RECOUNT_INTERVAL).plus(took.multipliedBy(KeyCounter.pauseFactor(result.count())));
        total.set(knownCount(top));
        rows.refreshViewports();
        pause(wait);
    }

    /**
     * Delays the next count after a failure, because even a count that timed out may have put load on the member. A
     * count that was denied is retried only after a refresh.
     */
    private void failed(State state, EtcdException failure, Duration took) {
        boolean isDenied = failure.is(EtcdException.Reason.PERMISSION_DENIED);
        state.due = isDenied ? Instant.MAX : now().plus(took.multipliedBy(RECOUNT_PAUSE_FACTOR));
        pause(took.multipliedBy(FIRST_PAUSE_FACTOR).plus(isDenied ? Duration.ZERO : MIN_RETRY_INTERVAL));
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
