package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.FlatDestination;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.destination.tree.TreeSource;
import io.e3fx.keyspace.formats.FileContents;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyFiles;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.v2.HiddenKeys;
import io.e3fx.keyspace.v2.V2Destination;
import io.e3fx.keyspace.v2.V2Targets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Translates selections in the key tree into keys and ranges for the {@link Planner}. Never writes. All methods block,
 * and throw {@link TooLargeException} if the keys exceed the limits. Immutable.
 */
public final class TreePlanner {
    /** Whether a comparison includes keys that exist only at the destination. */
    public enum Scope {
        /** Compares only the keys that exist at the source. */
        SOURCE_ONLY,
        BOTH
    }

    private final KeyAccess keys;
    private final ReadBounds bounds;
    private final InstantSource clock;

    public TreePlanner(KeyAccess keys, OperationLimits limits, InstantSource clock) {
        this.keys = keys;
        this.bounds = limits.readBounds();
        this.clock = clock;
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
            routed.add(new TreeSource(sources.get(i), route.source(), route.target()));
        }
        Plan.Unreadable unreadable = new Plan.Unreadable(
                sources.stream().flatMap(source -> source.unreadable().stream()).toList(),
                List.of(),
                sources.stream().anyMatch(Subtree::omitsHiddenKeys),
                wanted.skippedFiles());
        Plan plan = new Planner(destination(keys)).plan(transfer.kind(), routed, unreadable, readAt);
        return plan.with(V2Targets.adapt(plan.targets(), routed));
    }

    /** Returns the destination that plans write to: a v3 or a v2 one, depending on the connection's API. */
    public static Destination destination(KeyAccess keys) {
        return keys.revisions()
                .<Destination>map(revisions -> new FlatDestination(keys, revisions))
                .orElseGet(() -> new V2Destination(keys));
    }

    /**
     * Compares a file or a folder of files with this keyspace.
     *
     * @param directory the destination, as the user typed it. A file of etcdctl output has absolute keys; the directory
     *     is prepended to them, unless all of them are already inside it.
     */
    public Differences compareFile(Path file, KeyNaming naming, String directory, Scope scope)
            throws InvalidFileException, EtcdException, InterruptedException {
        Instant now = clock.instant();
        FileContents contents = KeyFiles.read(file, naming.separator());
        Bytes prefix = naming.prefix(directory);
        TreePath top = naming.top(prefix);
        KeyNaming.Wanted wanted = naming.wanted(contents, prefix, top, now);
        return compare(
                Transfer.to(Plan.Kind.IMPORT, top, top),
                wanted.subtree(),
                wanted.mayOmit(),
                contents.losses().plus(wanted.losses()),
                scope);
    }

    /** Compares a directory in the source keyspace with the target directory in this keyspace. */
    public Differences compareDirectory(KeyAccess source, Plan.Kind kind, Transfer.Route route, Scope scope)
            throws EtcdException, InterruptedException {
        Subtree wanted = read(source, route.source(), bounds, _ -> {});
        Predicate<TreePath> mayOmit = key -> route.mayComeFrom(key, wanted.unreadable())
                || (wanted.omitsHiddenKeys() && HiddenKeys.isUnlisted(route.target(), key));
        return compare(new Transfer(kind, List.of(route)), wanted, mayOmit, Losses.NONE, scope);
    }

    /** Compares paths of a snapshot with the same paths in this keyspace. */
    public Differences compareSnapshot(KeyAccess snapshot, List<TreePath> paths)
            throws EtcdException, InterruptedException {
        return compareInPlace(snapshot, Plan.Kind.FROM_SNAPSHOT, paths);
    }

    /** Compares paths at an earlier revision with their current state. Past TTLs are unknown. */
    public Differences compareRevision(KeyAccess past, List<TreePath> paths)
            throws EtcdException, InterruptedException {
        return compareInPlace(past, Plan.Kind.RESTORE, paths);
    }

    private Differences compareInPlace(KeyAccess source, Plan.Kind kind, List<TreePath> paths)
            throws EtcdException, InterruptedException {
        Transfer transfer = new Transfer(
                kind, paths.stream().map(path -> new Transfer.Route(path, path)).toList());
        return new Differences(plan(source, transfer, _ -> {}), Losses.NONE);
    }

    /**
     * Compares the wanted keys with this keyspace.
     *
     * @param mayOmit matches the keys that reading the source may have missed, such as hidden or unreadable keys; their
     *     absence from {@code wanted} proves nothing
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

            Set<Key> uncertain = current.keys().stream()
                    .map(KeyRow::path)
                    .filter(mayOmit)
                    .map(TreePath::key)
                    .collect(Collectors.toSet());
            return Differences.of(plan, current.entries(), current.unreadable(), uncertain, losses);
        } catch (EtcdException failure) {
            if (!Planner.isMissing(failure)) {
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
