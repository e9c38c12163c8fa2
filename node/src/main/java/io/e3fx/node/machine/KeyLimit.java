package io.e3fx.node.machine;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.AuthRefusal;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2Store;
import java.util.Optional;

/**
 * How many bytes the keys of both APIs, users and roles may take together: as many as the member with the smallest heap can
 * hold. All members know the same capacities, so all refuse the same writes, and no member runs out of memory by what another
 * one has accepted (docs/administration.md).
 *
 * @param bytes the limit for all that is counted
 * @param smallest the member that sets it; empty while no member has told its capacity
 */
record KeyLimit(long bytes, Optional<ClusterMember> smallest) {
    /** Before any member has told: what the smallest heap that a member starts with can hold. */
    private static final long UNTOLD_BYTES = 16L << 20;

    /** The history may take this part of what the keys may. */
    private static final int HISTORY_PART = 8;

    /** The most bytes of history; a thousand events of ordinary size need less. */
    private static final long MOST_HISTORY_BYTES = 64L << 20;

    static KeyLimit of(Membership membership) {
        Optional<ClusterMember> smallest = membership.byId().values().stream()
                .filter(member -> member.capacityBytes() > 0)
                .min((one, other) -> Long.compare(one.capacityBytes(), other.capacityBytes()));
        return new KeyLimit(smallest.map(ClusterMember::capacityBytes).orElse(UNTOLD_BYTES), smallest);
    }

    /** How many bytes the history of events may take; the newest event stays however large it is. */
    long historyBytes() {
        return Math.min(bytes / HISTORY_PART, MOST_HISTORY_BYTES);
    }

    /**
     * Refuses a change of {@code before} that makes the keys larger than they may be.
     *
     * @param besideBytes what users, roles and the other API take
     */
    KeyChange checked(V2Store before, long besideBytes, KeyChange change) {
        return change instanceof KeyChange.Done(V2Store after, var _)
                        && isTooMuch(before.bytes(), after.bytes(), besideBytes)
                ? new KeyChange.Refused(new StoreError(
                        V2ErrorCode.RAFT_INTERNAL, Bytes.of(noRoom("the keys", after.bytes() + besideBytes)), 0))
                : change;
    }

    /** Refuses a change of users and roles likewise. */
    Auth.Transition checked(Auth before, long besideBytes, Auth.Transition transition) {
        long after = transition.next().bytes();
        if (!isTooMuch(before.bytes(), after, besideBytes)) {
            return transition;
        }
        String message = noRoom("keys, users and roles", after + besideBytes);
        return new Auth.Transition(before, 0, new AuthOutcome.Refused(new AuthRefusal.NoRoom(message)));
    }

    private boolean isTooMuch(long before, long after, long beside) {
        return after > before && after + beside > bytes;
    }

    private String noRoom(String what, long wantedBytes) {
        String whose = smallest.map(member -> "member " + name(member)).orElse("a member");
        return "etcdserver: no space: " + what + " would use " + wantedBytes + " bytes, but the heap of " + whose
                + " limits them to " + bytes
                + ": delete keys, or give the members more heap (e3fx up --memory, or -Xmx)";
    }

    private static String name(ClusterMember member) {
        return member.name().isEmpty() ? member.id().text() : member.name();
    }
}
