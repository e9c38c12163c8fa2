package io.e3fx.node.v3;

import java.util.List;
import java.util.Set;

/**
 * A request to the store, in etcd's words. Its outcome depends on the request and the store alone.
 *
 * @param <R> the answer when it is not refused
 */
public sealed interface V3Request<R extends V3Response> {
    /** About how many bytes it takes. */
    default int bytes() {
        return switch (this) {
            case Range range -> range.keys().bytes();
            case Put put -> put.key().length() + put.value().length();
            case DeleteRange delete -> delete.keys().bytes();
            case Txn txn ->
                txn.compare().stream().mapToInt(Compare::bytes).sum()
                        + txn.success().stream().mapToInt(V3Request::bytes).sum()
                        + txn.failure().stream().mapToInt(V3Request::bytes).sum();
            case LeaseExpire expire -> expire.runs().size() * 2 * Long.BYTES;
            case LeaseCheckpoint request -> request.checkpoints().size() * 3 * Long.BYTES;
            case Compact _, LeaseGrant _, LeaseRevoke _, LeaseRestart _, OfRoom<?> _ -> 0;
        };
    }

    /** Whether it may make the store larger: these are refused when there is no space. Deletions are not, though each is a version. */
    default boolean needsRoom() {
        return switch (this) {
            case Put _, LeaseGrant _ -> true;
            case Txn txn ->
                txn.success().stream().anyMatch(V3Request::needsRoom)
                        || txn.failure().stream().anyMatch(V3Request::needsRoom);
            case Range _,
                    DeleteRange _,
                    Compact _,
                    LeaseRevoke _,
                    LeaseRestart _,
                    LeaseExpire _,
                    LeaseCheckpoint _,
                    OfRoom<?> _ -> false;
        };
    }

    /** An operation, which can also stand in a transaction: etcd's RequestOp. */
    sealed interface Op<R extends V3Response> extends V3Request<R> {}

    /**
     * Reads the pairs of a range.
     *
     * @param keys the range
     * @param revision to read at; 0 or less for the current one
     * @param limit of the pairs that come; 0 or less for none
     * @param sort their order
     * @param filter which of them count for the limit and come
     * @param options {@link Option#KEYS_ONLY}, {@link Option#COUNT_ONLY}
     */
    record Range(KeyRange keys, long revision, long limit, Sort sort, RevisionFilter filter, Set<Option> options)
            implements Op<V3Response.Range> {
        public Range {
            options = Set.copyOf(options);
        }
    }

    /**
     * Creates or replaces a pair.
     *
     * @param lease that the key hangs on from now on; 0 for none
     * @param options {@link Option#PREV_KV}, {@link Option#IGNORE_VALUE}, {@link Option#IGNORE_LEASE}
     */
    record Put(ByteString key, ByteString value, long lease, Set<Option> options) implements Op<V3Response.Put> {
        public Put {
            options = Set.copyOf(options);
        }
    }

    /**
     * Deletes the pairs of a range, in the order of keys.
     *
     * @param options {@link Option#PREV_KV}
     */
    record DeleteRange(KeyRange keys, Set<Option> options) implements Op<V3Response.DeleteRange> {
        public DeleteRange {
            options = Set.copyOf(options);
        }
    }

    /**
     * Carries out one of two lists of operations, all of it in one revision or nothing.
     *
     * @param compare what must hold of the store before the whole transaction
     * @param success is carried out when all of it holds
     * @param failure is carried out when not
     */
    record Txn(List<Compare> compare, List<Op<?>> success, List<Op<?>> failure) implements Op<V3Response.Txn> {
        public Txn {
            compare = List.copyOf(compare);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }
    }

    /** Forgets what was replaced or deleted at or before {@code revision}. */
    record Compact(long revision) implements V3Request<V3Response.Done> {}

    /**
     * Makes a lease. The store does not know its end: the leader revokes it then.
     *
     * @param id any number but 0; the proposing member picks one when the client has not
     * @param ttlSeconds already raised to the least that is granted
     */
    record LeaseGrant(long id, long ttlSeconds) implements V3Request<V3Response.Done> {}

    /** Removes a lease and deletes the keys that hang on it, in their order. */
    record LeaseRevoke(long id) implements V3Request<V3Response.Done> {}

    /** A new leader counts the time of all leases from the beginning or their checkpoints: what an earlier one finds over is not. */
    record LeaseRestart() implements V3Request<V3Response.Done> {}

    /**
     * Revokes leases whose time is over, each in a revision of its own.
     *
     * @param runs the times that are over; a lease whose time has begun anew since then stays
     */
    record LeaseExpire(List<V3Leases.Run> runs) implements V3Request<V3Response.Done> {
        public LeaseExpire {
            runs = List.copyOf(runs);
        }
    }

    /** Records or clears the remaining TTL of leases; carried out whatever alarm there is, as keep-alives are. */
    record LeaseCheckpoint(List<V3Leases.Checkpoint> checkpoints) implements V3Request<V3Response.Done> {
        public LeaseCheckpoint {
            checkpoints = List.copyOf(checkpoints);
        }
    }

    /** Changes what keeps the store from growing; carried out whatever alarm there is. */
    sealed interface OfRoom<R extends V3Response> extends V3Request<R> {}

    /** Arms an alarm, which may be armed already. */
    record Arm(Alarm alarm) implements OfRoom<V3Response.Alarms> {}

    /** Disarms the alarms of a kind; those of all members when {@code member} is 0. */
    record Disarm(long member, Alarm.Kind kind) implements OfRoom<V3Response.Alarms> {}

    /** A member tells how many bytes it lets the store take; 0 when it has no bound of its own. */
    record SetQuota(long member, long quotaBytes) implements OfRoom<V3Response.Done> {
        public SetQuota {
            if (quotaBytes < 0) {
                throw new IllegalArgumentException("invalid quota: " + quotaBytes);
            }
        }
    }
}
