package io.e3fx.node.v3;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All retained versions of all keys, indexed in three ways. A key changes at most once per revision. Immutable.
 *
 * <p>Compaction immediately hides versions older than the compacted revision. {@link #swept} frees their memory
 * incrementally, so that no step takes long.
 *
 * @param live the current key-values, by key
 * @param versions all versions and deletions, by key and revision
 * @param log the changes since the compacted revision in chronological order, for watches
 * @param revision the current revision; initially 1
 * @param compactedRevision the oldest readable revision; -1 before the first compaction
 * @param sweptChanges the number of changes at the start of the log that are already swept
 * @param bytes the memory used by all versions
 * @param liveBytes the part of {@code bytes} that compaction cannot free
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

    /** Returns the part of {@link #bytes} that a compaction can free. */
    public long historyBytes() {
        return bytes - liveBytes;
    }

    /**
     * Restores a keyspace from a snapshot.
     *
     * @param versions sorted by key and revision
     * @param log elements of {@code versions}, in chronological order
     * @throws IllegalArgumentException if {@code versions} is not sorted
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

    /** Returns the current version of {@code key}. */
    public Optional<KeyValue> get(ByteString key) {
        int position = livePosition(key);
        return isLive(key, position) ? Optional.of(live.get(position)) : Optional.empty();
    }

    /** Returns the version of {@code key} at {@code atRevision}, which must not be compacted. */
    Optional<KeyValue> get(ByteString key, long atRevision) {
        int position = positionAfter(key, atRevision) - 1;
        return isVersionOf(key, position)
                ? Optional.of(versions.get(position)).filter(version -> !version.isDeletion())
                : Optional.empty();
    }

    /** Returns the first retained version or deletion of {@code key} after {@code afterRevision}. */
    public Optional<KeyValue> next(ByteString key, long afterRevision) {
        int position = positionAfter(key, afterRevision);
        return position < versions.size() && isVersionOf(key, position)
                ? Optional.of(versions.get(position))
                : Optional.empty();
    }

    /** Returns a sorted view of the current key-values in a range. Its size is known without a scan. */
    public List<KeyValue> range(KeyRange keys) {
        return keys.rangeEnd().isEmpty() ? get(keys.key()).map(List::of).orElse(List.of()) : within(live, keys);
    }

    /** Returns the key-values in a range at {@code atRevision}, which must not be compacted. */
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
        return Collections.unmodifiableList(found);
    }

    /**
     * Returns the changes in one revision that match {@code filter}, in order, as a {@link LazyList} if there are many.
     * A watcher can call this for each revision in turn, so it misses no event and needs no event queue.
     *
     * @throws IllegalArgumentException if {@code atRevision} is below the compacted revision
     */
    public List<V3Event> events(long atRevision, Predicate<KeyValue> filter) {
        if (atRevision < compactedRevision) {
            throw new IllegalArgumentException("compacted: " + atRevision);
        }
        int start = log.partitionPoint(change -> change.modRevision() < atRevision);
        int end = log.partitionPoint(change -> change.modRevision() <= atRevision);
        List<KeyValue> changes = log.subList(start, end);
        return LazyList.of(
                (int) changes.stream().filter(filter).count(),
                () -> changes.stream().filter(filter).map(change -> new V3Event(change, prevKv(change))));
    }

    /**
     * Returns the first revision at or after {@code atRevision} that changed {@code keys}. If there is none, returns
     * the current revision plus one.
     *
     * <p>The cost is proportional to the smaller of two numbers: the log entries up to that change, and the retained
     * versions of {@code keys}.
     *
     * @param atRevision at least the compacted revision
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

    /** Returns a view of the retained changes at or after {@code atRevision}. */
    public List<KeyValue> changes(long atRevision) {
        return log.subList(log.partitionPoint(change -> change.modRevision() < atRevision), log.size());
    }

    private Optional<KeyValue> prevKv(KeyValue change) {
        return change.modRevision() > compactedRevision
                ? get(change.key(), change.modRevision() - 1)
                : Optional.empty();
    }

    /**
     * Adds a version or deletion of a key.
     *
     * @param change must belong to the current or the next revision
     */
    Keyspace with(KeyValue change) {
        ByteString key = change.key();
        int position = livePosition(key);
        boolean exists = isLive(key, position);
        PersistentList<KeyValue> nextLive = change.isDeletion()
                ? live.removed(position)
                : exists ? live.replaced(position, change) : live.inserted(position, change);
        return new Keyspace(
                nextLive,
                versions.inserted(positionAfter(key, change.modRevision()), change),
                log.inserted(log.size(), change),
                change.modRevision(),
                compactedRevision,
                sweptChanges,
                bytes + change.bytes(),
                liveBytes
                        + (change.isDeletion() ? 0 : change.bytes())
                        - (exists ? live.get(position).bytes() : 0));
    }

    /** Hides the versions that were replaced or deleted at or before {@code atRevision}. */
    Keyspace compacted(long atRevision) {
        return new Keyspace(live, versions, log, revision, atRevision, 0, bytes, liveBytes);
    }

    /** Returns only the current key-values, compacted at a new revision that is at least {@code minRevision}. */
    public Keyspace continuedAt(long minRevision) {
        long next = Math.max(minRevision, revision + 1);
        return restored(live, List.of(), next, next, 0);
    }

    /** Whether compacted changes remain for {@link #swept} to process. */
    public boolean needsSweep() {
        return sweptChanges < log.size() && log.get(sweptChanges).modRevision() <= compactedRevision;
    }

    /**
     * Frees a limited part of the compacted history. For each of the next compacted changes in the log, removes the
     * older version that the change replaced.
     *
     * @param changes the maximum number of changes to process
     */
    Keyspace swept(int changes) {
        Keyspace next = this;
        for (int i = 0; i < changes && next.needsSweep(); i++) {
            next = next.sweptOnce();
        }
        return next;
    }

    /**
     * Frees the version that the next compacted change replaced, and drops the change from the log. A change at exactly
     * the compacted revision stays in the log, because a watch can start there.
     */
    private Keyspace sweptOnce() {
        KeyValue change = log.get(sweptChanges);
        boolean isOld = change.modRevision() < compactedRevision;
        int position = position(change);
        PersistentList<KeyValue> retained = versions;
        long retainedBytes = bytes;
        if (isOld && change.isDeletion()) {
            retained = retained.removed(position);
            retainedBytes -= change.bytes();
        }
        if (isVersionOf(change.key(), position - 1)) {
            retained = retained.removed(position - 1);
            retainedBytes -= versions.get(position - 1).bytes();
        }
        return new Keyspace(
                live,
                retained,
                isOld ? log.removed(0) : log,
                revision,
                compactedRevision,
                isOld ? 0 : sweptChanges + 1,
                retainedBytes,
                liveBytes);
    }

    /** The position of {@code version} among {@link #versions}. */
    public int position(KeyValue version) {
        return positionAfter(version.key(), version.modRevision()) - 1;
    }

    /**
     * Returns the position in {@code versions} of the first element that sorts after ({@code key}, {@code atRevision}).
     */
    private int positionAfter(ByteString key, long atRevision) {
        return versions.partitionPoint(version -> {
            int order = version.key().compareTo(key);
            return order < 0 || (order == 0 && version.modRevision() <= atRevision);
        });
    }

    private int livePosition(ByteString key) {
        return live.partitionPoint(pair -> pair.key().compareTo(key) < 0);
    }

    private boolean isLive(ByteString key, int position) {
        return position < live.size() && live.get(position).key().equals(key);
    }

    private boolean isVersionOf(ByteString key, int position) {
        return position >= 0 && versions.get(position).key().equals(key);
    }

    private static List<KeyValue> within(PersistentList<KeyValue> ordered, KeyRange keys) {
        int start = ordered.partitionPoint(pair -> keys.startsAfter(pair.key()));
        int end = ordered.partitionPoint(pair -> keys.endsAfter(pair.key()));
        return start < end ? ordered.subList(start, end) : List.of();
    }
}
