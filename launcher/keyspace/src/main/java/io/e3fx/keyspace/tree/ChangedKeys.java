package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the keys of an earlier change in a v3 cluster's history, and proves that they are the change's. Immutable. */
final class ChangedKeys {
    /** The size of the largest directory that is searched for keys which a change does not name. It is held in memory. */
    static final int MAX_SEARCHED_KEYS = 100_000;

    /** The state of a key without its value. All numbers are 0 if the key does not exist. */
    private record Version(long modRevision, long createRevision, long version) {
        static final Version ABSENT = new Version(0, 0, 0);

        static Version of(KeyEntry key) {
            return new Version(key.modRevision(), key.createRevision(), key.version());
        }

        boolean isOneWriteAfter(Version earlier) {
            boolean isSameLife = earlier.equals(ABSENT) || earlier.createRevision == createRevision;
            return equals(ABSENT) || (isSameLife && version == earlier.version + 1);
        }
    }

    private final Map<Key, Version> before;
    private final Map<Key, Version> after;
    private final List<Key> keys;

    private ChangedKeys(Map<Key, Version> before, Map<Key, Version> after) {
        this.before = before;
        this.after = after;
        keys = Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key -> !version(before, key).equals(version(after, key)))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Reads the keys before and after the change. Blocks.
     *
     * @throws EtcdException {@code NOT_FOUND} unless exactly as many keys differ as the change has written, among them
     *     all that it names
     */
    static ChangedKeys find(Revisions history, WrittenKeys written) throws EtcdException, InterruptedException {
        ChangedKeys found = new ChangedKeys(
                read(history.at(written.firstRevision() - 1), written),
                read(history.at(written.lastRevision()), written));
        if (found.keys.size() != written.count() || !Set.copyOf(found.keys).containsAll(written.named())) {
            throw new ClientException(EtcdException.Reason.NOT_FOUND, "the history does not match the change");
        }
        return found;
    }

    private static Map<Key, Version> read(KeyValues past, WrittenKeys written)
            throws EtcdException, InterruptedException {
        Map<Key, Version> versions = new HashMap<>();
        if (written.namesAll()) {
            past.revisions()
                    .orElseThrow()
                    .readEach(
                            written.named(), (key, entry) -> entry.ifPresent(it -> versions.put(key, Version.of(it))));
            return versions;
        }
        var _ = past.scan(Scan.keysOnly(written.prefix(), Bytes.EMPTY), entry -> {
            versions.put(entry.key(), Version.of(entry));
            if (versions.size() > MAX_SEARCHED_KEYS) {
                throw new TooLargeException(MAX_SEARCHED_KEYS);
            }
        });
        return versions;
    }

    private static Version version(Map<Key, Version> versions, Key key) {
        return versions.getOrDefault(key, Version.ABSENT);
    }

    /** The changed keys, sorted. */
    List<Key> keys() {
        return keys;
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

    /** That write may have come after the change, or between its transactions. */
    private boolean isWrittenSince(Key key, Optional<KeyEntry> current) {
        Version left = version(after, key);
        return !left.isOneWriteAfter(version(before, key))
                || !left.equals(current.map(Version::of).orElse(Version.ABSENT));
    }
}
