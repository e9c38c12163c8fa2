package io.e3fx.node.machine;

import io.e3fx.capacity.KeyCapacity;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import io.e3fx.node.v3.V3Store;
import java.util.Map;

/**
 * The size limit of the v3 store, including history. The v2 and v3 stores share one capacity in bytes
 * ({@link KeyLimit}), and v3 may use what v2 leaves free. A quarter of that capacity is always reserved for v2, so that
 * v3 history never blocks v2 writes. If any member has a lower {@code --quota-backend-bytes}, the lowest such quota
 * applies instead.
 *
 * @param bytes the limit for {@link V3Store#bytes}
 * @param member the ID of the member that determines the limit
 */
record V3Limit(long bytes, long member) {
    static V3Limit of(State state) {
        KeyLimit all = KeyLimit.of(state.membership());
        long v2Bytes = state.v2().store().bytes() + state.v2().auth().bytes();
        V3Limit limit = new V3Limit(
                KeyCapacity.v3QuotaBytes(all.bytes(), v2Bytes),
                all.smallestMember().map(ClusterMember::id).map(MemberId::value).orElse(0L));
        for (Map.Entry<Long, Long> quota : state.v3().spaceQuota().quotas().entrySet()) {
            boolean isPresent =
                    state.membership().member(new MemberId(quota.getKey())).isPresent();
            if (isPresent && quota.getValue() < limit.bytes()) {
                limit = new V3Limit(quota.getValue(), quota.getKey());
            }
        }
        return limit;
    }

    /** Applies a request, or rejects it and raises the NOSPACE alarm if the store would exceed the limit. */
    <R extends V3Response> V3Store.Transition<R> apply(V3Store store, V3Request<R> request) {
        V3Store.Transition<R> transition = store.apply(request);
        long after = transition.next().bytes();
        return request.needsSpace() && after > store.bytes() && after > bytes
                ? store.rejectWithNoSpace(member)
                : transition;
    }
}
