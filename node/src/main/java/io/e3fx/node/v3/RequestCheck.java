package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Request.Op;
import java.util.List;
import java.util.Optional;

/** Validates requests independently of the store's contents, as etcd does before it proposes them. */
public final class RequestCheck {
    private RequestCheck() {}

    /**
     * Returns the validation error for {@code request}, if any.
     *
     * @param maxTxnOps the maximum length of a transaction's compare, success and failure lists
     *     ({@code --max-txn-ops}). A nested transaction has a lower limit: the length of its parent's longest list is
     *     subtracted
     */
    public static Optional<V3Rejection> rejection(V3Request<?> request, int maxTxnOps) {
        Optional<V3Rejection> rejection = ofRequest(request, maxTxnOps);
        return rejection.isEmpty() && request instanceof V3Request.Txn txn && Writes.overlap(txn)
                ? Optional.of(V3Rejection.DUPLICATE_KEY)
                : rejection;
    }

    private static Optional<V3Rejection> ofRequest(V3Request<?> request, int maxTxnOps) {
        return switch (request) {
            case V3Request.Range range -> ofKey(range.keys().key());
            case V3Request.DeleteRange delete -> ofKey(delete.keys().key());
            case V3Request.Put put -> ofPut(put);
            case V3Request.Txn txn -> ofTxn(txn, maxTxnOps);
            case V3Request.Compact _,
                    V3Request.LeaseGrant _,
                    V3Request.LeaseRevoke _,
                    V3Request.LeaseRestart _,
                    V3Request.LeaseExpire _,
                    V3Request.LeaseCheckpoint _,
                    V3Request.QuotaChange<?> _ -> Optional.empty();
        };
    }

    private static Optional<V3Rejection> ofKey(ByteString key) {
        return key.isEmpty() ? Optional.of(V3Rejection.KEY_NOT_PROVIDED) : Optional.empty();
    }

    private static Optional<V3Rejection> ofPut(V3Request.Put put) {
        if (put.options().contains(Option.IGNORE_VALUE) && !put.value().isEmpty()) {
            return Optional.of(V3Rejection.VALUE_PROVIDED);
        }
        if (put.options().contains(Option.IGNORE_LEASE) && put.lease() != V3Lease.NONE) {
            return Optional.of(V3Rejection.LEASE_PROVIDED);
        }
        return ofKey(put.key());
    }

    private static Optional<V3Rejection> ofTxn(V3Request.Txn txn, int maxTxnOps) {
        int longest = Math.max(
                txn.compare().size(),
                Math.max(txn.success().size(), txn.failure().size()));
        if (longest > maxTxnOps) {
            return Optional.of(V3Rejection.TOO_MANY_OPERATIONS);
        }
        for (Compare compare : txn.compare()) {
            if (compare.keys().key().isEmpty()) {
                return Optional.of(V3Rejection.KEY_NOT_PROVIDED);
            }
        }
        return ofOps(txn.success(), maxTxnOps - longest).or(() -> ofOps(txn.failure(), maxTxnOps - longest));
    }

    private static Optional<V3Rejection> ofOps(List<Op<?>> ops, int maxTxnOps) {
        for (Op<?> op : ops) {
            Optional<V3Rejection> rejection = ofRequest(op, maxTxnOps);
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        return Optional.empty();
    }
}
