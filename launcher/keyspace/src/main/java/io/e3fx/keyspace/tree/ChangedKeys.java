package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the keys of an earlier change in a v3 cluster's history, and checks that they are the change's. Single use.
 *
 * <p>The log has no values, so in a cluster that was restored from a backup, another client's put of the same key at
 * the same revision looks like the change's. Keys that the log does not list are not found if another client has made
 * similar changes in their directory at the same time.
 */
final class ChangedKeys {
    /** The size of the largest directory that is searched for keys which a change does not list. It is held in memory. */
    static final int MAX_SEARCHED_KEYS = 100_000;

    /** The state of a key without its value. All numbers are 0 if the key does not exist. */
    private record Version(long modRevision, long createRevision, long version) {
        static final Version ABSENT = new Version(0, 0, 0);

        static Version of(Optional<KeyEntry> entry) {
            return entry.map(key -> new Version(key.modRevision(), key.createRevision(), key.version()))
                    .orElse(ABSENT);
        }

        boolean isOneWriteAfter(Version earlier) {
            boolean isSameLife = earlier.equals(ABSENT) || earlier.createRevision == createRevision;
            return equals(ABSENT) || (isSameLife && version == earlier.version + 1);
        }

        EventType cause() {
            return equals(ABSENT) ? EventType.DELETE : EventType.PUT;
        }
    }

    private final BulkReads<?> bulk;
    private final Revisions history;
    private final Consumer<KeyEntry> oldKeys;

    /** The keys as the change has found them, and as it has left them. */
    private final Map<Key, Version> before = new ConcurrentHashMap<>();

    private final Map<Key, Version> after = new ConcurrentHashMap<>();

    /** The keys that another client may have written between the transactions of the change. */
    private final Set<Key> doubtful = ConcurrentHashMap.newKeySet();

    private ChangedKeys(BulkReads<?> bulk, Consumer<KeyEntry> oldKeys) {
        this.bulk = bulk;
        this.oldKeys = oldKeys;
        history = bulk.keys().revisions().orElseThrow();
    }

    /**
     * Reads the keys before and after the change, whose revisions must be known. Blocks.
     *
     * @param oldKeys receives each key that existed before the change, as it was then; called on several threads
     * @throws EtcdException {@code NOT_FOUND} if the history does not show the change
     */
    static ChangedKeys find(BulkReads<?> bulk, WrittenKeys written, Consumer<KeyEntry> oldKeys)
            throws EtcdException, InterruptedException {
        ChangedKeys found = new ChangedKeys(bulk, oldKeys);
        if (written.writes().isEmpty()) {
            found.search(written);
        } else {
            found.check(written.writes());
        }
        return found;
    }

    /** Checks each write at its own revision, so that the writes of other clients do not matter. */
    private void check(List<KeyWrite> writes) throws EtcdException, InterruptedException {
        Comparator<KeyWrite> inOrder = Comparator.comparingLong(ChangedKeys::revision);
        Map<Key, KeyWrite> first = new HashMap<>();
        Map<Key, KeyWrite> last = new HashMap<>();
        writes.stream().sorted(inOrder).forEach(write -> {
            first.putIfAbsent(write.key(), write);
            last.put(write.key(), write);
        });
        readEach(last, 0, (key, entry) -> after.put(key, Version.of(entry)));
        if (!last.values().stream().allMatch(this::hasLeftItsState)) {
            throw mismatch();
        }
        readEach(first, -1, this::foundBefore);
        // A delete can have met a key that was gone already, but not only such keys.
        if (before.equals(after)) {
            throw mismatch();
        }
    }

    private boolean hasLeftItsState(KeyWrite write) {
        Version found = version(after, write.key());
        if (write.isDelete()) {
            return found.equals(Version.ABSENT);
        }
        return found.modRevision() == revision(write)
                && found.version() == write.version().orElse(found.version());
    }

    /** Reads each key at the revision of its write, plus an offset. */
    private void readEach(Map<Key, KeyWrite> writes, int offset, BiConsumer<Key, Optional<KeyEntry>> sink)
            throws EtcdException, InterruptedException {
        Map<Long, List<Key>> byRevision = writes.values().stream()
                .collect(Collectors.groupingBy(
                        ChangedKeys::revision, Collectors.mapping(KeyWrite::key, Collectors.toList())));
        var _ = bulk.map(List.copyOf(byRevision.entrySet()), group -> {
            at(group.getKey() + offset).readEach(group.getValue(), sink);
            return true;
        });
    }

    private static long revision(KeyWrite write) {
        return write.revision().orElseThrow();
    }

    private void foundBefore(Key key, Optional<KeyEntry> entry) {
        before.put(key, Version.of(entry));
        entry.ifPresent(oldKeys);
    }

    /**
     * Compares the revisions around a change that does not list its writes. Exactly as many keys as it has written must
     * differ in a way that it can have caused, among them all that it names.
     */
    private void search(WrittenKeys written) throws EtcdException, InterruptedException {
        long start = written.firstRevision().orElseThrow() - 1;
        Map<Key, Version> old = read(start, written);
        after.putAll(read(written.lastRevision().orElseThrow(), written));
        List<Key> keys = Stream.concat(old.keySet().stream(), after.keySet().stream())
                .filter(key -> !version(old, key).equals(version(after, key)))
                .filter(key -> written.types().contains(version(after, key).cause()))
                .distinct()
                .sorted()
                .toList();
        if (keys.size() != written.count() || !Set.copyOf(keys).containsAll(written.named())) {
            throw mismatch();
        }
        keys.stream()
                .filter(key -> !version(after, key).isOneWriteAfter(version(old, key)))
                .forEach(doubtful::add);
        at(start).readEach(keys, this::foundBefore);
    }

    private Map<Key, Version> read(long revision, WrittenKeys written) throws EtcdException, InterruptedException {
        Map<Key, Version> versions = new HashMap<>();
        if (written.namesAll()) {
            at(revision).readEach(written.named(), (key, entry) -> versions.put(key, Version.of(entry)));
            return versions;
        }
        var _ = history.at(revision).scan(Scan.keysOnly(written.prefix(), Bytes.EMPTY), entry -> {
            versions.put(entry.key(), Version.of(Optional.of(entry)));
            if (versions.size() > MAX_SEARCHED_KEYS) {
                throw new TooLargeException(MAX_SEARCHED_KEYS);
            }
        });
        return versions;
    }

    private Revisions at(long revision) {
        return history.at(revision).revisions().orElseThrow();
    }

    private static EtcdException mismatch() {
        return new ClientException(EtcdException.Reason.NOT_FOUND, "the history does not match the change");
    }

    private static Version version(Map<Key, Version> versions, Key key) {
        return versions.getOrDefault(key, Version.ABSENT);
    }

    /** The keys that the change has created, sorted. */
    List<Key> created() {
        return before.keySet().stream()
                .filter(key -> !existed(key) && version(after, key).cause() == EventType.PUT)
                .sorted()
                .toList();
    }

    /** The number of keys that existed before the change. */
    int oldCount() {
        return (int) before.keySet().stream().filter(this::existed).count();
    }

    private boolean existed(Key key) {
        return !version(before, key).equals(Version.ABSENT);
    }

    /** Finds the differences whose keys have had another write. Blocks. */
    TreePlanner.Reversal mark(Differences differences) {
        BitSet rows = new BitSet();
        differences.rowsByKind().forEach(row -> {
            KeyDifference difference = differences.get(row);
            rows.set(row, difference.kind().isApplicable() && isWrittenSince(difference.key(), difference.current()));
        });
        return new TreePlanner.Reversal(differences, rows);
    }

    private boolean isWrittenSince(Key key, Optional<KeyEntry> current) {
        return doubtful.contains(key) || !version(after, key).equals(Version.of(current));
    }
}
