package io.e3fx.node.recovery;

import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Request;
import java.util.List;
import java.util.stream.Stream;

/** Takes requests apart, including both branches of nested transactions. Stateless. */
final class Requests {
    private Requests() {}

    static Stream<V3Request<?>> parts(V3Request<?> request) {
        return request instanceof V3Request.Txn txn
                ? Stream.concat(Stream.of(txn), Stores.operations(txn).flatMap(Requests::parts))
                : Stream.of(request);
    }

    static Stream<V3Request.Put> puts(V3Request<?> request) {
        return parts(request).filter(V3Request.Put.class::isInstance).map(V3Request.Put.class::cast);
    }

    static Stream<KeyRange> deleted(V3Request<?> request) {
        return parts(request)
                .flatMap(part ->
                        part instanceof V3Request.DeleteRange delete ? Stream.of(delete.keys()) : Stream.empty());
    }

    static Stream<Compare> compares(V3Request<?> request) {
        return parts(request)
                .flatMap(part -> part instanceof V3Request.Txn txn ? txn.compare().stream() : Stream.empty());
    }

    /** Returns the keys that the request may write, and those on which that depends. */
    static List<KeyRange> keys(V3Request<?> request) {
        return Stream.of(
                        puts(request).map(put -> KeyRange.of(put.key())),
                        deleted(request),
                        compares(request).map(Compare::keys))
                .flatMap(ranges -> ranges)
                .distinct()
                .toList();
    }

    /** Returns the mod revision that a compare requires of a single key, or 0. */
    static long guard(Compare compare) {
        boolean isEquality = compare.result() == Compare.Result.EQUAL
                && compare.keys().rangeEnd().isEmpty();
        return isEquality && compare.target() instanceof Compare.Mod(long revision) ? Math.max(0, revision) : 0;
    }
}
