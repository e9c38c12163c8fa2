package io.e3fx.node.v3;

import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The active alarms and the members' quotas. Immutable.
 *
 * @param quotas {@code --quota-backend-bytes} by member ID, for the members that set it
 */
public record SpaceQuota(TreePSet<Alarm> alarms, TreePMap<Long, Long> quotas) {
    public static final SpaceQuota FREE = new SpaceQuota(TreePSet.empty(), TreePMap.empty());

    /** Returns a copy with the alarm raised. */
    public SpaceQuota armed(Alarm alarm) {
        return new SpaceQuota(alarms.plus(alarm), quotas);
    }

    /** Returns the member's active alarms of this kind. Member 0 means all members. */
    List<Alarm> armed(long member, Alarm.Kind kind) {
        return alarms.stream()
                .filter(alarm -> alarm.kind() == kind)
                .filter(alarm -> member == 0 || alarm.member() == member)
                .toList();
    }

    SpaceQuota disarmed(List<Alarm> some) {
        return new SpaceQuota(alarms.minusAll(some), quotas);
    }

    /** Returns a copy with a member's quota changed; 0 removes the quota. */
    public SpaceQuota withQuota(long member, long bytes) {
        return new SpaceQuota(alarms, bytes == 0 ? quotas.minus(member) : quotas.plus(member, bytes));
    }

    /** Returns a member's quota in bytes, or 0 if it has none. */
    public long quota(long member) {
        return quotas.getOrDefault(member, 0L);
    }

    /** Returns the error if an active alarm blocks the request. */
    Optional<V3Rejection> rejection(V3Request<?> request) {
        if (alarms.isEmpty()
                || request instanceof V3Request.QuotaChange<?>
                || request instanceof V3Request.LeaseCheckpoint) {
            return Optional.empty();
        }
        if (!armed(0, Alarm.Kind.CORRUPT).isEmpty()) {
            return Optional.of(V3Rejection.CORRUPT);
        }
        return request.needsSpace() && !armed(0, Alarm.Kind.NOSPACE).isEmpty()
                ? Optional.of(V3Rejection.NO_SPACE)
                : Optional.empty();
    }
}
