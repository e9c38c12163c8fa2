package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Request.Op;
import java.util.ArrayList;
import java.util.List;

/** The right that a request needs while authentication is enabled. */
public sealed interface RequiredPermission {
    /** To be any user. */
    record AnyUser() implements RequiredPermission {}

    /** To have the role root. */
    record Root() implements RequiredPermission {}

    /** To be that user, or to have the role root. */
    record Oneself(String user) implements RequiredPermission {}

    /** To have that role, or the role root. */
    record HasRole(String role) implements RequiredPermission {}

    /** A right to all keys of a range. */
    record Keys(V3Permission.Type type, KeyRange keys) implements RequiredPermission {}

    /** A right to all keys that hang on a lease. */
    record KeysOf(V3Permission.Type type, long lease) implements RequiredPermission {}

    /** To read all keys that hang on any lease. */
    record EveryLease() implements RequiredPermission {}

    /** Each of these. */
    record All(List<RequiredPermission> needs) implements RequiredPermission {
        public All {
            needs = List.copyOf(needs);
        }
    }

    /** The right that {@code request} needs; both branches of a transaction count, whichever will be carried out. */
    static RequiredPermission of(V3Request<?> request) {
        return switch (request) {
            case V3Request.Range range -> new Keys(V3Permission.Type.READ, range.keys());
            case V3Request.Put put -> ofPut(put);
            case V3Request.DeleteRange delete ->
                new Keys(written(delete.options().contains(Option.PREV_KV)), delete.keys());
            case V3Request.Txn txn -> ofTxn(txn);
            case V3Request.Compact _,
                    V3Request.LeaseRestart _,
                    V3Request.LeaseExpire _,
                    V3Request.LeaseCheckpoint _,
                    V3Request.SetQuota _ -> new Root();
            // Alarms require root before they are proposed. Existing logs have entries of other
            // users, which must replay.
            case V3Request.LeaseGrant _, V3Request.Arm _, V3Request.Disarm _ -> new AnyUser();
            case V3Request.LeaseRevoke(long id) -> new KeysOf(V3Permission.Type.WRITE, id);
        };
    }

    private static RequiredPermission ofPut(V3Request.Put put) {
        RequiredPermission ofKey = new Keys(written(put.options().contains(Option.PREV_KV)), KeyRange.of(put.key()));
        return put.lease() == V3Lease.NONE
                ? ofKey
                : new All(List.of(ofKey, new KeysOf(V3Permission.Type.WRITE, put.lease())));
    }

    private static V3Permission.Type written(boolean isPrevKvAsked) {
        return isPrevKvAsked ? V3Permission.Type.READWRITE : V3Permission.Type.WRITE;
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
