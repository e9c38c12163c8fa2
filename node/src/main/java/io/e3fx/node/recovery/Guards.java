package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Finds keys that clients kept updating, but that a database lacks. One guard proves nothing, because its revision may be
 * outdated or made up. A series of rising guards shows that the client has seen its own writes. Used once, by one thread.
 */
final class Guards {
    private static final int MIN_SERIES = 3;

    /** Successive updates of a key, each guarded by a higher mod revision. */
    private record Series(int length, long lastGuard) {}

    private final Keyspace keyspace;

    /** Only for absent keys, and only since the last request that may have deleted them. */
    private final NavigableMap<ByteString, Series> series = new TreeMap<>();

    Guards(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Returns a revision whose row is missing, although no entry up to the database's index can have removed it. */
    OptionalLong lostRevision(WalRun run, long appliedIndex) throws IOException, InterruptedException {
        for (long index = run.firstIndex(); index <= Math.min(appliedIndex, run.lastIndex()); index++) {
            LoggedRequest logged = LoggedRequest.of(run.entry(index));
            if (logged instanceof LoggedRequest.Store write) {
                follow(write.request());
            } else if (logged == LoggedRequest.Other.UNKNOWN) {
                series.clear();
            }
        }
        // An entry that the WAL has lost may have deleted the key, but that leaves the history since the compaction.
        long oldest = appliedIndex > run.lastIndex() ? keyspace.compactedRevision() : 0;
        return series.values().stream()
                .filter(updates -> updates.length() >= MIN_SERIES)
                .mapToLong(Series::lastGuard)
                .filter(guard -> guard > oldest)
                .max();
    }

    private void follow(V3Request<?> request) {
        if (request instanceof V3Request.LeaseRevoke) {
            series.clear();
        }
        Requests.deleted(request).forEach(this::forget);
        if (!(request instanceof V3Request.Txn txn)) {
            return;
        }
        for (Compare compare : txn.compare()) {
            ByteString key = compare.keys().key();
            if (isGuardOfUpdate(compare, txn) && keyspace.next(key, 0).isEmpty()) {
                Series before = series.getOrDefault(key, new Series(0, 0));
                long guard = Requests.guard(compare);
                if (guard > before.lastGuard()) {
                    series.put(key, new Series(before.length() + 1, guard));
                }
            }
        }
    }

    private static boolean isGuardOfUpdate(Compare compare, V3Request.Txn txn) {
        if (Requests.guard(compare) == 0 || txn.success().size() != 1) {
            return false;
        }
        return txn.success().getFirst() instanceof V3Request.Put put
                && put.key().equals(compare.keys().key());
    }

    private void forget(KeyRange deleted) {
        ByteString key = series.ceilingKey(deleted.key());
        while (key != null && deleted.contains(key)) {
            series.remove(key);
            key = series.higherKey(key);
        }
    }
}
