package io.e3fx.node.machine;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.AuthRejection;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2Store;
import java.util.Optional;

/**
 * The maximum number of bytes that a cluster may store. It covers the v3 store and the v2 keys, users and roles
 * together.
 *
 * <p>The limit is the capacity of the member with the smallest heap, so no member runs out of memory on a write that
 * another accepted. The capacities are replicated, so all members reject the same writes (docs/members.md).
 *
 * @param smallestMember the member that determines the limit; empty until a member has published its capacity
 */
record KeyLimit(long bytes, Optional<ClusterMember> smallestMember) {
    /**
     * The size limit that applies until a member has published its capacity. It fits in the smallest supported heap.
     */
    private static final long DEFAULT_BYTES = 16L << 20;

    /** The v2 event history may use up to an eighth of the size limit, {@code bytes}. */
    private static final int HISTORY_DIVISOR = 8;

    /** The maximum size of the v2 event history, which is enough for a thousand events of typical size. */
    private static final long MAX_HISTORY_BYTES = 64L << 20;

    static KeyLimit of(Membership membership) {
        Optional<ClusterMember> smallestMember = membership.byId().values().stream()
                .filter(member -> member.capacityBytes() > 0)
                .min((one, other) -> Long.compare(one.capacityBytes(), other.capacityBytes()));
        return new KeyLimit(smallestMember.map(ClusterMember::capacityBytes).orElse(DEFAULT_BYTES), smallestMember);
    }

    /**
     * Returns the size limit of the v2 event history. The history keeps its newest event even if that event exceeds the
     * limit.
     */
    long historyBytes() {
        return Math.min(bytes / HISTORY_DIVISOR, MAX_HISTORY_BYTES);
    }

    /**
     * Rejects a change to the v2 keys if it would grow the stored data beyond this limit.
     *
     * @param otherBytes the size of the v3 store and the v2 users and roles
     */
    KeyChange enforce(V2Store before, long otherBytes, KeyChange change) {
        return change instanceof KeyChange.Done(V2Store after, var _)
                        && exceedsLimit(before.bytes(), after.bytes(), otherBytes)
                ? new KeyChange.Rejected(new StoreError(
                        V2ErrorCode.RAFT_INTERNAL, Bytes.of(noSpaceMessage("the keys", after.bytes() + otherBytes)), 0))
                : change;
    }

    /** Rejects a change to the v2 users and roles if it would grow the stored data beyond this limit. */
    Auth.Transition enforce(Auth before, long otherBytes, Auth.Transition transition) {
        long after = transition.next().bytes();
        if (!exceedsLimit(before.bytes(), after, otherBytes)) {
            return transition;
        }
        String message = noSpaceMessage("keys, users and roles", after + otherBytes);
        return new Auth.Transition(before, 0, new AuthOutcome.Rejected(new AuthRejection.NoSpace(message)));
    }

    private boolean exceedsLimit(long before, long after, long otherBytes) {
        return after > before && after + otherBytes > bytes;
    }

    private String noSpaceMessage(String what, long wantedBytes) {
        String memberSuffix =
                smallestMember.map(member -> "member " + name(member)).orElse("a member");
        return "etcdserver: no space: " + what + " would use " + wantedBytes + " bytes, but the heap of " + memberSuffix
                + " limits them to " + bytes
                + ": delete keys, or give the members more heap (e3fx up --memory, or -Xmx)";
    }

    private static String name(ClusterMember member) {
        return member.name().isEmpty() ? member.id().text() : member.name();
    }
}
