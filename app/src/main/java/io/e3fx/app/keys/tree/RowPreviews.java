package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.app.ui.LeaseCountdowns;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.util.Subscription;

/**
 * Loads the value previews and TTLs of the visible rows, because v3 listings omit them. Previews are cached outside the
 * tree, by key and mod revision, so a late response cannot overwrite a newer value from the watch. Confined to the FX
 * thread.
 */
public final class RowPreviews {

    /**
     * A view that displays rows, such as the tree or a directory's table.
     *
     * @param visible its visible entries; none while it is hidden
     * @param refresh shows its rows again
     */
    public record Viewport(Supplier<Stream<TreeEntry>> visible, Runnable refresh) {}

    /**
     * The maximum number of values read in one request. Only one request runs at a time, so this bounds memory use. A
     * limit in bytes is not possible, because etcd can neither truncate values nor report their sizes.
     */
    static final int MAX_KEYS_PER_REQUEST = 16;

    /** The target response size. After a response with large values, the next request asks for fewer keys. */
    private static final int TARGET_RESPONSE_BYTES = 2 << 20;

    private static final int MAX_CACHED = 5_000;
    private static final int RETRY_TICKS = 5;

    private record Version(TreePath key, long modRevision) {
        static Version of(TreeEntry entry) {
            return new Version(entry.key(), entry.modRevision());
        }
    }

    private record Batch(Map<TreePath, TreeEntry> entries, int largestValueBytes) {}

    private final Reads reads;
    private final Executor afterPause;
    private final Consumer<TreeEntry> directoryFound;
    private final LeaseCountdowns leases;
    private final List<Viewport> viewports = new ArrayList<>();
    private final SequencedMap<Version, Optional<TreeEntry>> previews = new LinkedHashMap<>();
    private List<TreeEntry> lastVisible = List.of();
    private int batchSize = MAX_KEYS_PER_REQUEST;
    private int ticksUntilRetry;
    private boolean isScheduled;
    private boolean isHidden;

    /**
     * Creates a cache that loads nothing until a viewport is added.
     *
     * @param afterPause runs an action on the FX thread after a short pause, so that a burst of scroll events causes
     *     only one load
     * @param directoryFound receives each key that turns out to represent a directory. The web tool e3w marks such keys
     *     with a special value.
     */
    RowPreviews(LiveReads live, Executor afterPause, Consumer<TreeEntry> directoryFound) {
        reads = live.reads(Reads.Kind.SHOWN);
        this.afterPause = afterPause;
        this.directoryFound = directoryFound;
        this.leases =
                new LeaseCountdowns(ids -> live.source().keys().leaseTimes(ids), live.background(), this::responded);
    }

    public Subscription add(Viewport viewport) {
        viewports.add(viewport);
        return () -> viewports.remove(viewport);
    }

    /**
     * Returns the entry with its cached preview and TTL. Missing parts are loaded later if the row is still visible.
     */
    public TreeEntry complete(TreeEntry entry) {
        Optional<TreeEntry> preview = preview(entry);
        if (preview.filter(TreeEntry::isDirectory).isPresent()) {
            // The row must go on lacking its value, so that the next load reports the marker.
            schedule();
            return entry;
        }
        long lease = lease(entry);
        if (needsValue(entry) || leases.isDue(lease)) {
            schedule();
        }
        TreeEntry row = entry.with(
                        preview.orElse(entry).valuePreview(),
                        lease,
                        entry.expiration().filter(_ -> lease == 0))
                .withSize(preview.orElse(entry).valueBytes());
        return leases.timeLeft(lease)
                .map(left -> row.with(left, leases.expiration(lease)))
                .orElse(row);
    }

    /**
     * Returns the entry's lease ID. Since etcd 3.7, a keys-only listing omits the lease, so it may be known only once
     * the value is loaded.
     */
    long lease(TreeEntry entry) {
        return entry.lease() != 0 ? entry.lease() : preview(entry).orElse(entry).lease();
    }

    /** Stops loading while the page is hidden, and catches up when it is shown. */
    void setHidden(boolean isNowHidden) {
        boolean isRestored = isHidden && !isNowHidden;
        isHidden = isNowHidden;
        if (isRestored) {
            responded();
        }
    }

    /** Loads the previews and TTLs that are due. Call about once a second. */
    void tick() {
        ticksUntilRetry = Math.max(0, ticksUntilRetry - 1);
        load();
    }

    /**
     * Invalidates all previews and TTLs. Even previews with an unchanged mod revision are dropped, because after a
     * snapshot restore the same revision may have a different value.
     */
    void invalidateAll() {
        if (reads.isBusy()) {
            reads.cancelAll();
            schedule();
        }
        ticksUntilRetry = 0;
        previews.clear();
        leases.invalidateAll();
    }

    void invalidateLeases() {
        leases.invalidateAll();
    }

    /**
     * Shows the given key's TTL on all rows that share its lease. Called when another part of the app has read or
     * written that key.
     */
    void noteTtl(KeyNode node) {
        if (node.lease() != 0 && node.expiration().isPresent()) {
            leases.seed(node);
            refreshViewports();
        }
    }

    private Optional<TreeEntry> preview(TreeEntry entry) {
        return entry.lacksValue() ? previews.getOrDefault(Version.of(entry), Optional.empty()) : Optional.empty();
    }

    private boolean needsValue(TreeEntry entry) {
        return entry.lacksValue() && ticksUntilRetry == 0 && !previews.containsKey(Version.of(entry));
    }

    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            afterPause.execute(() -> {
                isScheduled = false;
                load();
            });
        }
    }

    void refreshViewports() {
        viewports.forEach(viewport -> viewport.refresh().run());
    }

    List<TreeEntry> visible() {
        return viewports.stream().flatMap(viewport -> viewport.visible().get()).toList();
    }

    private void load() {
        if (isHidden) {
            return;
        }
        List<TreeEntry> visible = visible();
        lastVisible = visible;
        visible.stream()
                .flatMap(entry -> preview(entry).stream())
                .filter(TreeEntry::isDirectory)
                .forEach(directoryFound);
        if (!reads.isBusy()) {
            read(visible.stream()
                    .filter(this::needsValue)
                    .map(Version::of)
                    .distinct()
                    .limit(batchSize)
                    .toList());
        }
        leases.load(visible.stream().map(this::lease).toList());
    }

    private void read(List<Version> wanted) {
        if (wanted.isEmpty()) {
            return;
        }
        reads.add(Read.ofVersions(keys -> fetch(keys, wanted), batch -> store(wanted, batch), () -> {
            ticksUntilRetry = RETRY_TICKS;
            responded();
        }));
    }

    /** Reads the values of the given keys. Runs on a background thread. */
    private static Batch fetch(KeyAccess keys, List<Version> wanted) throws EtcdException, InterruptedException {
        List<KeyEntry> found =
                keys.readAll(wanted.stream().map(version -> version.key().key()).toList());
        Map<TreePath, TreeEntry> entries = new HashMap<>();
        int largest = 1;
        for (KeyEntry entry : found) {
            for (Version version : wanted) {
                if (version.key().key().equals(entry.key())) {
                    KeyRow row = new KeyRow(version.key(), entry);
                    entries.put(
                            row.path(),
                            KeyEntry.isMarker(row) ? TreeEntry.fromDirectoryMarker(row) : TreeEntry.of(row));
                }
            }
            largest = Math.max(largest, entry.value().map(Bytes::size).orElse(0));
        }
        return new Batch(entries, largest);
    }

    /**
     * Caches the loaded previews. If a key has changed since it was listed, its row shows the newer value, because a narrowed watch sends no event for it.
     */
    private void store(List<Version> wanted, Batch batch) {
        batchSize = Math.clamp(TARGET_RESPONSE_BYTES / batch.largestValueBytes(), 1, MAX_KEYS_PER_REQUEST);
        for (Version version : wanted) {
            previews.putLast(
                    version,
                    Optional.ofNullable(batch.entries().get(version.key()))
                            .filter(entry -> entry.modRevision() >= version.modRevision()));
        }
        while (previews.size() > MAX_CACHED) {
            previews.pollFirstEntry();
        }
        responded();
    }

    /**
     * Handles a response: redraws the rows, and then loads the next batch of previews. If the visible rows have changed
     * since the last request, the user may still be scrolling, so the load is briefly delayed.
     */
    private void responded() {
        refreshViewports();
        if (versions(visible()).equals(versions(lastVisible))) {
            load();
        } else {
            schedule();
        }
    }

    private static List<Version> versions(List<TreeEntry> entries) {
        return entries.stream().map(Version::of).toList();
    }
}
