package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.List;

/**
 * Checks that a database's newest revisions were written by the log's entries up to the database's index. IDs prove
 * little, because clusters with the same flags have the same IDs, and a page has no checksum.
 */
final class HistoryCheck {
    private static final int ENOUGH_REVISIONS = 64;

    enum Result {
        AGREES,
        DIFFERS,
        /** The log and the history have no write in common to compare. */
        UNKNOWN
    }

    private HistoryCheck() {}

    /** Walks both backwards. An entry may have failed, and so left no revision; but each revision needs its entry. */
    static Result compare(Stores stores, long index, WalRun log) throws IOException, InterruptedException {
        Keyspace keyspace = stores.store().keyspace();
        long revision = keyspace.revision();
        boolean mayReject = stores.auth().isEnabled()
                || !stores.store().spaceQuota().alarms().isEmpty();
        boolean hasPassedWrite = false;
        for (long at = index; at >= log.firstIndex() && keyspace.revision() - revision < ENOUGH_REVISIONS; at--) {
            List<KeyValue> rows = rows(keyspace, revision);
            if (rows.isEmpty() && revision > 1) {
                // The rest of the history is compacted.
                break;
            }
            WalRun.Entry entry = log.entry(at);
            LoggedRequest logged =
                    entry.isRequest() ? LoggedRequest.decode(entry.data()) : LoggedRequest.Other.NO_EFFECT;
            mayReject |= logged instanceof LoggedRequest.Auth || logged instanceof LoggedRequest.AlarmChange;
            if (logged instanceof LoggedRequest.Store(var request, var _)) {
                if (!rows.isEmpty() && rows.stream().allMatch(row -> mayWrite(request, row))) {
                    revision--;
                } else if (!mayReject && alwaysSucceeds(request)) {
                    return Result.DIFFERS;
                } else {
                    hasPassedWrite |= request instanceof V3Request.Op<?> && request.needsSpace();
                }
            }
        }
        if (revision < keyspace.revision()) {
            return Result.AGREES;
        }
        return hasPassedWrite && !mayReject ? Result.DIFFERS : Result.UNKNOWN;
    }

    private static List<KeyValue> rows(Keyspace keyspace, long revision) {
        return revision < keyspace.compactedRevision() ? List.of() : Deletions.changes(keyspace, revision);
    }

    private static boolean mayWrite(V3Request<?> request, KeyValue row) {
        return switch (request) {
            case V3Request.Put put ->
                !row.isDeletion()
                        && put.key().equals(row.key())
                        && (put.options().contains(Option.IGNORE_VALUE)
                                || put.value().equals(row.value()));
            case V3Request.DeleteRange delete ->
                row.isDeletion() && delete.keys().contains(row.key());
            case V3Request.Txn txn -> Stores.operations(txn).anyMatch(op -> mayWrite(op, row));
            case V3Request.LeaseRevoke _ -> row.isDeletion();
            default -> false;
        };
    }

    private static boolean alwaysSucceeds(V3Request<?> request) {
        return request instanceof V3Request.Put put
                && put.lease() == V3Lease.NONE
                && !put.options().contains(Option.IGNORE_VALUE)
                && !put.options().contains(Option.IGNORE_LEASE);
    }
}
