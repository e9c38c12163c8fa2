package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.V3Request.Op;
import java.util.List;
import java.util.Set;

/** A fixture that applies requests to a store in sequence, with factory methods for requests. */
final class V3StoreRun {
    private V3Store store = V3Store.EMPTY;

    V3Store store() {
        return store;
    }

    /** Applies a request that must succeed. */
    <R extends V3Response> R done(V3Request<R> request) {
        V3Store.Transition<R> transition = store.apply(request);
        store = transition.next();
        return ((V3Outcome.Succeeded<R>) transition.outcome()).response();
    }

    /** Applies a request that must be rejected without any effect, and returns the error. */
    V3Rejection rejected(V3Request<?> request) {
        V3Store.Transition<?> transition = store.apply(request);
        assertThat(transition.next()).isSameAs(store);
        return ((V3Outcome.Rejected<?>) transition.outcome()).rejection();
    }

    /** Returns the current key-values in a range. */
    List<KeyValue> kvs(KeyRange keys) {
        return done(range(keys)).kvs();
    }

    static ByteString bytes(String text) {
        return ByteString.of(text);
    }

    static KeyRange key(String key) {
        return KeyRange.of(bytes(key));
    }

    static KeyRange range(String key, String rangeEnd) {
        return new KeyRange(bytes(key), bytes(rangeEnd));
    }

    static V3Request.Range range(KeyRange keys, Option... options) {
        return range(keys, 0, 0, Sort.NONE, options);
    }

    static V3Request.Range range(KeyRange keys, long revision, long limit, Sort sort, Option... options) {
        return new V3Request.Range(keys, revision, limit, sort, RevisionFilter.NONE, Set.of(options));
    }

    static V3Request.Put put(String key, String value, Option... options) {
        return put(key, value, 0, options);
    }

    static V3Request.Put put(String key, String value, long lease, Option... options) {
        return new V3Request.Put(bytes(key), bytes(value), lease, Set.of(options));
    }

    static V3Request.DeleteRange delete(KeyRange keys, Option... options) {
        return new V3Request.DeleteRange(keys, Set.of(options));
    }

    /** A transaction without conditions. */
    static V3Request.Txn txn(Op<?>... success) {
        return txn(List.of(), List.of(success), List.of());
    }

    static V3Request.Txn txn(List<Compare> compare, List<Op<?>> success, List<Op<?>> failure) {
        return new V3Request.Txn(compare, success, failure);
    }

    static KeyValue kv(String key, String value, long created, long modified, long version) {
        return kv(key, value, created, modified, version, 0);
    }

    static KeyValue kv(String key, String value, long created, long modified, long version, long lease) {
        return new KeyValue(bytes(key), bytes(value), created, modified, version, lease);
    }
}
