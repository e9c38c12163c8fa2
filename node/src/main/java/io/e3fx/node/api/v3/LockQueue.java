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
 * The line for a lock or for the lead of an election. Each lease in it has a key {@code NAME/LEASE}, and the oldest key has
 * the lock. Clients that do the same by themselves stand in the same line.
 *
 * @param name of the lock or election
 */
record LockQueue(ByteString name) {
    private static final Comparator<KeyValue> BY_AGE = Comparator.comparingLong(KeyValue::createRevision);

    /** Puts the key of a lease at the end of the line, or gives it a new value where it is. */
    V3Request.Txn join(long lease, ByteString value) {
        io.e3fx.node.v3.ByteString key = key(lease);
        V3Request.Put put = new V3Request.Put(key, KvMessages.bytes(value), lease, Set.of());
        // As in etcd, a caller that may not see the line does not wait in it.
        V3Request.Range count = get(keys(), Option.COUNT_ONLY);
        Compare hasValue =
                new Compare(KeyRange.of(key), Compare.Result.EQUAL, new Compare.Value(KvMessages.bytes(value)));
        return new V3Request.Txn(
                List.of(created(key, 0)),
                List.of(put, count),
                List.of(get(KeyRange.of(key)), new V3Request.Txn(List.of(hasValue), List.of(), List.of(put)), count));
    }

    /** Does something with a key if it still is the one with this create revision. */
    static V3Request.Txn whileThere(io.e3fx.node.v3.ByteString key, long createRevision, V3Request.Op<?> op) {
        return new V3Request.Txn(List.of(created(key, createRevision)), List.of(op), List.of());
    }

    private static Compare created(io.e3fx.node.v3.ByteString key, long revision) {
        return new Compare(KeyRange.of(key), Compare.Result.EQUAL, new Compare.Create(revision));
    }

    private static V3Request.Range get(KeyRange keys, Option... options) {
        return new V3Request.Range(keys, 0, 0, Sort.NONE, RevisionFilter.NONE, Set.of(options));
    }

    io.e3fx.node.v3.ByteString key(long lease) {
        return KvMessages.bytes(below(Long.toString(lease, 16)));
    }

    /** The key that has the lock. */
    Optional<KeyValue> first(V3Store store) {
        return keys(store).stream().min(BY_AGE);
    }

    /** The key right before the one with that create revision. */
    Optional<KeyValue> before(V3Store store, long createRevision) {
        return keys(store).stream()
                .filter(other -> other.createRevision() < createRevision)
                .max(BY_AGE);
    }

    /** Whether the key with that create revision is still there. */
    static boolean isThere(V3Store store, io.e3fx.node.v3.ByteString key, long createRevision) {
        return store.keyspace()
                .get(key)
                .filter(pair -> pair.createRevision() == createRevision)
                .isPresent();
    }

    private List<KeyValue> keys(V3Store store) {
        return store.keyspace().range(keys());
    }

    /** The keys of the whole line. */
    KeyRange keys() {
        // The character behind the slash.
        return KvMessages.keys(below(""), name.concat(ByteString.copyFromUtf8("0")));
    }

    private ByteString below(String rest) {
        return name.concat(ByteString.copyFromUtf8("/" + rest));
    }
}
