package io.e3fx.node.v3;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All kept versions of all keys, in three orders. A key changes at most once in a revision. Immutable.
 *
 * <p>Compaction hides at once what is older than the compacted revision. The memory comes back by {@link #swept}, in pieces,
 * so that no step takes long.
 *
 * @param live the present pairs, by key
 * @param versions all versions and deletions, by key and revision
 * @param log the changes in the order in which they were made, from the compacted revision on; watches read it
 * @param revision that of the newest change, 1 before the first
 * @param compactedRevision the oldest one that can be read; -1 before the first compaction
 * @param sweptChanges how many changes at the beginning of the log need no look any more
 * @param bytes the memory that all versions take
 * @param liveBytes the part of it that no compaction can free
 */
public record Keyspace(
        PersistentList<KeyValue> live,
        PersistentList<KeyValue> versions,
        PersistentList<KeyValue> log,
        long revision,
        long compactedRevision,
        int sweptChanges,
        long bytes,
        long liveBytes) {
    private static final Comparator<KeyValue> ORDER =
            Comparator.comparing(KeyValue::key).thenComparingLong(KeyValue::modRevision);

    static final Keyspace EMPTY = restored(List.of(), List.of(), 1, -1, 0);

    /**
     * A keyspace as a snapshot holds it.
     *
     * @param versions in their order
     * @param log in its order; each change is one of {@code versions}
     * @throws IllegalArgumentException if {@code versions} are in no order
     */
    public static Keyspace restored(
            List<KeyValue> versions, List<KeyValue> log, long revision, long compactedRevision, int sweptChanges) {
        List<KeyValue> live = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < versions.size(); i++) {
            KeyValue version = versions.get(i);
            bytes += version.bytes();
            KeyValue next = i + 1 < versions.size() ? versions.get(i + 1) : null;
            if (next != null && ORDER.compare(version, next) >= 0) {
                throw new IllegalArgumentException("versions are out of order: " + version.key());
            }
            boolean isNewest = next == null || !next.key().equals(version.key());
            if (isNewest && !version.isDeletion()) {
                live.add(version);
            }
        }
        return new Keyspace(
                PersistentList.of(live),
                PersistentList.of(versions),
                PersistentList.of(log),
                revision,
                compactedRevision,
                sweptChanges,
                bytes,
                live.stream().mapToLong(KeyValue::bytes).sum());
    }

    /** The pair of {@code key} now. */
    public Optional<KeyValue> get(ByteString key) {
        return get(key, revision);
    }

    /** The pair of {@code key} as it was at {@code atRevision}, which must not be compacted. */
    Optional<KeyValue> get(ByteString key, long atRevision) {
        int position = end(key, atRevision) - 1;
        return isOf(key, position)
                ? Optional.of(versions.get(position)).filter(version -> !version.isDeletion())
                : Optional.empty();
    }

    /** The next version of {@code key} or its deletion behind {@code afterRevision}, if it is still kept. */
    public Optional<KeyValue> next(ByteString key, long afterRevision) {
        int position = end(key, afterRevision);
        return position < versions.size() && isOf(key, position)
                ? Optional.of(versions.get(position))
                : Optional.empty();
    }

    /** The pairs of {@code keys} now, in the order of keys: a view, whose size costs no walk. */
    public List<KeyValue> range(KeyRange keys) {
        return within(live, keys);
    }

    /** The pairs of {@code keys} as they were at {@code atRevision}, which must not be compacted. */
    public List<KeyValue> range(KeyRange keys, long atRevision) {
        if (atRevision >= revision) {
            return range(keys);
        }
        if (keys.rangeEnd().isEmpty()) {
            return get(keys.key(), atRevision).stream().toList();
        }
        List<KeyValue> found = new ArrayList<>();
        for (KeyValue version : within(versions, keys)) {
            if (version.modRevision() > atRevision) {
                continue;
            }
            if (!found.isEmpty() && found.getLast().key().equals(version.key())) {
                found.removeLast();
            }
            if (!version.isDeletion()) {
                found.add(version);
            }
        }
        return found;
    }

    /**
     * The changes of {@code atRevision} in {@code keys}, in their order. A reader that asks for one revision after the other
     * misses nothing and needs no queue.
     *
     * @throws IllegalArgumentException if {@code atRevision} is below the compacted one
     */
    public List<V3Event> events(long atRevision, KeyRange keys) {
        return events(atRevision, change -> keys.contains(change.key()));
    }

    /** The same for the changes that {@code filter} accepts; a {@link LazyList} if there are many. */
    public List<V3Event> events(long atRevision, Predicate<KeyValue> filter) {
        if (atRevision < compactedRevision) {
            throw new IllegalArgumentException("compacted: " + atRevision);
        }
        int start = log.end(change -> change.modRevision() < atRevision);
        int end = log.end(change -> change.modRevision() <= atRevision);
        List<KeyValue> changes = log.subList(start, end);
        return LazyList.of(
                (int) changes.stream().filter(filter).count(),
                () -> changes.stream().filter(filter).map(change -> new V3Event(change, before(change))));
    }

    /**
     * The first revision from {@code atRevision} on that changed something in {@code keys}; the one behind the current revision if
     * none did. It costs as much as the way there in the log or as all versions of the keys, whichever is less.
     *
     * @param atRevision not below the compacted one
     */
    public long nextChange(long atRevision, KeyRange keys) {
        if (atRevision > revision) {
            return revision + 1;
        }
        List<KeyValue> later = changes(atRevision);
        if (!later.isEmpty() && keys.contains(later.getFirst().key())) {
            return later.getFirst().modRevision();
        }
        List<KeyValue> candidates = within(versions, keys);
        int near = Math.min(later.size(), candidates.size());
        for (KeyValue change : later.subList(0, near)) {
            if (keys.contains(change.key())) {
                return change.modRevision();
            }
        }
        return near == later.size()
                ? revision + 1
                : candidates.stream()
                        .mapToLong(KeyValue::modRevision)
                        .filter(changedAt -> changedAt >= atRevision)
                        .min()
                        .orElse(revision + 1);
    }

    /** All changes from {@code atRevision} on that are still in the log: a view. */
    public List<KeyValue> changes(long atRevision) {
        return log.subList(log.end(change -> change.modRevision() < atRevision), log.size());
    }

    private Optional<KeyValue> before(KeyValue change) {
        return change.modRevision() > compactedRevision
                ? get(change.key(), change.modRevision() - 1)
                : Optional.empty();
    }

    /**
     * This keyspace with a new version of a key or its deletion.
     *
     * @param change of the current revision or the next one
     */
    Keyspace with(KeyValue change) {
        ByteString key = change.key();
        int position = live.end(pair -> pair.key().compareTo(key) < 0);
        boolean isThere = position < live.size() && live.get(position).key().equals(key);
        PersistentList<KeyValue> nextLive = change.isDeletion()
                ? live.removed(position)
                : isThere ? live.replaced(position, change) : live.inserted(position, change);
        return new Keyspace(
                nextLive,
                versions.inserted(end(key, change.modRevision()), change),
                log.inserted(log.size(), change),
                change.modRevision(),
                compactedRevision,
                sweptChanges,
                bytes + change.bytes(),
                liveBytes
                        + (change.isDeletion() ? 0 : change.bytes())
                        - (isThere ? live.get(position).bytes() : 0));
    }

    /** This keyspace without what was replaced or deleted at or before {@code atRevision}. */
    Keyspace compacted(long atRevision) {
        return new Keyspace(live, versions, log, revision, atRevision, 0, bytes, liveBytes);
    }

    /** True while {@link #swept} has something to do. */
    public boolean isSweepLeft() {
        return sweptChanges < log.size() && log.get(sweptChanges).modRevision() <= compactedRevision;
    }

    /** This keyspace after looking at up to {@code changes} old changes and letting go of what they replaced. */
    Keyspace swept(int changes) {
        Keyspace next = this;
        for (int i = 0; i < changes && next.isSweepLeft(); i++) {
            next = next.sweptOnce();
        }
        return next;
    }

    /** Changes of the compacted revision itself stay in the log, for a watch can begin there. */
    private Keyspace sweptOnce() {
        KeyValue change = log.get(sweptChanges);
        boolean isOld = change.modRevision() < compactedRevision;
        int position = position(change);
        PersistentList<KeyValue> kept = versions;
        long keptBytes = bytes;
        if (isOld && change.isDeletion()) {
            kept = kept.removed(position);
            keptBytes -= change.bytes();
        }
        if (isOf(change.key(), position - 1)) {
            kept = kept.removed(position - 1);
            keptBytes -= versions.get(position - 1).bytes();
        }
        return new Keyspace(
                live,
                kept,
                isOld ? log.removed(0) : log,
                revision,
                compactedRevision,
                isOld ? 0 : sweptChanges + 1,
                keptBytes,
                liveBytes);
    }

    /** The position of {@code version} among {@link #versions}. */
    public int position(KeyValue version) {
        return end(version.key(), version.modRevision()) - 1;
    }

    /** The position behind the versions of {@code key} up to {@code atRevision} among all versions. */
    private int end(ByteString key, long atRevision) {
        return versions.end(version -> {
            int order = version.key().compareTo(key);
            return order < 0 || (order == 0 && version.modRevision() <= atRevision);
        });
    }

    private boolean isOf(ByteString key, int position) {
        return position >= 0 && versions.get(position).key().equals(key);
    }

    private static List<KeyValue> within(PersistentList<KeyValue> ordered, KeyRange keys) {
        int start = ordered.end(pair -> keys.startsAfter(pair.key()));
        int end = ordered.end(pair -> keys.endsAfter(pair.key()));
        return start < end ? ordered.subList(start, end) : List.of();
    }
}
