package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Accounts for etcd 3.4, which saves its index only with a change of keys or accounts. Its database may thus have leases
 * and alarms of later entries. A write between the index and those entries has failed, but may succeed when it is
 * applied again, by us or by a restarted etcd. Confined to one thread.
 */
final class LaggingIndex {
    private long savedIndex;
    private boolean mayAdmitMore;

    /** Starts to follow a replay after this entry. */
    LaggingIndex(long index) {
        savedIndex = index;
    }

    /** Returns a database's stores with the alarms of its index, marked if a later entry has made that state unknown. */
    static Stores rewound(Stores loaded, long index, WalRun log) throws IOException, InterruptedException {
        Stores stores = loaded;
        Set<Alarm> logged = new HashSet<>();
        Set<Long> usedLeases = new HashSet<>();
        long readIndex = index;
        for (long at = log.firstIndex(); at <= log.lastIndex(); at++) {
            WalRun.Entry entry = log.entry(at);
            LoggedRequest request =
                    LoggedRequest.isAlarmOrGrant(entry) ? LoggedRequest.of(entry) : LoggedRequest.Other.NO_EFFECT;
            if (request instanceof LoggedRequest.AlarmChange(var alarm, boolean isActive)) {
                boolean isFirst = logged.add(alarm);
                if (at <= index) {
                    stores = stores.apply(request);
                } else if (isFirst
                        && !isActive
                        && !loaded.store().spaceQuota().alarms().contains(alarm)) {
                    // It was probably raised before the log begins.
                    stores = stores.apply(new LoggedRequest.AlarmChange(alarm, true))
                            .uncertain();
                }
            } else if (at > index
                    && request instanceof LoggedRequest.Store(V3Request.LeaseGrant grant, var _)
                    && loaded.store().leases().byId().containsKey(grant.id())) {
                while (readIndex < at) {
                    if (LoggedRequest.of(log.entry(++readIndex)) instanceof LoggedRequest.Store(var earlier, var _)) {
                        addLeases(earlier, usedLeases);
                    }
                }
                stores = usedLeases.contains(grant.id()) ? stores.uncertain() : stores;
            }
        }
        return stores;
    }

    private static void addLeases(V3Request<?> request, Set<Long> leases) {
        if (request instanceof V3Request.Put put) {
            leases.add(put.lease());
        } else if (request instanceof V3Request.Txn txn) {
            Stores.operations(txn).forEach(op -> addLeases(op, leases));
        }
    }

    /** Follows the next entry. Returns whether it shows a restart, at which etcd may have stored a failed write. */
    boolean mayHaveWritten(long index, LoggedRequest request, Stores before, Stores after, WalRun log)
            throws IOException, InterruptedException {
        if (after.revision() > before.revision()
                || after.auth().revision() > before.auth().revision()) {
            savedIndex = index;
            mayAdmitMore = false;
        } else if (request == LoggedRequest.Other.MEMBER_START && mayAdmitMore) {
            mayAdmitMore = false;
            for (long at = savedIndex + 1; at < index; at++) {
                if (LoggedRequest.of(log.entry(at)) instanceof LoggedRequest.Store write
                        && after.apply(write).revision() > after.revision()) {
                    return true;
                }
            }
        } else {
            mayAdmitMore |= (request instanceof LoggedRequest.AlarmChange change && !change.isActive())
                    || request instanceof LoggedRequest.Store(V3Request.LeaseGrant _, var _);
        }
        return false;
    }
}
