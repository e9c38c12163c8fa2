package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Looks for writes that a database has lost, although all its pages are valid. It walks back through the applied entries.
 * If a request's keys have not changed since, it saw them as they are now, so applying it again must change nothing.
 * Used once, by one thread.
 */
final class Audit {
    /** More deleted ranges than this are not tracked, because each absent key is compared with all of them. */
    private static final int MAX_DELETED_RANGES = 1000;

    private final Stores stores;
    private final Keyspace keyspace;
    private final List<KeyValue> newestRows;
    private final Set<Long> attachedLeases;

    /** What the entries after the current one may have changed. */
    private final Set<ByteString> writtenKeys = new HashSet<>();

    private final Set<Long> changedLeases = new HashSet<>();
    private final Set<ByteString> deletedKeys = new HashSet<>();
    private final Set<KeyRange> deletedRanges = new HashSet<>();
    private boolean mayHaveDeletedAnyKey;
    private boolean isAfterNewestRevision = true;

    Audit(Stores stores) {
        this.stores = stores;
        keyspace = stores.store().keyspace();
        attachedLeases = keyspace.live().stream()
                .map(KeyValue::lease)
                .filter(lease -> lease != V3Lease.NONE)
                .collect(Collectors.toSet());
        newestRows = Deletions.changes(keyspace, stores.revision());
    }

    /** Returns the rows that a finished compaction would have removed. A leaf with such a row is from before it. */
    static Set<KeyValue> leftovers(List<KeyValue> rows, long finishedCompaction) {
        Set<KeyValue> leftovers = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<ByteString> replaced = new HashSet<>();
        for (KeyValue row : rows.reversed()) {
            if (row.modRevision() < finishedCompaction && (!replaced.add(row.key()) || row.isDeletion())) {
                leftovers.add(row);
            }
        }
        return leftovers;
    }

    /** Returns an entry up to the database's index whose write is missing. */
    OptionalLong lostWrite(WalRun run, long appliedIndex) throws IOException, InterruptedException {
        for (long index = run.lastIndex(); index >= run.firstIndex(); index--) {
            LoggedRequest logged = LoggedRequest.of(run.entry(index));
            boolean changesAdmission = logged instanceof LoggedRequest.AlarmChange
                    || (index <= appliedIndex
                            && (logged instanceof LoggedRequest.Auth || logged == LoggedRequest.Other.UNKNOWN));
            if (changesAdmission) {
                break;
            }
            if (logged instanceof LoggedRequest.Store write) {
                addDeletions(write.request());
                if (index <= appliedIndex && isLost(write)) {
                    return OptionalLong.of(index);
                }
                switch (write.request()) {
                    case V3Request.LeaseGrant grant -> changedLeases.add(grant.id());
                    case V3Request.LeaseRevoke revoke -> changedLeases.add(revoke.id());
                    default -> {}
                }
            }
        }
        return OptionalLong.empty();
    }

    private void addDeletions(V3Request<?> request) {
        mayHaveDeletedAnyKey |= request instanceof V3Request.LeaseRevoke;
        mayHaveDeletedAnyKey |= deletedRanges.size() > MAX_DELETED_RANGES;
        if (mayHaveDeletedAnyKey) {
            return;
        }
        for (KeyRange keys : Requests.deleted(request).toList()) {
            if (keys.rangeEnd().isEmpty()) {
                deletedKeys.add(keys.key());
            } else {
                deletedRanges.add(keys);
            }
        }
    }

    private boolean isLost(LoggedRequest.Store write) {
        V3Request<?> request = write.request();
        isAfterNewestRevision &= !mayPrecedeNewestRevision(request);
        Requests.puts(request)
                .filter(put -> keyspace.get(put.key())
                        .filter(row -> HistoryCheck.mayWrite(put, row, keyspace))
                        .isPresent())
                .forEach(put -> writtenKeys.add(put.key()));
        if (request instanceof V3Request.LeaseGrant grant) {
            return !changedLeases.contains(grant.id())
                    && !hasLease(grant.id())
                    && stores.apply(write).store().leases().byId().containsKey(grant.id());
        }
        if (request instanceof V3Request.LeaseRevoke(long id)) {
            return !changedLeases.contains(id)
                    && (hasLease(id) ? !stores.auth().isEnabled() && !stores.hasAlarm() : attachedLeases.contains(id));
        }
        if (!(request instanceof V3Request.Op<?>) || !sawCurrentState(request)) {
            return false;
        }
        Stores again = stores.apply(write);
        return !again.isUncertain()
                && again.store().keyspace().changes(stores.revision() + 1).stream()
                        .anyMatch(row -> isAfterNewestRevision || !writtenKeys.contains(row.key()));
    }

    /** If the newest revision has no rows, it is the compacted one, and was made before the request that compacted it. */
    private boolean mayPrecedeNewestRevision(V3Request<?> request) {
        if (newestRows.isEmpty()) {
            return request instanceof V3Request.Compact(long revision) && revision == stores.revision();
        }
        return newestRows.stream().allMatch(row -> HistoryCheck.mayWrite(request, row, keyspace));
    }

    /** Whether a key was updated after the compaction, but lacks the version that the compaction must have kept. */
    static boolean lacksKeptVersion(Keyspace keyspace) {
        long compacted = keyspace.compactedRevision();
        return keyspace.changes(compacted + 1).stream()
                .filter(row -> !row.isDeletion() && row.createRevision() <= compacted)
                .anyMatch(
                        row -> keyspace.range(KeyRange.of(row.key()), compacted).isEmpty());
    }

    private boolean hasLease(long id) {
        return stores.store().leases().byId().containsKey(id);
    }

    private boolean sawCurrentState(V3Request<?> request) {
        boolean readsThePast = Requests.parts(request)
                .anyMatch(part -> part instanceof V3Request.Range range && range.revision() != 0);
        // With auth, the use of a lease depends on all its keys.
        boolean dependsOnLease = Requests.puts(request)
                .anyMatch(put -> put.lease() != V3Lease.NONE
                        && (changedLeases.contains(put.lease())
                                || (stores.auth().isEnabled() && !isAfterNewestRevision)));
        if (readsThePast || dependsOnLease) {
            return false;
        }
        return isAfterNewestRevision || sawUnchangedKeys(request) || sawOnlyAbsentKeys(request);
    }

    /** A key that is absent, and that nothing can have deleted since, was absent then. So a create of it has succeeded. */
    private boolean sawOnlyAbsentKeys(V3Request<?> request) {
        return !mayHaveDeletedAnyKey && Requests.keys(request).stream().allMatch(this::hasStayedAbsent);
    }

    private boolean hasStayedAbsent(KeyRange keys) {
        ByteString key = keys.key();
        if (!keys.rangeEnd().isEmpty() || keyspace.get(key).isPresent()) {
            return false;
        }
        return !deletedKeys.contains(key) && deletedRanges.stream().noneMatch(range -> range.contains(key));
    }

    /** A deleted range may have gained keys since, so one older key in it is enough. */
    private boolean sawUnchangedKeys(V3Request<?> request) {
        return Requests.compares(request).map(Compare::keys).allMatch(this::isUnchanged)
                && Requests.puts(request).map(put -> KeyRange.of(put.key())).allMatch(this::isUnchanged)
                && Requests.keys(request).stream()
                        .flatMap(keys -> keyspace.range(keys).stream())
                        .anyMatch(row -> !writtenKeys.contains(row.key()));
    }

    private boolean isUnchanged(KeyRange keys) {
        return keys.rangeEnd().isEmpty()
                && !writtenKeys.contains(keys.key())
                && keyspace.get(keys.key()).isPresent();
    }
}
