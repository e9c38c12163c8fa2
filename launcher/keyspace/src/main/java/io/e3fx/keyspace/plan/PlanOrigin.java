package io.e3fx.keyspace.plan;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What is known about the source of a plan. Immutable.
 *
 * @param readAt when the source was read, for computing remaining TTLs
 * @param hasPrefixes whether the user selected a directory rather than individual keys
 * @param emptiedDirectories the v3 directories that are moved or deleted key by key, with the revision of the preview
 * @param isMoved whether a key at the destination is also a source of this v3 move
 */
public record PlanOrigin(
        Plan.Kind kind,
        Instant readAt,
        Plan.Unreadable unreadable,
        boolean hasPrefixes,
        List<Write.DeletePrefix> emptiedDirectories,
        Predicate<KeyEntry> isMoved) {
    /** Creates the origin of anything but a v3 move. */
    public PlanOrigin(Plan.Kind kind, Instant readAt, Plan.Unreadable unreadable, boolean hasPrefixes) {
        this(kind, readAt, unreadable, hasPrefixes, List.of(), _ -> false);
    }

    /** Creates the origin of a complete list of keys. */
    public PlanOrigin(Plan.Kind kind, Instant readAt) {
        this(kind, readAt, Plan.Unreadable.NONE, false);
    }

    PlanOrigin withUnreadableTargets(List<KeyRange> ranges) {
        Plan.Unreadable both =
                new Plan.Unreadable(unreadable.source(), ranges, unreadable.hasHiddenKeys(), unreadable.files());
        return new PlanOrigin(kind, readAt, both, hasPrefixes, emptiedDirectories, isMoved);
    }

    boolean isVacated(PlanItem<?> item) {
        return item.existing().filter(isMoved).isPresent();
    }

    boolean sharesLease(Stored source, KeyEntry target) {
        return kind != Plan.Kind.IMPORT && source.lease() != 0 && source.lease() == target.lease();
    }

    /** Whether there is nothing to write. Leases count only where the user has asked to restore them or to set TTLs. */
    boolean isIdentical(KeyEntry source, KeyEntry target) {
        boolean hasEqualValue = source.value().equals(target.value());
        return switch (kind) {
            case MOVE -> false;
            case COPY, IMPORT, FROM_FILE, REPLACE -> hasEqualValue;
            case RESTORE, FROM_SNAPSHOT, FROM_FILE_WITH_TTLS -> hasEqualValue && hasSameExpiry(source, target);
        };
    }

    /** Returns the put with the edited value, which decides anew whether there is anything to write. */
    PlanItem<KeyEntry> apply(ValueEdit edit) {
        PlanItem<KeyEntry> planned = edit.planned();
        KeyEntry source = planned.source().withValue(edit.value());
        TargetState state = planned.existing()
                .map(target -> isIdentical(source, target) ? TargetState.SAME : TargetState.TAKEN)
                .orElse(TargetState.FREE);
        return new PlanItem<>(source, planned.target(), state, planned.existing(), Optional.empty());
    }

    /** Whether the item gives an existing key another lease or TTL, or none, although no file asks for that. */
    boolean changesLease(PlanItem<?> item) {
        if (kind.isFromFile()
                || kind == Plan.Kind.REPLACE
                || item.targetState() != TargetState.TAKEN
                || isVacated(item)) {
            return false;
        }
        return item.existing().isPresent()
                && !hasSameExpiry(item.source(), item.existing().get());
    }

    private boolean hasSameExpiry(Stored source, KeyEntry target) {
        return (!source.expires() && !target.expires()) || sharesLease(source, target);
    }

    boolean keepsTtl(PlanItem<KeyEntry> item) {
        boolean givesNoTtl = kind == Plan.Kind.REPLACE
                || (kind == Plan.Kind.FROM_FILE && !item.source().expires());
        return givesNoTtl
                && item.targetState() == TargetState.TAKEN
                && item.existing().filter(KeyEntry::expires).isPresent();
    }

    Optional<RestoredLease> restoredLease(PlanItem<?> item, Set<Long> liveLeases) {
        long former = item.source().lease();
        long current = item.existing().map(KeyEntry::lease).orElse(0L);
        return kind.isRestore() && item.isWritable() && (former != 0 || current != 0)
                ? Optional.of(RestoredLease.of(former, item.source().ttl(), current, liveLeases))
                : Optional.empty();
    }
}
