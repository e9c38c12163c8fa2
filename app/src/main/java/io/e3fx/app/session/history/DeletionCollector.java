package io.e3fx.app.session.history;

import io.e3fx.app.session.history.Deletion.DeletedKey;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Groups deleted keys by the revision that last deleted them. If the number or total size of the keys exceeds its
 * limit, keys are dropped from the oldest group first, so that newer groups stay complete. Confined to one thread.
 */
final class DeletionCollector {

    private final int maxKeys;
    private final long maxKeyBytes;
    private final NavigableMap<Long, NavigableMap<TreePath, DeletedKey>> deletions = new TreeMap<>();
    private final Map<TreePath, DeletedKey> byKey = new HashMap<>();
    private long keyBytes;

    /**
     * The revision of the newest deletion from which keys were dropped to stay within the limits, or 0 if none were
     * dropped.
     */
    private long truncatedRevision;

    private int omittedCount;

    DeletionCollector(int maxKeys, long maxKeyBytes) {
        this.maxKeys = maxKeys;
        this.maxKeyBytes = maxKeyBytes;
    }

    /** Processes the next event of a key. Events of different keys may arrive in any order. */
    void accept(Event event) {
        DeletedKey earlier = byKey.get(event.node().path());
        if (earlier != null) {
            remove(earlier);
        }
        long revision = event.node().modRevision();
        if (event.isDelete() && revision >= truncatedRevision) {
            event.prevNode().ifPresent(before -> add(before, revision));
        }
    }

    /** Returns the deletions, newest first. */
    List<Deletion> deletions() {
        List<Deletion> all = new ArrayList<>();
        deletions.forEach((revision, keys) -> all.add(
                new Deletion(revision, List.copyOf(keys.values()), revision == truncatedRevision ? omittedCount : 0)));
        return all.reversed();
    }

    /** Whether keys were dropped because the limit on their number or total size was exceeded. */
    boolean isTruncated() {
        return truncatedRevision > 0;
    }

    private void add(KeyNode before, long revision) {
        DeletedKey deleted = new DeletedKey(
                before.path(), revision, before.value().map(Bytes::size).orElse(0), before.lease());
        deletions.computeIfAbsent(revision, _ -> new TreeMap<>()).put(deleted.key(), deleted);
        byKey.put(deleted.key(), deleted);
        keyBytes += deleted.key().bytes().size();
        while (byKey.size() > maxKeys || keyBytes > maxKeyBytes) {
            DeletedKey dropped = deletions.firstEntry().getValue().lastEntry().getValue();
            omittedCount = dropped.deletedRevision() == truncatedRevision ? omittedCount + 1 : 1;
            truncatedRevision = dropped.deletedRevision();
            remove(dropped);
        }
    }

    private void remove(DeletedKey deleted) {
        byKey.remove(deleted.key());
        keyBytes -= deleted.key().bytes().size();
        deletions.computeIfPresent(deleted.deletedRevision(), (_, keys) -> {
            keys.remove(deleted.key());
            return keys.isEmpty() ? null : keys;
        });
    }
}
