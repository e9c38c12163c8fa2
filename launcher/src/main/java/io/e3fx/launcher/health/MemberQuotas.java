package io.e3fx.launcher.health;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.ObservedMember;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/** The rules about etcd's space quotas that findings, remedies and maintenance share. Pure. */
public final class MemberQuotas {

    /** The default of etcd's {@code --max-request-bytes}. */
    private static final long MAX_REQUEST_BYTES = 3 << 19;

    private MemberQuotas() {}

    /**
     * Groups the names of the responding members by their {@code --quota-backend-bytes}, as far as it is known. An e3fx
     * member reports the cluster's effective quota instead, which changes with its v2 keys, and is omitted.
     */
    static NavigableMap<Long, List<String>> configured(
            List<ObservedMember> members, Function<ObservedMember, Optional<MemberFacts>> facts) {
        NavigableMap<Long, List<String>> quotas = new TreeMap<>();
        for (ObservedMember member : members) {
            MemberFacts known = facts.apply(member).orElse(MemberFacts.NONE);
            boolean isProbed = member.observedState().isUp() && known.presence() == MemberFacts.Presence.RESPONDING;
            if (!isProbed || known.isE3fxMember()) {
                continue;
            }
            // MemberFacts.quotaBytes is no evidence here, because behind a proxy it may be that of another member.
            List<Scrape> own = known.metrics().scrapes();
            OptionalLong quota = own.isEmpty()
                    ? member.status().map(Maintenance.Status::quotaBytes).orElse(OptionalLong.empty())
                    : own.getLast().quotaBytes();
            quota.ifPresent(bytes ->
                    quotas.computeIfAbsent(bytes, _ -> new ArrayList<>()).add(member.name()));
        }
        return quotas;
    }

    /** Returns the flag for the largest known quota, with which a new member does not limit the others. */
    public static Optional<String> flagForNewMember(
            List<ObservedMember> members, Function<ObservedMember, Optional<MemberFacts>> facts) {
        return Optional.ofNullable(configured(members, facts).lastEntry()).map(largest -> flag(largest.getKey()));
    }

    static String flag(long quotaBytes) {
        return "--quota-backend-bytes=" + (quotaBytes == Long.MAX_VALUE ? -1 : quotaBytes);
    }

    /** Returns how much of its quota the fullest database uses; empty unless a size and a limit are known. */
    public static OptionalLong highestPercent(
            List<ObservedMember> members, Function<ObservedMember, Optional<MemberFacts>> facts) {
        LongStream.Builder percents = LongStream.builder();
        for (ObservedMember member : members) {
            long quota =
                    facts.apply(member).orElse(MemberFacts.NONE).quotaBytes().orElse(Long.MAX_VALUE);
            if (quota != Long.MAX_VALUE) {
                member.dbSizeBytes().ifPresent(bytes -> percents.add(percent(bytes, quota)));
            }
        }
        return percents.build().max();
    }

    static long percent(long bytes, long quotaBytes) {
        return 100 * bytes / quotaBytes;
    }

    /** Whether the quota of each member that reports its size is known, and none {@linkplain #isFull is full}. */
    public static boolean areAllBelow(
            List<ObservedMember> members, Function<ObservedMember, Optional<MemberFacts>> facts) {
        List<ObservedMember> measured =
                members.stream().filter(member -> member.status().isPresent()).toList();
        for (ObservedMember member : measured) {
            Maintenance.Status status = member.status()
                    .orElseThrow()
                    .orQuota(facts.apply(member).orElse(MemberFacts.NONE).quotaBytes());
            if (status.quotaBytes().isEmpty() || isFull(member.id(), status, status.quotaBytes())) {
                return false;
            }
        }
        return !measured.isEmpty();
    }

    /**
     * Whether one write can make a member raise NOSPACE, for which etcd adds the request's size to the database's. If the
     * quota is unknown, that is assumed of a member that has raised the active alarm.
     */
    public static boolean isFull(String memberId, Maintenance.Status status, OptionalLong quotaBytes) {
        if (quotaBytes.isEmpty()) {
            return status.alarms().contains(new Maintenance.Alarm(memberId, Maintenance.Alarm.Kind.NOSPACE));
        }
        long quota = quotaBytes.getAsLong();
        return status.bytes() >= MemberFacts.QUOTA_WARNING * quota && quota - status.bytes() < MAX_REQUEST_BYTES;
    }
}
