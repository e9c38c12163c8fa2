package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.BulkReads;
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
import io.e3fx.keyspace.formats.LeftoverItems;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.v2.HiddenKeys;
import io.e3fx.keyspace.v2.V2Destination;
import io.e3fx.keyspace.v2.V2Targets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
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
    private final Consumer<ReadProgress> progress;

    public TreePlanner(KeyAccess keys, OperationLimits limits, InstantSource clock) {
        this(keys, limits.readBounds(), clock, _ -> {});
    }

    private TreePlanner(KeyAccess keys, ReadBounds bounds, InstantSource clock, Consumer<ReadProgress> progress) {
        this.keys = keys;
        this.bounds = bounds;
        this.clock = clock;
        this.progress = progress;
    }

    /** Returns a planner that reports the progress of its reads, on any thread. */
    public TreePlanner withProgress(Consumer<ReadProgress> listener) {
        return new TreePlanner(keys, bounds, clock, listener);
    }

    /** Plans a transfer within this keyspace. */
    public Plan plan(Transfer transfer) throws EtcdException, InterruptedException {
        return plan(keys, transfer);
    }

    /** Plans a transfer from any keyspace. */
    public Plan plan(KeyAccess source, Transfer transfer) throws EtcdException, InterruptedException {
        Instant startedAt = clock.instant();
        List<Subtree> sources = read(
                source, transfer.routes().stream().map(Transfer.Route::source).toList(), storesTtls(transfer.kind()));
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
        Plan plan = new Planner(destination(keys), progress).plan(transfer.kind(), routed, unreadable, readAt);
        return plan.with(V2Targets.adapt(plan.targets(), routed));
    }

    /** Returns the destination that plans write to: a v3 or a v2 one, depending on the connection's API. */
    public static Destination destination(KeyAccess keys) {
        return keys.revisions().isPresent() ? new FlatDestination(keys, keys.inBulk()) : new V2Destination(keys);
    }

    /** Compares a file or a folder of files with this keyspace. The items of a list become keys. */
    public Differences compareFile(Path file, KeyNaming naming, String directory, Plan.Kind kind, Scope scope)
            throws InvalidFileException, EtcdException, InterruptedException {
        return compareFile(KeyFiles.read(file, naming.separator()), naming, directory, kind, scope);
    }

    /**
     * Compares the contents of a file or a folder of files with this keyspace.
     *
     * @param directory the destination, as the user typed it
     * @param kind {@code FROM_FILE} to keep leases, or {@code IMPORT} to give every key the TTL in the file
     */
    public Differences compareFile(
            FileContents contents, KeyNaming naming, String directory, Plan.Kind kind, Scope scope)
            throws InvalidFileException, EtcdException, InterruptedException {
        Instant now = clock.instant();
        Bytes prefix = naming.prefix(directory);
        TreePath top = naming.top(prefix);
        KeyNaming.Wanted wanted = naming.wanted(contents, prefix, top, now);
        Losses leftovers = naming.hasTextPaths()
                ? Losses.NONE
                : LeftoverItems.find(keys.inBulk(), wanted.listEnds(), naming.separator());
        return compare(
                Transfer.to(kind, top, top),
                wanted.subtree(),
                wanted.mayOmit(),
                contents.losses().plus(wanted.losses()).plus(leftovers),
                scope);
    }

    /** Compares a directory in the source keyspace with the target directory in this keyspace. */
    public Differences compareDirectory(KeyAccess source, Plan.Kind kind, Transfer.Route route, Scope scope)
            throws EtcdException, InterruptedException {
        Subtree wanted = read(source, List.of(route.source()), storesTtls(kind)).getFirst();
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
        return new Differences(plan(source, transfer), Losses.NONE);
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
            Subtree current = read(keys, List.of(transfer.routes().getFirst().target()), false)
                    .getFirst();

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

    /** Whether copies may get new leases with the TTLs of their sources. The other kinds reuse the sources' leases. */
    private static boolean storesTtls(Plan.Kind kind) {
        return kind == Plan.Kind.IMPORT || kind == Plan.Kind.FROM_SNAPSHOT;
    }

    private List<Subtree> read(KeyAccess source, List<TreePath> paths, boolean wantsTtls)
            throws EtcdException, InterruptedException {
        BulkReads<KeyAccess> bulk = source.inBulk();
        SubtreeReads reads = new SubtreeReads(
                bulk.keys(),
                paths.size(),
                bounds,
                wantsTtls ? SubtreeReads.Detail.TTLS : SubtreeReads.Detail.VALUES,
                progress);
        return bulk.map(paths, path -> reads.read(path, SubtreeReads.UNBOUNDED));
    }
}
