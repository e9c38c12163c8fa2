package io.e3fx.node.v3;

import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The bounds of the store's growth. Immutable.
 *
 * @param alarms the armed alarms
 * @param quotas how many bytes a member lets the store take ({@code --quota-backend-bytes}), by its ID; only of members that
 *     have such a bound
 */
public record SpaceQuota(TreePSet<Alarm> alarms, TreePMap<Long, Long> quotas) {
    public static final SpaceQuota FREE = new SpaceQuota(TreePSet.empty(), TreePMap.empty());

    /** This room with one alarm more. */
    public SpaceQuota armed(Alarm alarm) {
        return new SpaceQuota(alarms.plus(alarm), quotas);
    }

    /** The alarms of a kind; of all members when {@code member} is 0. */
    List<Alarm> armed(long member, Alarm.Kind kind) {
        return alarms.stream()
                .filter(alarm -> alarm.kind() == kind)
                .filter(alarm -> member == 0 || alarm.member() == member)
                .toList();
    }

    SpaceQuota disarmed(List<Alarm> some) {
        return new SpaceQuota(alarms.minusAll(some), quotas);
    }

    /** This room with another quota of a member, 0 for none. */
    public SpaceQuota withQuota(long member, long bytes) {
        return new SpaceQuota(alarms, bytes == 0 ? quotas.minus(member) : quotas.plus(member, bytes));
    }

    /** How many bytes a member lets the store take; 0 when it has set no bound. */
    public long quota(long member) {
        return quotas.getOrDefault(member, 0L);
    }

    /** Why a request cannot be carried out while an alarm is armed, if so. */
    Optional<V3Refusal> refusal(V3Request<?> request) {
        if (alarms.isEmpty()
                || request instanceof V3Request.OfRoom<?>
                || request instanceof V3Request.LeaseCheckpoint) {
            return Optional.empty();
        }
        if (!armed(0, Alarm.Kind.CORRUPT).isEmpty()) {
            return Optional.of(V3Refusal.CORRUPT);
        }
        return request.needsRoom() && !armed(0, Alarm.Kind.NOSPACE).isEmpty()
                ? Optional.of(V3Refusal.NO_SPACE)
                : Optional.empty();
    }
}
