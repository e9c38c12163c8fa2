package io.e3fx.keyspace.plan;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Subtree;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanTree;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The puts and deletes of one operation, for its preview, its confirmation and its {@link PlanRun}. Immutable.
 *
 * @param tree the keys to put; a move deletes each source together with its put
 * @param deletes the guarded deletes of keys and prefixes that follow the puts
 * @param deleteCount absent until the plan is {@linkplain #counted counted}
 * @param readAt when the sources were read, for computing remaining TTLs
 * @param liveLeases the leases of a snapshot's keys that exist at the target
 */
public record Plan(
        Transfer.Kind kind,
        PlanTree tree,
        List<Write> deletes,
        Optional<DeleteCount> deleteCount,
        OnExisting onExisting,
        Instant readAt,
        Set<Long> liveLeases,
        Unreadable unreadable) {
    /**
     * What the plan excludes because it could not be read.
     *
     * @param hasHiddenKeys whether the source may also have hidden v2 keys
     * @param files skipped files: too large, binary, unreadable, or metadata such as {@code .git}
     */
    public record Unreadable(List<KeyRange> source, List<KeyRange> target, boolean hasHiddenKeys, List<String> files) {
        static final Unreadable NONE = new Unreadable(List.of(), List.of(), false, List.of());
    }

    public Plan {
        deletes = List.copyOf(deletes);
        liveLeases = Set.copyOf(liveLeases);
    }

    /** Creates deleted keys again, unless they exist. */
    public static Plan restoring(List<KeyNode> keys, Instant now) {
        PlanTree tree = new PlanTree(keys.stream()
                .map(key -> new PlanItem(key, key.key(), TargetState.FREE))
                .toList());
        return new Plan(
                Transfer.Kind.RESTORE,
                tree,
                List.of(),
                Optional.empty(),
                OnExisting.SKIP,
                now,
                Set.of(),
                Unreadable.NONE);
    }

    /**
     * Deletes keys if they are unchanged since they were shown, and directories with their contents.
     *
     * @param revision the previewed v3 revision; keys that were written to a directory after it are kept and reported
     */
    public static Plan deleting(List<KeyNode> rows, OptionalLong revision) {
        return new Plan(
                Transfer.Kind.COPY,
                new PlanTree(List.of()),
                deletions(rows, revision),
                Optional.empty(),
                OnExisting.SKIP,
                Instant.EPOCH,
                Set.of(),
                Unreadable.NONE);
    }

    private static List<Write> deletions(List<KeyNode> rows, OptionalLong revision) {
        return rows.stream().map(row -> PlanTree.deletion(row, revision)).toList();
    }

    /** Counts the keys that the deletes would remove, for the confirmation. Blocks. */
    public Plan counted(KeyAccess keys) throws EtcdException, InterruptedException {
        Optional<DeleteCount> count = Optional.of(DeleteCount.of(keys, deletes));
        return new Plan(kind, tree, deletes, count, onExisting, readAt, liveLeases, unreadable);
    }

    public Plan with(OnExisting policy) {
        return new Plan(kind, tree, deletes, deleteCount, policy, readAt, liveLeases, unreadable);
    }

    Plan withUnreadableTargets(List<KeyRange> ranges) {
        return new Plan(
                kind,
                tree,
                deletes,
                deleteCount,
                onExisting,
                readAt,
                liveLeases,
                new Unreadable(unreadable.source(), ranges, unreadable.hasHiddenKeys(), unreadable.files()));
    }

    /** Creates or overwrites only the given targets, and then deletes the given keys. */
    Plan only(Set<Key> targets, List<KeyNode> deleted) {
        return new Plan(
                kind,
                tree.only(targets),
                deletions(deleted, OptionalLong.empty()),
                Optional.empty(),
                OnExisting.OVERWRITE,
                readAt,
                liveLeases,
                unreadable);
    }

    /** The rows of the preview: the puts and their directories. */
    public List<PlanItem> items() {
        return tree.rows();
    }

    public List<PlanItem> puts() {
        return tree.keys();
    }

    /** Whether an existing key prevents the whole plan. */
    boolean isStopped() {
        return onExisting == OnExisting.STOP && count(TargetState.TAKEN) > 0;
    }

    /** Returns the effects of the plan, assuming no conflicts. */
    public KeyTally tally() {
        if (isStopped()) {
            return KeyTally.NONE;
        }
        int updated = onExisting == OnExisting.OVERWRITE ? count(TargetState.TAKEN) : 0;
        int created = countPuts(item -> item.place() == TargetState.FREE);
        KeyTally keys = kind == Transfer.Kind.MOVE
                ? KeyTally.of(Effect.MOVE, created + updated).and(KeyTally.of(Effect.REPLACE, updated))
                : KeyTally.of(Effect.CREATE, created).and(KeyTally.of(Effect.UPDATE, updated));
        KeyTally deleted = deleteCount.orElse(null) instanceof DeleteCount.Exact exact && exact.keys() > 0
                ? KeyTally.of(Effect.DELETE, exact.keys())
                : KeyTally.of(deletes, Map.of());
        return (keyCount() > 0 ? keys : KeyTally.of(Effect.DIRECTORY, count(TargetState.FREE))).and(deleted);
    }

    /** Counts the keys whose lease does not exist at the destination, so that they get a TTL that no client renews. */
    public int unrenewedCount() {
        return switch (kind) {
            case MOVE, COPY, RESTORE -> 0;
            case IMPORT, FROM_SNAPSHOT ->
                (int) writtenLeases(tree)
                        .filter(lease -> !liveLeases.contains(lease))
                        .count();
        };
    }

    /** The lease of each key that has one and would be written. */
    static Stream<Long> writtenLeases(PlanTree tree) {
        return tree.keys().stream()
                .filter(item -> item.place() == TargetState.FREE || item.place() == TargetState.TAKEN)
                .map(item -> item.source().lease())
                .filter(lease -> lease != 0);
    }

    /** How many existing keys are detached from their lease if they are replaced. */
    public int detachedCount() {
        return countPuts(item -> item.existing()
                .filter(node -> node.lease() != 0 && !sharesLease(item.source(), node, kind))
                .isPresent());
    }

    static boolean sharesLease(KeyNode source, KeyNode target, Transfer.Kind kind) {
        return kind != Transfer.Kind.IMPORT && source.lease() != 0 && source.lease() == target.lease();
    }

    public int keyCount() {
        return puts().size();
    }

    public int directoryCount() {
        return tree.directories().size();
    }

    /** Counts the rows of the preview whose target is in this state. */
    public int count(TargetState place) {
        return (int) items().stream().filter(item -> item.place() == place).count();
    }

    private int countPuts(Predicate<PlanItem> filter) {
        return (int) puts().stream().filter(filter).count();
    }

    public long valueBytes() {
        return items().stream()
                .mapToLong(item -> Subtree.valueBytes(item.source()))
                .sum();
    }

    /** Returns the keys whose values may have lost non-UTF-8 bytes. */
    public List<Key> corrupt() {
        return items().stream()
                .map(PlanItem::source)
                .filter(node -> node.value().filter(LostBytes::areIn).isPresent())
                .map(KeyNode::key)
                .toList();
    }

    /** Whether the plan has one item, no conflict and no warning, and so needs no preview. */
    public boolean isPlain() {
        return items().size() == 1
                && count(TargetState.FREE) == 1
                && corrupt().isEmpty()
                && unreadable.files().isEmpty()
                && unrenewedCount() == 0;
    }
}
