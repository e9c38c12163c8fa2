package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.RevisionFilter;
import io.e3fx.node.v3.Sort;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The wait queue of a lock or election. Each participating lease has a key {@code NAME/LEASE}, and the oldest key holds
 * the lock. Client-side implementations of the same protocol share the queue.
 *
 * @param name the name of the lock or election
 */
record LockQueue(ByteString name) {
    private static final Comparator<KeyValue> BY_AGE = Comparator.comparingLong(KeyValue::createRevision);

    /** Builds a transaction that enqueues the lease's key, or updates its value if it is already queued. */
    V3Request.Txn join(long lease, ByteString value) {
        io.e3fx.node.v3.ByteString key = key(lease);
        V3Request.Put put = new V3Request.Put(key, KvMessages.bytes(value), lease, Set.of());
        // The transaction counts the queue's keys so that joining requires read permission, as it does in etcd.
        V3Request.Range count = get(keys(), Option.COUNT_ONLY);
        Compare hasValue =
                new Compare(KeyRange.of(key), Compare.Result.EQUAL, new Compare.Value(KvMessages.bytes(value)));
        return new V3Request.Txn(
                List.of(createRevisionEquals(key, 0)),
                List.of(put, count),
                List.of(get(KeyRange.of(key)), new V3Request.Txn(List.of(hasValue), List.of(), List.of(put)), count));
    }

    /** Builds a transaction that runs {@code op} only if the key still has this create revision. */
    static V3Request.Txn ifStillExists(io.e3fx.node.v3.ByteString key, long createRevision, V3Request.Op<?> op) {
        return new V3Request.Txn(List.of(createRevisionEquals(key, createRevision)), List.of(op), List.of());
    }

    private static Compare createRevisionEquals(io.e3fx.node.v3.ByteString key, long revision) {
        return new Compare(KeyRange.of(key), Compare.Result.EQUAL, new Compare.Create(revision));
    }

    private static V3Request.Range get(KeyRange keys, Option... options) {
        return new V3Request.Range(keys, 0, 0, Sort.NONE, RevisionFilter.NONE, Set.of(options));
    }

    io.e3fx.node.v3.ByteString key(long lease) {
        return KvMessages.bytes(childKey(Long.toString(lease, 16)));
    }

    /** Returns the key that holds the lock. */
    Optional<KeyValue> first(V3Store store) {
        return keys(store).stream().min(BY_AGE);
    }

    /** Returns the key that is queued directly ahead of the key with this create revision. */
    Optional<KeyValue> predecessor(V3Store store, long createRevision) {
        return keys(store).stream()
                .filter(other -> other.createRevision() < createRevision)
                .max(BY_AGE);
    }

    /** Returns whether the key still exists with this create revision. */
    static boolean exists(V3Store store, io.e3fx.node.v3.ByteString key, long createRevision) {
        return store.keyspace()
                .get(key)
                .filter(pair -> pair.createRevision() == createRevision)
                .isPresent();
    }

    private List<KeyValue> keys(V3Store store) {
        return store.keyspace().range(keys());
    }

    /** Returns the key range of the queue. */
    KeyRange keys() {
        // The range of the prefix "NAME/" ends at "NAME0", because '0' is the character after '/'.
        return KvMessages.keys(childKey(""), name.concat(ByteString.copyFromUtf8("0")));
    }

    private ByteString childKey(String rest) {
        return name.concat(ByteString.copyFromUtf8("/" + rest));
    }
}
