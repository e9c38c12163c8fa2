package io.e3fx.app.keys.search;

import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.Background;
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

    private final Supplier<KeyAccess> access;
    private final Supplier<List<Hit>> visible;
    private final Runnable redraw;
    private final Latest reads;
    private final SequencedMap<TreePath, Preview> previews = new LinkedHashMap<>();
    private boolean isBusy;

    HitValues(Supplier<KeyAccess> access, Supplier<List<Hit>> visible, Runnable redraw, Background background) {
        this.access = access;
        this.visible = visible;
        this.redraw = redraw;
        reads = new Latest(background);
    }

    /** Returns the start of the value as far as it is known, and reads it later if the hit is still visible. */
    String of(Hit hit) {
        if (isDue(hit) && !isBusy) {
            isBusy = true;
            reads.run(PAUSE, () -> true, _ -> load());
        }
        Preview known = previews.get(hit.id());
        return known == null ? "" : known.text();
    }

    /** Forgets all values, and cancels the read in flight. */
    void clear() {
        reads.cancel();
        isBusy = false;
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
        isBusy = !wanted.isEmpty();
        if (isBusy) {
            KeyAccess keys = access.get();
            List<Key> names = wanted.stream().map(hit -> hit.key().key()).toList();
            // A failed read is not repeated until the key changes or the search runs again.
            reads.request(() -> read(keys, names), found -> store(wanted, found), _ -> store(wanted, Map.of()));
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

    private static Map<Key, String> read(KeyAccess keys, List<Key> names) throws EtcdException, InterruptedException {
        Map<Key, String> found = new HashMap<>();
        entries(keys, names)
                .forEach(entry -> found.put(
                        entry.key(), TreeEntry.valuePreview(entry.value().orElse(Bytes.EMPTY))));
        return found;
    }

    private void store(List<Hit> wanted, Map<Key, String> found) {
        isBusy = false;
        for (Hit hit : wanted) {
            previews.putLast(
                    hit.id(),
                    new Preview(hit.modRevision(), found.getOrDefault(hit.key().key(), "")));
        }
        while (previews.size() > MAX_CACHED) {
            previews.pollFirstEntry();
        }
        redraw.run();
    }
}
