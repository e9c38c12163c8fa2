package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.FlatDestination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.formats.FileContents;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyFiles;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import io.e3fx.keyspace.v2.HiddenKeys;
import io.e3fx.keyspace.v2.V2Destination;
import io.e3fx.keyspace.v2.V2Targets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Builds plans by comparing the desired entries with the current entries of a keyspace. Never writes. All methods
 * block, and throw {@link TooLargeException} if the keys exceed the limits. Immutable.
 */
public final class Planner {
    /** Whether a comparison includes keys that exist only at the destination. */
    public enum Scope {
        /** Compares only the keys that exist at the source. */
        SOURCE_ONLY,
        BOTH
    }

    private final KeyAccess keys;
    private final ReadBounds bounds;
    private final InstantSource clock;

    public Planner(KeyAccess keys, OperationLimits limits, InstantSource clock) {
        this.keys = keys;
        this.bounds = limits.planned();
        this.clock = clock;
    }

    static Destination destination(KeyAccess keys) {
        return keys.revisions()
                .<Destination>map(revisions -> new FlatDestination(keys, revisions))
                .orElseGet(() -> new V2Destination(keys));
    }

    /**
     * Whether a read failed because its path does not exist. Returns false if the name contains U+FFFD, because the key
     * may exist under its original name, which is not valid UTF-8.
     */
    public static boolean isMissing(EtcdException failure) {
        return failure.is(EtcdException.Reason.NOT_FOUND) && !LostBytes.areIn(Bytes.of(failure.details()));
    }

    /** Plans a transfer within this keyspace. */
    public Plan plan(Transfer transfer) throws EtcdException, InterruptedException {
        return plan(keys, transfer, _ -> {});
    }

    /**
     * Plans a transfer from any keyspace.
     *
     * @param progress receives the number of entries read so far
     */
    public Plan plan(KeyAccess source, Transfer transfer, IntConsumer progress)
            throws EtcdException, InterruptedException {
        Instant startedAt = clock.instant();
        List<Subtree> sources = new ArrayList<>();
        int nodes = 0;
        long bytes = 0;
        for (Transfer.Route route : transfer.routes()) {
            int before = nodes;
            ReadBounds left =
                    new ReadBounds(Math.max(1, bounds.maxNodes() - nodes), Math.max(1, bounds.maxValueBytes() - bytes));
            try {
                sources.add(read(source, route.source(), left, count -> progress.accept(before + count)));
            } catch (TooLargeException tooLarge) {
                throw new TooLargeException(before + tooLarge.count());
            }
            nodes += sources.getLast().size(route.source());
            bytes += sources.getLast().valueBytes();
            bounds.check(nodes, bytes);
        }
        return plan(transfer, new WantedEntries(sources, List.of()), startedAt);
    }

    /** Plans a transfer whose sources have just been read. */
    public Plan plan(Transfer transfer, WantedEntries wanted) throws EtcdException, InterruptedException {
        return plan(transfer, wanted, clock.instant());
    }

    private Plan plan(Transfer transfer, WantedEntries wanted, Instant readAt)
            throws EtcdException, InterruptedException {
        List<Subtree> sources = wanted.sources();
        List<PlanSource> routed = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            Transfer.Route route = transfer.routes().get(i);
            routed.add(new PlanSource(sources.get(i), route.source(), route.target()));
        }
        Targets targets = V2Targets.adapt(destination(keys).read(routed), routed);
        Set<Key> written = new HashSet<>();
        List<PlanItem<KeyEntry>> puts = targets.puts().stream()
                .map(item -> {
                    if (item.place() != TargetState.BLOCKED && !written.add(item.target())) {
                        return item.blocked(Blocked.Reason.DUPLICATE);
                    }
                    return item.existing()
                                    .filter(current -> isCopied(item.source(), current, transfer.kind()))
                                    .isPresent()
                            ? new PlanItem<>(item.source(), item.target(), TargetState.SAME)
                            : item;
                })
                .toList();
        Plan.Unreadable unreadable = new Plan.Unreadable(
                sources.stream().flatMap(source -> source.unreadable().stream()).toList(),
                targets.unreadable(),
                sources.stream().anyMatch(Subtree::omitsHiddenKeys),
                wanted.skippedFiles());
        Set<Long> leases = transfer.kind() == Transfer.Kind.FROM_SNAPSHOT ? liveLeases(puts) : Set.of();
        return new Plan(
                transfer.kind(),
                routed,
                targets.with(puts),
                List.of(),
                Optional.empty(),
                OnExisting.SKIP,
                readAt,
                leases,
                unreadable);
    }

    private static boolean isCopied(KeyEntry source, KeyEntry target, Transfer.Kind kind) {
        return kind != Transfer.Kind.MOVE
                && source.value().equals(target.value())
                && ((!source.expires() && !target.expires()) || Plan.sharesLease(source, target, kind));
    }

    private Set<Long> liveLeases(List<PlanItem<KeyEntry>> puts) throws EtcdException, InterruptedException {
        Optional<Revisions> revisions = keys.revisions();
        Set<Long> live = new HashSet<>();
        for (long lease : Plan.writtenLeases(puts).distinct().toList()) {
            if (revisions.isPresent() && revisions.get().hasLease(lease)) {
                live.add(lease);
            }
        }
        return live;
    }

    /**
     * Compares a file or a folder of files with this keyspace.
     *
     * @param directory the destination, as typed. An etcdctl file has absolute keys, which are moved into the directory
     *     unless all of them are already in it
     */
    public Differences compareFile(Path file, KeyNaming naming, String directory, Scope scope)
            throws InvalidFileException, EtcdException, InterruptedException {
        Instant now = clock.instant();
        FileContents contents = KeyFiles.read(file, naming.separator());
        Bytes prefix = naming.prefix(directory);
        TreePath top = naming.top(prefix);
        KeyNaming.Wanted wanted = naming.wanted(contents, prefix, top, now);
        return compare(
                Transfer.to(Transfer.Kind.IMPORT, top, top),
                wanted.subtree(),
                wanted.mayOmit(),
                contents.losses().and(wanted.losses()),
                scope);
    }

    /** Compares a directory in the source keyspace with the target directory in this keyspace. */
    public Differences compareDirectory(KeyAccess source, Transfer.Kind kind, Transfer.Route route, Scope scope)
            throws EtcdException, InterruptedException {
        Subtree wanted = read(source, route.source(), bounds, _ -> {});
        Predicate<TreePath> mayOmit = key -> route.mayComeFrom(key, wanted.unreadable())
                || (wanted.omitsHiddenKeys() && HiddenKeys.isUnlisted(route.target(), key));
        return compare(new Transfer(kind, List.of(route)), wanted, mayOmit, Losses.NONE, scope);
    }

    /** Compares paths of a snapshot with the same paths in this keyspace. */
    public Differences compareSnapshot(KeyAccess snapshot, List<TreePath> paths)
            throws EtcdException, InterruptedException {
        return compareInPlace(snapshot, Transfer.Kind.FROM_SNAPSHOT, paths);
    }

    /** Compares paths at an earlier revision, whose TTLs are unknown, with the same paths in this keyspace. */
    public Differences compareRevision(KeyAccess past, List<TreePath> paths)
            throws EtcdException, InterruptedException {
        return compareInPlace(past, Transfer.Kind.RESTORE, paths);
    }

    private Differences compareInPlace(KeyAccess source, Transfer.Kind kind, List<TreePath> paths)
            throws EtcdException, InterruptedException {
        Transfer transfer = new Transfer(
                kind, paths.stream().map(path -> new Transfer.Route(path, path)).toList());
        return new Differences(plan(source, transfer, _ -> {}), Losses.NONE);
    }

    /**
     * Compares the wanted keys with this keyspace. {@code mayOmit} matches keys that {@code wanted} may have missed.
     */
    private Differences compare(
            Transfer transfer, Subtree wanted, Predicate<TreePath> mayOmit, Losses losses, Scope scope)
            throws EtcdException, InterruptedException {
        Plan plan = plan(transfer, new WantedEntries(List.of(wanted), List.of()));
        if (scope == Scope.SOURCE_ONLY) {
            return new Differences(plan, losses);
        }
        try {
            Subtree current = read(keys, transfer.routes().getFirst().target(), bounds, _ -> {});
            List<KeyEntry> extra = plan.unlisted(current.entries());
            Set<Key> uncertain = current.keys().stream()
                    .map(KeyRow::path)
                    .filter(mayOmit)
                    .map(TreePath::key)
                    .collect(Collectors.toSet());
            return new Differences(
                    plan.withUnreadableTargets(current.unreadable()),
                    extra.stream()
                            .filter(node -> !uncertain.contains(node.key()))
                            .toList(),
                    extra.stream()
                            .filter(node -> uncertain.contains(node.key()))
                            .toList(),
                    losses);
        } catch (EtcdException failure) {
            if (!isMissing(failure)) {
                throw failure;
            }
            return new Differences(plan, losses);
        }
    }

    private static Subtree read(KeyAccess source, TreePath top, ReadBounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        Subtree tree = source.subtree(top, bounds, progress);
        bounds.check(tree.size(top), tree.valueBytes());
        return tree;
    }
}
