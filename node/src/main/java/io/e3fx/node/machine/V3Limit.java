package io.e3fx.node.machine;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import io.e3fx.node.v3.V3Store;
import java.util.Map;

/**
 * How many bytes the v3 store may take with its history: what the v2 API has left of the {@link KeyLimit}, three quarters of that
 * limit at most, so that history never locks v2 out, and no more than the smallest {@code --quota-backend-bytes}.
 *
 * @param bytes for {@link V3Store#bytes}
 * @param member the ID of the member that sets it
 */
record V3Limit(long bytes, long member) {
    /** So much of the room is kept for the v2 API alone. */
    private static final int V2_PART = 4;

    static V3Limit of(State state) {
        KeyLimit all = KeyLimit.of(state.membership());
        long besideBytes = state.v2().store().bytes() + state.v2().auth().bytes();
        V3Limit limit = new V3Limit(
                all.bytes() - Math.max(besideBytes, all.bytes() / V2_PART),
                all.smallest().map(ClusterMember::id).map(MemberId::value).orElse(0L));
        for (Map.Entry<Long, Long> quota : state.v3().spaceQuota().quotas().entrySet()) {
            boolean isPresent =
                    state.membership().member(new MemberId(quota.getKey())).isPresent();
            if (isPresent && quota.getValue() < limit.bytes()) {
                limit = new V3Limit(quota.getValue(), quota.getKey());
            }
        }
        return limit;
    }

    /** Carries out a request; raises the alarm instead when the store would get larger than it may be. */
    <R extends V3Response> V3Store.Transition<R> apply(V3Store store, V3Request<R> request) {
        V3Store.Transition<R> transition = store.apply(request);
        long after = transition.next().bytes();
        return request.needsRoom() && after > store.bytes() && after > bytes ? store.full(member) : transition;
    }
}
