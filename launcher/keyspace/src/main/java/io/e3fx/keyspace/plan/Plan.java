package io.e3fx.keyspace.plan;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The puts and deletes of one operation, for its preview, its confirmation and its {@link PlanRun}. Immutable.
 *
 * @param sources the entries that a transfer has read, kept for the preview; empty for other plans
 * @param targets what to write; in a move, each put also deletes its source key
 * @param deletes the guarded deletes of keys and prefixes, which run after the puts
 * @param deleteCount the number of keys that the deletes remove; absent until they have been counted
 * @param readAt when the sources were read, for computing remaining TTLs
 * @param liveLeases for a restore, the IDs of the source leases that also exist at the destination
 */
public record Plan(
        Kind kind,
        List<PlanSource> sources,
        Targets targets,
        List<Write> deletes,
        Optional<DeleteCount> deleteCount,
        OnExisting onExisting,
        Instant readAt,
        Set<Long> liveLeases,
        Unreadable unreadable) {
    public enum Kind {
        MOVE,
        COPY,
        /** Keys get the values that they had at an earlier revision. {@link RestoredLease} decides their leases. */
        RESTORE,
        /**
         * A copy from another cluster, another API or a file, in which every key gets the TTL of its source. The
         * source's paths and lease IDs have no meaning at the destination.
         */
        IMPORT,
        /**
         * An import that keeps existing leases, which files do not record. A key whose value is equal is unchanged. Any
         * other existing key keeps its lease or TTL, unless the file gives a TTL.
         */
        FROM_FILE,
        /** A copy from a snapshot. {@link RestoredLease} decides the leases. */
        FROM_SNAPSHOT;

        public boolean isRestore() {
            return this == RESTORE || this == FROM_SNAPSHOT;
        }
    }

    /**
     * What the plan excludes because it could not be read.
     *
     * @param hasHiddenKeys whether the source may also have hidden v2 keys
     * @param files skipped files: too large, binary, unreadable, or metadata such as {@code .git}
     */
    public record Unreadable(List<KeyRange> source, List<KeyRange> target, boolean hasHiddenKeys, List<String> files) {
        public static final Unreadable NONE = new Unreadable(List.of(), List.of(), false, List.of());
    }

    public Plan {
        sources = List.copyOf(sources);
        deletes = List.copyOf(deletes);
        liveLeases = Set.copyOf(liveLeases);
    }

    /**
     * Returns a plan that recreates deleted keys, except those that exist again.
     *
     * @param liveLeases those of the keys' leases that still exist
     */
    public static Plan restoring(List<KeyEntry> keys, Set<Long> liveLeases, Instant now) {
        List<PlanItem<KeyEntry>> puts = keys.stream()
                .map(key -> new PlanItem<>(key, key.key(), TargetState.FREE))
                .toList();
        return of(Kind.RESTORE, puts, List.of(), liveLeases, now);
    }

    public static Plan deleting(List<Write> deletes) {
        return of(Kind.COPY, List.of(), deletes, Set.of(), Instant.EPOCH);
    }

    private static Plan of(
            Kind kind, List<PlanItem<KeyEntry>> puts, List<Write> deletes, Set<Long> liveLeases, Instant readAt) {
        return new Plan(
                kind,
                List.of(),
                new Targets.Flat(puts, List.of()),
                deletes,
                Optional.empty(),
                OnExisting.SKIP,
                readAt,
                liveLeases,
                Unreadable.NONE);
    }

    public Plan with(DeleteCount count) {
        return new Plan(
                kind, sources, targets, deletes, Optional.of(count), onExisting, readAt, liveLeases, unreadable);
    }

    public Plan with(Targets newTargets) {
        return new Plan(kind, sources, newTargets, deletes, deleteCount, onExisting, readAt, liveLeases, unreadable);
    }

    public Plan with(OnExisting policy) {
        return new Plan(kind, sources, targets, deletes, deleteCount, policy, readAt, liveLeases, unreadable);
    }

    Plan withUnreadableTargets(List<KeyRange> ranges) {
        return new Plan(
                kind,
                sources,
                targets,
                deletes,
                deleteCount,
                onExisting,
                readAt,
                liveLeases,
                new Unreadable(unreadable.source(), ranges, unreadable.hasHiddenKeys(), unreadable.files()));
    }

    /** Returns a plan that creates or overwrites only the given targets, and then deletes the given keys. */
    public Plan only(Set<Key> keys, List<KeyEntry> deleted) {
        return new Plan(
                kind,
                List.of(),
                targets.only(keys),
                deleted.stream().map(KeyEntry::deleteIfUnchanged).toList(),
                Optional.empty(),
                OnExisting.OVERWRITE,
                readAt,
                liveLeases,
                unreadable);
    }

    /**
     * Returns the keys that exist only at the destination: the plan has neither a key nor a directory at their path.
     */
    List<KeyEntry> unlisted(List<KeyEntry> destination) {
        Set<Key> listed = Stream.concat(
                        puts().stream(), targets.items().filter(item -> item.targetState() == TargetState.BLOCKED))
                .map(PlanItem::target)
                .collect(Collectors.toSet());
        return destination.stream().filter(key -> !listed.contains(key.key())).toList();
    }

    public List<PlanItem<KeyEntry>> puts() {
        return targets.puts();
    }

    public boolean hasTargets() {
        return targets.items().findAny().isPresent();
    }

    /** Whether nothing may be written, because a target exists and the policy is {@link OnExisting#STOP}. */
    boolean isStopped() {
        return onExisting == OnExisting.STOP && count(TargetState.TAKEN) > 0;
    }

    /** Returns the effects of the plan, assuming no conflicts. */
    public KeyTally tally() {
        if (isStopped()) {
            return KeyTally.NONE;
        }
        int updated = onExisting == OnExisting.OVERWRITE ? count(TargetState.TAKEN) : 0;
        int created = countPuts(item -> item.targetState() == TargetState.FREE);
        KeyTally keys = kind == Kind.MOVE
                ? KeyTally.of(Effect.MOVE, created + updated).plus(KeyTally.of(Effect.REPLACE, updated))
                : KeyTally.of(Effect.CREATE, created).plus(KeyTally.of(Effect.UPDATE, updated));
        KeyTally deleted = deleteCount.orElse(null) instanceof DeleteCount.Exact exact && exact.keys() > 0
                ? KeyTally.of(Effect.DELETE, exact.keys())
                : KeyTally.of(deletes, Map.of());
        return (keyCount() > 0 ? keys : KeyTally.of(Effect.DIRECTORY, count(TargetState.FREE))).plus(deleted);
    }

    /**
     * Returns the lease that a restore gives the item's key. Empty if the plan is not a restore, the item is not
     * written, or the key neither had nor has a lease.
     */
    public Optional<RestoredLease> restoredLease(PlanItem<?> item) {
        long former = item.source().lease();
        long current = item.existing().map(KeyEntry::lease).orElse(0L);
        return kind.isRestore() && isWritable(item) && (former != 0 || current != 0)
                ? Optional.of(RestoredLease.of(former, item.source().ttl(), current, liveLeases))
                : Optional.empty();
    }

    /** Returns the leases of the keys that are {@linkplain RestoredLease#needsConsent restored only on request}. */
    public List<RestoredLease> leasesNeedingConsent() {
        return puts().stream()
                .flatMap(item -> restoredLease(item).stream())
                .filter(RestoredLease::needsConsent)
                .toList();
    }

    /** Returns this plan without the keys that are {@linkplain RestoredLease#needsConsent restored only on request}. */
    public Plan withoutKeysNeedingConsent() {
        return with(targets.with(puts().stream()
                .filter(item ->
                        restoredLease(item).filter(RestoredLease::needsConsent).isEmpty())
                .toList()));
    }

    /**
     * Counts the imported keys that have a lease at their source. Such a key gets a new lease (in v2, a TTL), which
     * will expire because no client keeps it alive.
     */
    public int unrenewedCount() {
        return kind == Kind.IMPORT ? (int) writtenLeases(puts()).count() : 0;
    }

    private static boolean isWritable(PlanItem<?> item) {
        return item.targetState() == TargetState.FREE || item.targetState() == TargetState.TAKEN;
    }

    /** Returns the lease IDs of the leased keys that would be written. */
    static Stream<Long> writtenLeases(List<PlanItem<KeyEntry>> puts) {
        return puts.stream()
                .filter(Plan::isWritable)
                .map(item -> item.source().lease())
                .filter(lease -> lease != 0);
    }

    /** Counts the existing keys that overwriting would detach from their lease. */
    public int detachedCount() {
        return countPuts(item -> isWritable(item)
                && !keepsTtl(item)
                && item.existing()
                        .filter(node -> node.lease() != 0 && !sharesLease(item.source(), node, kind))
                        .isPresent());
    }

    /** Whether the item overwrites a key that has a lease or a TTL, and leaves that as it is. */
    public boolean keepsTtl(PlanItem<KeyEntry> item) {
        return kind == Kind.FROM_FILE
                && item.targetState() == TargetState.TAKEN
                && !item.source().expires()
                && item.existing().filter(KeyEntry::expires).isPresent();
    }

    /** Counts the keys that do not get the TTL in the file, because their value is equal. */
    public int ignoredTtlCount() {
        return countPuts(item -> kind == Kind.FROM_FILE
                && item.targetState() == TargetState.SAME
                && item.source().expires());
    }

    /** Returns the size of the puts that the plan would send. */
    public PlanSize size() {
        if (isStopped()) {
            return PlanSize.NONE;
        }
        return puts().stream()
                .filter(item -> item.targetState() == TargetState.FREE
                        || (item.targetState() == TargetState.TAKEN && onExisting == OnExisting.OVERWRITE))
                .map(item -> PlanSize.ofPut(
                        item.target().bytes().size() + item.source().valueBytes()))
                .reduce(PlanSize.NONE, PlanSize::plus);
    }

    static boolean sharesLease(KeyEntry source, KeyEntry target, Kind kind) {
        return kind != Kind.IMPORT && source.lease() != 0 && source.lease() == target.lease();
    }

    public int keyCount() {
        return puts().size();
    }

    /** Counts the items whose target is in this state. */
    public int count(TargetState state) {
        return (int) targets.items().filter(item -> item.targetState() == state).count();
    }

    private int countPuts(Predicate<PlanItem<KeyEntry>> filter) {
        return (int) puts().stream().filter(filter).count();
    }

    public long valueBytes() {
        return puts().stream().mapToLong(item -> item.source().valueBytes()).sum();
    }

    /**
     * Returns the source keys whose values may be corrupt, because a v2 response replaces invalid UTF-8 with U+FFFD.
     */
    public List<Key> keysWithLostBytes() {
        return puts().stream()
                .map(PlanItem::source)
                .filter(node -> node.value().filter(LostBytes::areIn).isPresent())
                .map(KeyEntry::key)
                .toList();
    }

    /**
     * Whether the plan is simple enough to run without a preview. Such a plan creates a single key or directory,
     * overwrites nothing, copies no subtree, and has no warnings.
     */
    public boolean canSkipPreview() {
        return targets.items().count() == 1
                && (puts().isEmpty() || sources.stream().noneMatch(PlanSource::hasPrefixes))
                && count(TargetState.FREE) == 1
                && keysWithLostBytes().isEmpty()
                && unreadable.files().isEmpty()
                && unrenewedCount() == 0
                && leasesNeedingConsent().isEmpty();
    }

    public Iterable<PlanItem<KeyEntry>> putsInWriteOrder() {
        return puts().stream()
                .sorted(Comparator.<PlanItem<KeyEntry>>comparingInt(
                                item -> isVacated(item) ? item.target().bytes().size() : 0)
                        .thenComparing(item -> item.source().lease() == 0
                                ? item.source().expiration().orElse(Instant.MAX)
                                : Instant.MAX))
                .toList();
    }

    public boolean isVacated(PlanItem<KeyEntry> item) {
        return kind == Kind.MOVE
                && targets instanceof Targets.Flat
                && item.existing().isPresent()
                && puts().stream().anyMatch(o -> o.source().key().equals(item.target()));
    }

    public List<Write.DeletePrefix> movedDirectories() {
        return List.of();
    }
}
