package io.e3fx.node.recovery;

import com.google.protobuf.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.snapshot.recovery.RecoveryListing.Cause;
import io.e3fx.snapshot.recovery.RecoveryListing.Deletion;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** Collects the revisions that deleted most keys with a prefix. Confined to one thread. */
final class Deletions {
    private static final int MAX_COUNT = 20;

    private final ByteString prefix;
    private final TreeSet<Deletion> largest = new TreeSet<>(Comparator.comparingLong(Deletion::count)
            .thenComparingLong(Deletion::revision)
            .reversed());

    Deletions(ByteString prefix) {
        this.prefix = prefix;
    }

    /** Returns the changes of one revision. */
    static List<KeyValue> changes(Keyspace keyspace, long revision) {
        List<KeyValue> since = keyspace.changes(revision);
        return since.subList(0, since.size() - keyspace.changes(revision + 1).size());
    }

    /** Adds a revision. If it was added before, the earlier cause and user stay. */
    void add(Keyspace keyspace, long revision, Cause cause, String user) {
        List<ByteString> keys = changes(keyspace, revision).stream()
                .filter(KeyValue::isDeletion)
                .map(change -> ByteString.copyFrom(change.key().unsafeArray()))
                .filter(key -> key.startsWith(prefix))
                .sorted(ByteString.unsignedLexicographicalComparator())
                .toList();
        if (!keys.isEmpty()) {
            largest.add(new Deletion(revision, cause, keys.getFirst(), keys.getLast(), keys.size(), user));
            if (largest.size() > MAX_COUNT) {
                largest.removeLast();
            }
        }
    }

    List<Deletion> largestFirst() {
        return List.copyOf(largest);
    }
}
