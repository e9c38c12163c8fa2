package io.e3fx.app.keys.search;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads the values of the visible results of a search by name, in either API. Confined to the FX thread. */
final class HitValues {

    /** Bounds the response, because etcd can neither truncate values nor report their sizes. */
    static final int MAX_KEYS_PER_REQUEST = 8;

    private static final int MAX_CACHED = 1_000;

    /** Limits the requests while the user scrolls, and for a key that changes often. */
    private static final Duration PAUSE = Duration.ofMillis(150);

    /** The start of a value, read for the hit with this mod revision. */
    private record Preview(long modRevision, String text) {}

    private record Batch(Map<Key, String> previews, List<KeyEntry> markers) {}

    private final Reads reads;
    private final Latest pause;
    private final Consumer<KeyEntry> markerFound;
    private final SequencedMap<TreePath, Preview> previews = new LinkedHashMap<>();
    private Supplier<List<Hit>> visible = List::of;
    private Runnable redraw = () -> {};
    private boolean isPausing;

    /** Creates an empty cache, which reports each key whose value is e3w's marker of a directory. */
    HitValues(LiveReads live, Consumer<KeyEntry> markerFound) {
        this.markerFound = markerFound;
        reads = live.reads(Reads.Kind.SHOWN);
        pause = new Latest(live.background());
    }

    void setView(Supplier<List<Hit>> visible, Runnable redraw) {
        this.visible = visible;
        this.redraw = redraw;
    }

    /** Returns the start of the value as far as it is known, and reads it later if the hit is still visible. */
    String of(Hit hit) {
        if (isDue(hit) && !isPausing && !reads.isBusy()) {
            isPausing = true;
            pause.run(PAUSE, () -> true, _ -> load());
        }
        Preview known = previews.get(hit.id());
        return known == null ? "" : known.text();
    }

    /** Forgets all values, and cancels the read in flight. */
    void clear() {
        reads.cancelAll();
        pause.cancel();
        isPausing = false;
        previews.clear();
    }

    private boolean isDue(Hit hit) {
        Preview known = previews.get(hit.id());
        return !hit.isDirectory() && (known == null || known.modRevision() != hit.modRevision());
    }

    private void load() {
        List<Hit> wanted = visible.get().stream()
                .filter(this::isDue)
                .limit(MAX_KEYS_PER_REQUEST)
                .toList();
        isPausing = false;
        if (!wanted.isEmpty()) {
            List<Key> names = wanted.stream().map(hit -> hit.key().key()).toList();
            // A failed read is not repeated until the key changes or the search runs again.
            reads.add(Read.ofVersions(
                    keys -> read(keys, names),
                    found -> store(wanted, found),
                    () -> store(wanted, new Batch(Map.of(), List.of()))));
        }
    }

    /** Reads a few keys in either API, and omits those that are missing. */
    static List<KeyEntry> entries(KeyAccess keys, List<Key> names) throws EtcdException, InterruptedException {
        List<KeyEntry> entries = new ArrayList<>();
        if (keys.revisions().isPresent()) {
            entries.addAll(keys.readAll(names));
        } else {
            for (Key name : names) {
                keys.get(name).ifPresent(entries::add);
            }
        }
        return entries;
    }

    private static Batch read(KeyAccess keys, List<Key> names) throws EtcdException, InterruptedException {
        Batch batch = new Batch(new HashMap<>(), new ArrayList<>());
        for (KeyEntry entry : entries(keys, names)) {
            batch.previews()
                    .put(entry.key(), TreeEntry.valuePreview(entry.value().orElse(Bytes.EMPTY)));
            if (keys.revisions().isPresent() && KeyEntry.isMarker(entry)) {
                batch.markers().add(entry);
            }
        }
        return batch;
    }

    private void store(List<Hit> wanted, Batch found) {
        for (Hit hit : wanted) {
            previews.putLast(
                    hit.id(),
                    new Preview(
                            hit.modRevision(),
                            found.previews().getOrDefault(hit.key().key(), "")));
        }
        while (previews.size() > MAX_CACHED) {
            previews.pollFirstEntry();
        }
        found.markers().forEach(markerFound);
        redraw.run();
    }
}
