package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Request.Op;
import java.util.ArrayList;
import java.util.List;

/** The permission that a request requires while auth is enabled. */
public sealed interface RequiredPermission {
    /** Requires any authenticated user. */
    record AnyUser() implements RequiredPermission {}

    /** Requires the root role. */
    record Root() implements RequiredPermission {}

    /** Requires the caller to be the given user or to have the root role. */
    record SameUser(String user) implements RequiredPermission {}

    /** Requires the given role or the root role. */
    record HasRole(String role) implements RequiredPermission {}

    /** Requires a permission on all keys in a range. */
    record Keys(V3Permission.Type type, KeyRange keys) implements RequiredPermission {}

    /** Requires a permission on all keys attached to a lease. */
    record LeaseKeys(V3Permission.Type type, long lease) implements RequiredPermission {}

    /** Requires read permission on all keys attached to any lease. */
    record EveryLease() implements RequiredPermission {}

    /** Requires all of the given permissions. */
    record All(List<RequiredPermission> needs) implements RequiredPermission {
        public All {
            needs = List.copyOf(needs);
        }
    }

    /**
     * Returns the permission that {@code request} requires. Both branches of a transaction are included, regardless of
     * which will run.
     */
    static RequiredPermission of(V3Request<?> request) {
        return switch (request) {
            case V3Request.Range range -> new Keys(V3Permission.Type.READ, range.keys());
            case V3Request.Put put -> ofPut(put);
            case V3Request.DeleteRange delete ->
                new Keys(typeForWrite(delete.options().contains(Option.PREV_KV)), delete.keys());
            case V3Request.Txn txn -> ofTxn(txn);
            case V3Request.Compact _,
                    V3Request.LeaseRestart _,
                    V3Request.LeaseExpire _,
                    V3Request.LeaseCheckpoint _,
                    V3Request.SetQuota _ -> new Root();
            // Accept any user for alarms, because existing Raft logs contain alarm entries from non-root users and must
            // still replay. New alarm requests are checked for the root role before they are proposed.
            case V3Request.LeaseGrant _, V3Request.Arm _, V3Request.Disarm _ -> new AnyUser();
            case V3Request.LeaseRevoke(long id) -> new LeaseKeys(V3Permission.Type.WRITE, id);
        };
    }

    private static RequiredPermission ofPut(V3Request.Put put) {
        RequiredPermission ofKey =
                new Keys(typeForWrite(put.options().contains(Option.PREV_KV)), KeyRange.of(put.key()));
        return put.lease() == V3Lease.NONE
                ? ofKey
                : new All(List.of(ofKey, new LeaseKeys(V3Permission.Type.WRITE, put.lease())));
    }

    private static V3Permission.Type typeForWrite(boolean isPrevKvRequested) {
        return isPrevKvRequested ? V3Permission.Type.READWRITE : V3Permission.Type.WRITE;
    }

    private static RequiredPermission ofTxn(V3Request.Txn txn) {
        List<RequiredPermission> needs = new ArrayList<>();
        txn.compare().forEach(compare -> needs.add(new Keys(V3Permission.Type.READ, compare.keys())));
        for (List<Op<?>> branch : List.of(txn.success(), txn.failure())) {
            branch.forEach(op -> needs.add(of(op)));
        }
        return new All(needs);
    }
}
