package io.e3fx.keyspace.task;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The keys that one change has written or deleted, as the cluster has confirmed. It holds no values. Immutable.
 *
 * @param named the first keys, sorted; all of them if {@code count} is not larger
 * @param prefix what all keys begin with
 * @param firstRevision 0 if nothing was written, or the revision is unknown
 */
public record WrittenKeys(List<Key> named, int count, Bytes prefix, long firstRevision, long lastRevision) {

    public static final int MAX_NAMED = 200;

    public static final WrittenKeys NONE = new WrittenKeys(List.of(), 0, Bytes.EMPTY, 0, 0);

    public WrittenKeys {
        named = List.copyOf(named);
    }

    public WrittenKeys plus(long revision, List<Key> keys) {
        return plus(revision, keys, keys.size());
    }

    /** Adds more keys than are at hand. Those at hand must include the first and the last in key order. */
    public WrittenKeys plus(long revision, List<Key> some, int addedCount) {
        List<Key> names = named;
        int total = count + addedCount;
        Bytes common = count == 0 && !some.isEmpty() ? some.getFirst().bytes() : prefix;
        for (Key key : some) {
            common = commonPrefix(common, key.bytes());
            int found = Collections.binarySearch(names, key);
            if (found >= 0) {
                total--;
            } else if (names.size() < MAX_NAMED) {
                names = new ArrayList<>(names);
                names.add(-found - 1, key);
            }
        }
        long first = count == 0 ? revision : Math.min(firstRevision, revision);
        return new WrittenKeys(names, total, common, first, Math.max(lastRevision, revision));
    }

    private static Bytes commonPrefix(Bytes one, Bytes other) {
        return other.startsWith(one) ? one : one.slice(0, Arrays.mismatch(one.toArray(), other.toArray()));
    }

    public boolean namesAll() {
        return named.size() == count;
    }
}
