package io.e3fx.app.keys.tree;

import io.e3fx.app.format.Outline;
import io.e3fx.app.format.PercentEncoding;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.app.keys.tree.TableOrder.Cell;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * The rows of a directory's table: their levels and order, and the settings that are columns. Sorting happens in the app, and
 * only if it covers the whole directory. Confined to the FX thread.
 */
public final class DirectoryTableViewModel implements AutoCloseable {

    /** A larger directory is not sorted, because every change would sort it again. */
    public static final int MAX_SORTED_ROWS = 10_000;

    public static final long MAX_VALUE_BYTES = RowReads.MAX_BYTES;

    /** The number of rows from which the table guesses whether the directory has settings. */
    private static final int SAMPLED_ROWS = 12;

    /** The delay before visible rows are read, so that those that scroll past cost nothing. */
    private static final Duration PAUSE = Duration.ofMillis(80);

    /** Whether the rows are in the selected order, and why not. */
    public enum Status {
        UNSORTED,
        SORTED,
        READING,
        INCOMPLETE,
        TOO_MANY_ROWS,
        TOO_MANY_BYTES,
        NARROWED,
        FAILED
    }

    /** What the table needs of one version of a key. */
    private record Digest(long modRevision, int valueBytes, long lease, Map<String, Cell> fields) {
        static Digest of(KeyEntry entry, List<String> paths) {
            Bytes value = entry.value().orElse(Bytes.EMPTY);
            Map<String, Cell> cells = new HashMap<>();
            if (!paths.isEmpty()) {
                Optional<Outline> outline = RowSettings.of(entry);
                paths.forEach(path ->
                        outline.flatMap(all -> all.get(path)).ifPresent(field -> cells.put(path, Cell.of(field))));
            }
            return new Digest(entry.modRevision(), value.size(), entry.lease(), Map.copyOf(cells));
        }
    }

    private record Batch(Map<Key, Digest> digests, Map<Long, Optional<Instant>> expirations, boolean isComplete) {}

    private final KeyTreeViewModel keys;
    private final ObjectProperty<Browsing> browsing;
    private final Background background;
    private final Reads reading;
    private final Subscription events;
    private final Map<Key, Digest> digests = new HashMap<>();
    private final Map<Long, Optional<Instant>> expirations = new HashMap<>();
    private final SequencedMap<TreePath, TableOrder> earlierOrders = new LinkedHashMap<>();
    private final Set<TreePath> withAllLevels = new HashSet<>();
    private final ReadOnlyObjectWrapper<Optional<TreePath>> shown = new ReadOnlyObjectWrapper<>(Optional.empty());
    private Supplier<List<TreeEntry>> visibleRows = List::of;
    private Runnable changed = () -> {};
    private TreePath directory = TreePath.ROOT;
    private Optional<TableOrder> order = Optional.empty();
    private EntryList rows = Children.none();
    private Status status = Status.UNSORTED;

    /** The listing from which the sorted rows were made; absent if they must be sorted again. */
    private Optional<Children> sortedFrom = Optional.empty();

    /** Why values are no longer read, until the user changes the table or refreshes it. */
    private Optional<Status> obstacle = Optional.empty();

    private Optional<LockQueue> queue = Optional.empty();
    private Children queuedFrom = Children.none();
    private boolean seemsToHaveSettings;
    private boolean hasUnknownTtls;
    private boolean isVisibleReadDue;

    public DirectoryTableViewModel(KeyTreeViewModel keys, ObjectProperty<Browsing> browsing) {
        this.keys = keys;
        this.browsing = browsing;
        background = keys.live().background();
        reading = keys.live().reads(Reads.Kind.SHOWN);
        events = keys.onEvents(this::accept, this::forgetValues)
                .and(browsing.map(_ -> fields()).subscribe((_, _) -> fieldsChanged()));
    }

    /**
     * Connects the view.
     *
     * @param changed asks the view to call {@link #update} and to redraw
     */
    public void setView(Supplier<List<TreeEntry>> visibleRows, Runnable changed) {
        this.visibleRows = visibleRows;
        this.changed = changed;
    }

    /** The directory. It changes before the rows do. */
    public ReadOnlyObjectProperty<Optional<TreePath>> directoryProperty() {
        return shown.getReadOnlyProperty();
    }

    /** Shows another directory, with the levels and in the order that it last had here. */
    public void show(TreePath next) {
        if (shown.get().equals(Optional.of(next))) {
            return;
        }
        shown.set(Optional.of(next));
        order.ifPresent(selected -> earlierOrders.putLast(directory, selected));
        directory = next;
        order = Optional.ofNullable(earlierOrders.remove(next)).filter(this::hasColumn);
        if (earlierOrders.size() > Browsing.MAX_DIRECTORIES) {
            earlierOrders.pollFirstEntry();
        }
        listLevels();
        changed.run();
    }

    /** Whether the rows are the keys at all levels, rather than the directory's children. */
    public boolean hasAllLevels() {
        return withAllLevels.contains(directory);
    }

    /** Switches between all levels and the directory's children. No row stays selected. */
    public void setAllLevels(boolean isWanted) {
        if (keys.selection().isInTable()) {
            keys.selection().clear();
        }
        if (isWanted) {
            withAllLevels.add(directory);
        } else {
            withAllLevels.remove(directory);
        }
        listLevels();
        changed.run();
    }

    private void listLevels() {
        status = Status.UNSORTED;
        rows = Children.none();
        seemsToHaveSettings = false;
        forgetValues();
        Optional<TreePath> wanted = Optional.of(directory).filter(withAllLevels::contains);
        if (!wanted.equals(keys.descendants().directory())) {
            keys.descendants().show(wanted);
        }
    }

    public EntryList rows() {
        return rows;
    }

    /** The rows in etcd's order. */
    public Children listed() {
        return listing().map(KeyTree.Directory::children).orElse(Children.none());
    }

    private Optional<KeyTree.Directory> listing() {
        return hasAllLevels()
                ? keys.descendants().listed()
                : keys.treeProperty().get().listed(directory);
    }

    /** Why the rows are incomplete; absent if they are fully loaded. */
    public Optional<TreeRow> loadStatus() {
        return hasAllLevels() ? keys.descendants().status() : keys.loader().status(directory);
    }

    /** Whether the rows are as they were read, because neither the watch nor a poll keeps all levels current here. */
    public boolean isFrozen() {
        return keys.descendants()
                .levels()
                .filter(levels -> keys.live().isNarrowed() || levels.isHidden() || !directory.isAtOrBelow(keys.top()))
                .isPresent();
    }

    /** A row's name to show, which is decoded if it is percent-encoded. */
    public String name(TreeEntry row) {
        String stored = storedName(row);
        return PercentEncoding.decoded(stored).orElse(stored);
    }

    /** A row's name as it is stored, which at all levels is its path from the directory on. */
    public String storedName(TreeEntry row) {
        return keys.descendants()
                .levels()
                .filter(levels -> row.key().isAtOrBelow(levels.directory()))
                .map(levels -> levels.name(row.key()))
                .orElseGet(row::name);
    }

    /** See {@link Children#sharedPrefix}. */
    public int sharedPrefix(TreeEntry row) {
        Children all = listed();
        int shared = Children.sharedPrefix(all.indexOf(row.key()), all.size(), index -> name(all.get(index)));
        // URLs that differ in their address keep all of it.
        String name = name(row);
        int scheme = name.indexOf("://");
        int address = scheme + "://".length();
        boolean differsInAddress = scheme >= 0 && shared > address && name.lastIndexOf('/', shared - 1) < address;
        return differsInAddress ? address : shared;
    }

    public Status status() {
        return status;
    }

    public Optional<TableOrder> order() {
        return order;
    }

    /** Present if the directory looks like a lock or an election, and all its keys are known. */
    public Optional<LockQueue> queue() {
        return queue;
    }

    /** The paths of the fields that are columns. */
    public List<String> fields() {
        return browsing.get().fields().getOrDefault(directory, List.of());
    }

    /** Sorts ascending by this column; if it is sorted so, descending; and after that, in etcd's order again. */
    public void cycleOrder(TableOrder.By by) {
        Optional<TableOrder> same = order.filter(selected -> selected.by().equals(by));
        order = same.isEmpty()
                ? Optional.of(new TableOrder(by, false))
                : same.filter(selected -> !selected.isDescending()).map(_ -> new TableOrder(by, true));
        stopReading();
        expirations.clear();
        obstacle = obstacle.filter(Status.TOO_MANY_BYTES::equals);
        status = Status.UNSORTED;
        changed.run();
    }

    /** Adds or removes the column of a field. */
    public void toggleField(String path) {
        List<String> next = new ArrayList<>(fields());
        if (!next.remove(path)) {
            next.add(path);
        }
        browsing.set(browsing.get().withFields(directory, next));
    }

    private boolean hasColumn(TableOrder selected) {
        return !(selected.by() instanceof TableOrder.Field(String path)) || fields().contains(path);
    }

    private void fieldsChanged() {
        order = order.filter(this::hasColumn);
        forgetValues();
        changed.run();
    }

    /** Returns the texts of a visible row's field columns. Those that are missing are read if it stays visible. */
    public List<String> cells(TreeEntry row) {
        if (!fields().isEmpty() && lacksDigest(row) && !isVisibleReadDue) {
            isVisibleReadDue = true;
            background.mailbox().postAfter(PAUSE, this::readVisible);
        }
        return fields().stream()
                .map(path -> digest(row)
                        .map(known -> known.fields().get(path))
                        .map(Cell::text)
                        .orElse(""))
                .toList();
    }

    /**
     * Whether most keys seem to have settings, judged by the rows from this index on. Once they do, that holds for the
     * directory, so that an offer does not flicker while the user scrolls.
     */
    public boolean seemsToHaveSettings(int firstIndex) {
        if (!seemsToHaveSettings) {
            List<TreeEntry> sample = IntStream.range(Math.max(0, firstIndex), rows.size())
                    .limit(SAMPLED_ROWS)
                    .mapToObj(rows::get)
                    .filter(row -> !row.isDirectory())
                    .map(keys.previews()::complete)
                    .toList();
            seemsToHaveSettings =
                    2 * sample.stream().filter(RowSettings::seemsToHaveAny).count() > sample.size();
        }
        return seemsToHaveSettings;
    }

    /** Passes on the settings of the visible rows, and then also those of the first {@link #MAX_SORTED_ROWS} loaded keys. */
    public Subscription offerFields(Consumer<ColumnOffer> offer, Consumer<EtcdException> failed) {
        List<TreePath> visible = keysOf(visibleRows.get());
        Children loaded = listed();
        List<TreePath> others = IntStream.range(loaded.directoryCount(), loaded.size())
                .limit(MAX_SORTED_ROWS)
                .mapToObj(index -> loaded.get(index).key())
                .filter(key -> !visible.contains(key))
                .toList();
        boolean isWhole = loaded.size() <= MAX_SORTED_ROWS
                && listing().filter(KeyTree.Directory::isComplete).isPresent();
        boolean isFlat = isWhole && (hasAllLevels() || loaded.directoryCount() == 0);
        KeyAccess access = keys.live().source().keys();
        Latest reads = new Latest(background);
        reads.request(
                () -> ColumnOffer.NONE.with(access, visible, false, others.isEmpty()),
                first -> {
                    offer.accept(first);
                    if (!first.isFinal()) {
                        reads.request(() -> first.with(access, others, isFlat, true), offer, failed);
                    }
                },
                failed);
        return reads::cancel;
    }

    /** Reads the selected rows, and passes them on as text for a spreadsheet; empty if they are too large. */
    public Subscription copySelected(Consumer<Optional<String>> copy, Consumer<EtcdException> failed) {
        List<TreeEntry> selected = keys.selectionProperty().get().keys().stream()
                .mapToInt(rows::indexOf)
                .filter(index -> index >= 0)
                .sorted()
                .mapToObj(rows::get)
                .toList();
        CopiedRows copied = new CopiedRows(selected, fields(), background.scheduler());
        KeyAccess access = keys.live().source().keys();
        return background.request(() -> copied.read(access), copy, failed);
    }

    /** Brings the rows and the status up to date with the tree. Values are read only if the table is on screen. */
    public void update(boolean isOnScreen) {
        keys.descendants().setOnScreen(isOnScreen);
        Children children = listed();
        boolean isComplete = listing().filter(KeyTree.Directory::isComplete).isPresent();
        boolean mayBeQueue = isComplete && !keys.live().isNarrowed() && !hasAllLevels();
        updateQueue(mayBeQueue ? children : Children.none());
        Optional<Status> unsorted = whyUnsorted(children, isComplete);
        if (unsorted.isPresent()) {
            status = unsorted.get();
            rows = children;
            sortedFrom = Optional.empty();
            return;
        }
        if (sortedFrom.filter(children::equals).isPresent()) {
            return;
        }
        if (!isOnScreen) {
            status = Status.READING;
            rows = children;
            sortedFrom = Optional.empty();
            return;
        }
        TableOrder selected = order.orElseThrow();
        List<TreeEntry> all =
                IntStream.range(0, children.size()).mapToObj(children::get).toList();
        List<TreeEntry> missing =
                selected.needsValues() ? all.stream().filter(this::lacksSortKey).toList() : List.of();
        if (!missing.isEmpty()) {
            boolean hasAllKeys = hasAllLevels() || children.directoryCount() == 0;
            read(missing, hasAllKeys && missing.size() > all.size() / 2);
        }
        // A new key whose lease is being read waits at the end. It does not put all rows back in etcd's order.
        boolean keepsOrder = status == Status.SORTED && missing.size() <= all.size() / 2;
        status = missing.isEmpty() || keepsOrder ? Status.SORTED : Status.READING;
        rows = status == Status.SORTED ? selected.sort(children, row -> sortKey(row, selected.by())) : children;
        hasUnknownTtls = sortsByTtl() && all.stream().anyMatch(this::hasUnknownTtl);
        sortedFrom = Optional.of(children);
    }

    private void updateQueue(Children children) {
        if (!LockQueue.startsLikeOne(children, keys.previews()::lease)) {
            queue = Optional.empty();
            queuedFrom = Children.none();
        } else if (!children.equals(queuedFrom)) {
            queue = LockQueue.of(children);
            queuedFrom = children;
        }
    }

    private Optional<Status> whyUnsorted(Children children, boolean isComplete) {
        if (order.isEmpty()) {
            return Optional.of(Status.UNSORTED);
        }
        if (children.size() > MAX_SORTED_ROWS) {
            return Optional.of(Status.TOO_MANY_ROWS);
        }
        if (!isComplete) {
            return Optional.of(Status.INCOMPLETE);
        }
        return keys.live().isNarrowed() && !hasAllLevels()
                ? Optional.of(Status.NARROWED)
                : obstacle.filter(_ -> order.get().needsValues());
    }

    private Optional<Cell> sortKey(TreeEntry row, TableOrder.By by) {
        return switch (by) {
            case TableOrder.Property.NAME -> Optional.empty();
            case TableOrder.Property.MODIFIED ->
                row.hasRevisions() ? Optional.of(Cell.of(row.modRevision())) : Optional.empty();
            case TableOrder.Property.SIZE -> digest(row).map(known -> Cell.of(known.valueBytes()));
            case TableOrder.Property.TTL -> ttlCell(row);
            case TableOrder.Field(String path) ->
                digest(row).map(known -> known.fields().get(path));
        };
    }

    private Optional<Cell> ttlCell(TreeEntry row) {
        if (hasUnknownTtl(row)) {
            return Optional.of(Cell.UNKNOWN);
        }
        return row.expiration()
                .or(() -> digest(row).flatMap(known -> expirations.getOrDefault(known.lease(), Optional.empty())))
                .map(end -> Cell.of(end.toEpochMilli()));
    }

    /** Whether the last sort found a lease that reported no TTL, as in a snapshot or in the past. */
    public boolean hasUnknownTtls() {
        return hasUnknownTtls;
    }

    private boolean hasUnknownTtl(TreeEntry row) {
        return digest(row)
                .map(known -> expirations.get(known.lease()))
                .filter(Optional::isEmpty)
                .isPresent();
    }

    private Optional<Digest> digest(TreeEntry row) {
        return row.isDirectory()
                ? Optional.empty()
                : Optional.ofNullable(digests.get(row.key().key()));
    }

    private boolean lacksDigest(TreeEntry row) {
        return !row.isDirectory()
                && digest(row)
                        .filter(known -> known.modRevision() >= row.modRevision())
                        .isEmpty();
    }

    private boolean lacksSortKey(TreeEntry row) {
        if (sortsByTtl() && keys.live().source().keys().revisions().isEmpty()) {
            // A v2 listing has the TTLs.
            return false;
        }
        return lacksDigest(row)
                || digest(row).filter(known -> needsLease(known.lease())).isPresent();
    }

    private boolean needsLease(long lease) {
        return lease != 0 && sortsByTtl() && !expirations.containsKey(lease);
    }

    private boolean sortsByTtl() {
        return order.filter(selected -> selected.by() == TableOrder.Property.TTL)
                        .isPresent()
                && status != Status.TOO_MANY_ROWS;
    }

    private void readVisible() {
        isVisibleReadDue = false;
        List<TreeEntry> missing =
                visibleRows.get().stream().filter(this::lacksDigest).toList();
        if (!missing.isEmpty() && obstacle.filter(Status.FAILED::equals).isEmpty()) {
            read(missing, false);
        }
    }

    private void read(List<TreeEntry> missing, boolean isFlat) {
        if (reading.isBusy()) {
            return;
        }
        List<String> paths = fields();
        List<TreePath> unread =
                keysOf(missing.stream().filter(this::lacksDigest).toList());
        Set<Long> leases = missing.stream()
                .flatMap(row -> digest(row).stream())
                .map(Digest::lease)
                .filter(this::needsLease)
                .collect(Collectors.toSet());
        reading.add(Read.ofVersions(
                access -> {
                    Map<Key, Digest> found = new HashMap<>();
                    boolean isComplete = RowReads.read(
                            access, unread, isFlat, entry -> found.put(entry.key(), Digest.of(entry, paths)));
                    Map<Long, LeaseTime> times = leases.isEmpty() ? Map.of() : access.leaseTimes(List.copyOf(leases));
                    return new Batch(
                            found,
                            leases.stream()
                                    .collect(Collectors.toMap(
                                            lease -> lease,
                                            lease -> Optional.ofNullable(times.get(lease))
                                                    .map(LeaseTime::expiration))),
                            isComplete);
                },
                batch -> store(missing, batch),
                () -> finish(Optional.of(Status.FAILED))));
    }

    private void store(List<TreeEntry> asked, Batch batch) {
        if (digests.size() > 2 * MAX_SORTED_ROWS) {
            digests.clear();
        }
        batch.digests().forEach(this::store);
        expirations.putAll(batch.expirations());
        if (batch.isComplete()) {
            // These keys were deleted meanwhile, or the member lags. Asking again at once would not help.
            asked.stream()
                    .filter(this::lacksDigest)
                    .forEach(row -> store(row.key().key(), new Digest(row.modRevision(), 0, 0, Map.of())));
        }
        finish(batch.isComplete() ? obstacle : Optional.of(Status.TOO_MANY_BYTES));
    }

    private void store(Key key, Digest digest) {
        digests.merge(key, digest, (old, next) -> old.modRevision() > next.modRevision() ? old : next);
    }

    private void finish(Optional<Status> problem) {
        stopReading();
        obstacle = problem;
        changed.run();
    }

    /** Takes new values from the watch, so that live rows cost no request. */
    private void accept(List<Event> batch) {
        if (digests.isEmpty()) {
            return;
        }
        for (Event event : batch) {
            if (!(event.node() instanceof KeyRow row) || !isRow(row.path())) {
                continue;
            }
            if (event.isDelete()) {
                digests.remove(row.path().key());
            } else if (isCheap(row) && digests.size() <= 2 * MAX_SORTED_ROWS) {
                store(row.path().key(), Digest.of(row.entry(), fields()));
            }
        }
    }

    private boolean isRow(TreePath key) {
        return hasAllLevels() ? key.isAtOrBelow(directory) : key.parent().equals(directory) || key.equals(directory);
    }

    /** A larger value is read and parsed in the background instead. */
    private boolean isCheap(KeyRow row) {
        // The other formats take many times as long to parse as JSON.
        boolean isFast = fields().isEmpty()
                || row.value().filter(value -> value.startsWith(Bytes.of("{"))).isPresent();
        return row.value()
                .filter(value -> value.size() <= (isFast ? 64 << 10 : 2 << 10))
                .isPresent();
    }

    private void forgetValues() {
        stopReading();
        digests.clear();
        expirations.clear();
        obstacle = Optional.empty();
    }

    private void stopReading() {
        reading.cancelAll();
        sortedFrom = Optional.empty();
    }

    private static List<TreePath> keysOf(List<TreeEntry> rows) {
        return rows.stream()
                .filter(row -> !row.isDirectory())
                .map(TreeEntry::key)
                .toList();
    }

    @Override
    public void close() {
        events.unsubscribe();
        keys.descendants().close();
        stopReading();
        obstacle = Optional.of(Status.FAILED);
    }
}
