package io.e3fx.keyspace.undo;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.keyspace.run.RunContext;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.v2.DirectoryWrites;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * Tracks the latest writes of this app by revision, so that they are not attributed to other clients. Includes undo and
 * redo, which have no journal entries. Thread-safe.
 */
public final class OwnWrites implements RunContext.OwnRevisions {

    /**
     * The number of revisions to remember, enough for the undo of several million keys.
     */
    static final int MAX_ENTRIES = 100_000;

    private record Written(Key key, TaskLabel.Activity activity) {}

    private final int maxEntries;
    private final Map<Long, Written> newest = new LinkedHashMap<>();
    private final SequencedSet<Long> leases = new LinkedHashSet<>();
    private final SequencedMap<Long, Long> originalIndexes = new LinkedHashMap<>();

    public OwnWrites() {
        this(MAX_ENTRIES);
    }

    OwnWrites(int maxEntries) {
        this.maxEntries = maxEntries;
    }

    /** Adds the writes of an earlier session with the same cluster. */
    public void addAll(OwnWrites earlier) {
        Map<Long, Written> written;
        List<Long> granted;
        Map<Long, Long> recreated;
        synchronized (earlier) {
            written = new LinkedHashMap<>(earlier.newest);
            granted = List.copyOf(earlier.leases);
            recreated = new LinkedHashMap<>(earlier.originalIndexes);
        }
        written.forEach(this::record);
        granted.forEach(this::recordLease);
        recreated.forEach(this::recordRecreation);
    }

    /** Records the response to a write. */
    void record(WriteEvent event, TaskLabel.Activity activity) {
        record(event.node().modRevision(), new Written(event.node().key(), activity));
    }

    /** Records that the given v3 revision was written by this app, whichever keys it changed. */
    @Override
    public void recordRevision(long revision, TaskLabel.Activity activity) {
        record(revision, new Written(Key.EMPTY, activity));
    }

    @Override
    public synchronized void recordLease(long lease) {
        leases.add(lease);
        if (leases.size() > maxEntries) {
            leases.removeFirst();
        }
    }

    synchronized boolean hasGranted(long lease) {
        return leases.contains(lease);
    }

    /** Records that an undo or redo has created again what v2 had created at {@code pastIndex}. */
    synchronized void recordRecreation(long index, long pastIndex) {
        originalIndexes.put(index, originalIndex(pastIndex));
        if (originalIndexes.size() > maxEntries) {
            originalIndexes.pollFirstEntry();
        }
    }

    /** Returns the {@code createdIndex} that a v2 node would have without any undo and redo. */
    synchronized long originalIndex(long createdIndex) {
        return originalIndexes.getOrDefault(createdIndex, createdIndex);
    }

    private synchronized void record(long index, Written written) {
        newest.put(index, written);
        if (newest.size() > maxEntries) {
            newest.remove(newest.keySet().iterator().next());
        }
    }

    /**
     * Returns the activity with which this app changed the key at the given revision. A write to a directory above the
     * key also counts. Returns empty if no such write is recorded.
     */
    public synchronized Optional<TaskLabel.Activity> activity(Key key, long modRevision) {
        return Optional.ofNullable(newest.get(modRevision))
                .filter(written -> DirectoryWrites.covers(written.key(), key))
                .map(Written::activity);
    }

    @Override
    public boolean isRestored(Stored current, Stored expected) {
        return current.value().equals(expected.value())
                && current.lease() == expected.lease()
                && activity(current.key(), current.modRevision())
                        .filter(activity -> activity == TaskLabel.Activity.UNDO || activity == TaskLabel.Activity.REDO)
                        .isPresent();
    }
}
