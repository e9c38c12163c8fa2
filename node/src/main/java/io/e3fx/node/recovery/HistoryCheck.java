package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Checks that a database's newest revisions were written by the log's entries up to the database's index. IDs prove
 * little, because clusters with the same flags have the same IDs, and a page has no checksum.
 */
final class HistoryCheck {
    private static final int ENOUGH_REVISIONS = 64;

    /** So many writes are not expected to fail without one that succeeds, unless an alarm is active. */
    private static final int MAX_FAILED_WRITES = 16;

    private static final int MAX_WRITES_PER_REVISION = 4;

    enum Result {
        AGREES,
        DIFFERS,
        /** The log and the history have no put in common to compare. */
        UNKNOWN
    }

    private HistoryCheck() {}

    /**
     * Walks both backwards. Each revision needs its entry. An entry that fits a revision may still have failed, so the
     * walk follows every number of revisions that the entries so far can have made.
     *
     * @param isWholeLog whether the log begins with an empty store
     */
    static Result compare(Stores stores, long index, WalRun log, boolean isWholeLog)
            throws IOException, InterruptedException {
        List<List<KeyValue>> revisions = newestRevisions(stores.store().keyspace());
        boolean isWholeHistory = revisions.size() == stores.revision() - 1;
        boolean hasAlarm = stores.hasAlarm();
        boolean hasAuth = stores.auth().isEnabled();
        BitSet counts = new BitSet();
        counts.set(0);
        int writes = 0;
        int writesWithoutAlarm = 0;
        for (long at = index; at >= log.firstIndex() && (isWholeHistory || !counts.get(revisions.size())); at--) {
            LoggedRequest logged = LoggedRequest.of(log.entry(at));
            hasAlarm |= logged instanceof LoggedRequest.AlarmChange;
            hasAuth |= logged instanceof LoggedRequest.Auth;
            if (logged instanceof LoggedRequest.Store(var request, var _)) {
                BitSet next = advance(counts, request, revisions, stores.store().keyspace());
                if (hasAlarm || hasAuth || !alwaysSucceeds(request)) {
                    next.or(counts);
                }
                if (next.isEmpty()) {
                    return Result.DIFFERS;
                }
                if (request instanceof V3Request.Op<?> && request.needsSpace()) {
                    writes++;
                    writesWithoutAlarm += hasAlarm ? 0 : 1;
                }
                counts = next;
            }
        }
        int matched = counts.length() - 1;
        // Any revoke fits any deletion, so only a put is evidence.
        boolean hasPut =
                revisions.subList(0, matched).stream().flatMap(List::stream).anyMatch(row -> !row.isDeletion());
        if (matched == revisions.size()) {
            return hasPut ? Result.AGREES : Result.UNKNOWN;
        }
        // The remaining revisions are older than the log, or foreign.
        if (isWholeLog || (!hasPut && writesWithoutAlarm > MAX_FAILED_WRITES)) {
            return Result.DIFFERS;
        }
        // Among many writes, a few fit by chance.
        return hasPut && writes <= MAX_FAILED_WRITES + MAX_WRITES_PER_REVISION * matched
                ? Result.AGREES
                : Result.UNKNOWN;
    }

    /** Returns the rows of the newest revisions that are not compacted, newest first. */
    private static List<List<KeyValue>> newestRevisions(Keyspace keyspace) {
        List<List<KeyValue>> revisions = new ArrayList<>();
        long oldest = Math.max(keyspace.compactedRevision(), keyspace.revision() - ENOUGH_REVISIONS + 1);
        for (long revision = keyspace.revision(); revision >= Math.max(2, oldest); revision--) {
            revisions.add(Deletions.changes(keyspace, revision));
        }
        // Only the compacted revision can have lost its rows.
        revisions.removeIf(List::isEmpty);
        return revisions;
    }

    /** Returns the possible numbers of revisions if the request has made one. */
    private static BitSet advance(
            BitSet counts, V3Request<?> request, List<List<KeyValue>> revisions, Keyspace keyspace) {
        BitSet next = new BitSet();
        counts.stream()
                .filter(count -> count < revisions.size()
                        && revisions.get(count).stream().allMatch(row -> mayWrite(request, row, keyspace)))
                .forEach(count -> next.set(count + 1));
        return next;
    }

    static boolean mayWrite(V3Request<?> request, KeyValue row, Keyspace keyspace) {
        return switch (request) {
            case V3Request.Put put ->
                !row.isDeletion()
                        && put.key().equals(row.key())
                        && (put.options().contains(Option.IGNORE_LEASE) || put.lease() == row.lease())
                        && (put.options().contains(Option.IGNORE_VALUE)
                                ? mayKeepValue(row, keyspace)
                                : put.value().equals(row.value()));
            case V3Request.DeleteRange delete ->
                row.isDeletion() && delete.keys().contains(row.key());
            case V3Request.Txn txn -> Stores.operations(txn).anyMatch(op -> mayWrite(op, row, keyspace));
            case V3Request.LeaseRevoke _ -> row.isDeletion();
            default -> false;
        };
    }

    private static boolean mayKeepValue(KeyValue row, Keyspace keyspace) {
        return row.modRevision() <= keyspace.compactedRevision()
                || keyspace.range(KeyRange.of(row.key()), row.modRevision() - 1).stream()
                        .anyMatch(previous -> previous.value().equals(row.value()));
    }

    private static boolean alwaysSucceeds(V3Request<?> request) {
        return request instanceof V3Request.Put put
                && put.lease() == V3Lease.NONE
                && !put.options().contains(Option.IGNORE_VALUE)
                && !put.options().contains(Option.IGNORE_LEASE);
    }
}
