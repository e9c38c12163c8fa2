package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.FlatDestination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItemCodec;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.destination.WantedPuts;
import io.e3fx.keyspace.destination.tree.TreeSource;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.FileContents;
import io.e3fx.keyspace.formats.FileLists;
import io.e3fx.keyspace.formats.FileTraits;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyFiles;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SourceDirectory;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanOrigin;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.keyspace.v2.DirectoryWrites;
import io.e3fx.keyspace.v2.HiddenKeys;
import io.e3fx.keyspace.v2.V2Destination;
import io.e3fx.keyspace.v2.V2Targets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Translates selections in the key tree into keys and ranges for the {@link Planner}. Never writes. All methods block.
 * They throw {@link TooLargeException} if a plan from or to v2 exceeds the limits. The caller closes what they return.
 * Immutable.
 *
 * <p>A v3 plan keeps its keys and values on disk, and about 30 bytes per key in memory. A plan from or to v2 is in
 * memory. TTLs are read only for a copy that gets new leases.
 */
public final class TreePlanner {
    /** Whether a comparison includes keys that exist only at the destination. */
    public enum Scope {
        /** Compares only the keys that exist at the source. */
        SOURCE_ONLY,
        BOTH
    }

    /** Reads the TTLs that a scan at a past revision lacks. */
    @FunctionalInterface
    public interface LeaseTimes {
        Map<Long, LeaseTime> read(List<Long> leases) throws EtcdException, InterruptedException;
    }

    /**
     * What takes a change back.
     *
     * @param writtenSince the rows whose keys have had another write
     */
    public record Reversal(Differences differences, BitSet writtenSince) {}

    /** The directory that a file is compared with, and the keys in it that the file may only have omitted. */
    private record Rest(TreePath top, Predicate<TreePath> mayOmit) {}

    /** What a walk finds besides its keys. Only v2 stores directories. */
    private record Walked(List<KeyRange> unreadable, List<Write> directoryDeletes) {}

    /** Why a key of a compacted change is not simply taken back. */
    public enum Doubt {
        WRITTEN_SINCE,
        /** The key had further writes between the snapshot and the change, or that is unknown. */
        OUTDATED_IN_SNAPSHOT,
        /** The change has overwritten the key, perhaps with a moved value that the snapshot lacks. */
        ONLY_COPY,
        OVERWRITTEN_AND_LOST,
        DELETED_AND_LOST
    }

    /**
     * What takes back a change whose history has been compacted. A key without an old value is a blocked row.
     *
     * @param doubts by row
     * @param mayHaveOnlyCopies whether a key that the change has created may be all that is left of one that it has deleted
     */
    public record PartialReversal(Differences differences, Map<Integer, Doubt> doubts, boolean mayHaveOnlyCopies) {}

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
        return DiskLists.fill(files -> plan(source, transfer, files));
    }

    /** Plans a transfer whose sources have just been read. */
    public Plan plan(Transfer transfer, WantedEntries wanted) throws EtcdException, InterruptedException {
        return DiskLists.fill(files -> plan(transfer, wanted, clock.instant(), files));
    }

    private Plan plan(KeyAccess source, Transfer transfer, DiskLists files) throws EtcdException, InterruptedException {
        Instant startedAt = clock.instant();
        if (source.revisions().isEmpty() || keys.revisions().isEmpty()) {
            List<Subtree> trees = new SubtreeReads(source, bounds, progress).read(transfer.sources());
            return plan(transfer, new WantedEntries(trees, List.of()), startedAt, files);
        }
        try (ScannedSource scanned = new ScannedSource(transfer, startedAt)) {
            PlanOrigin origin = scanned.read(source, Walk.Mode.ONE_REVISION, progress);
            return planner().plan(origin, scanned.puts(_ -> Map.of()), files);
        }
    }

    private Plan plan(Transfer transfer, WantedEntries wanted, Instant readAt, DiskLists files)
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
        boolean hasPrefixes = routed.stream().anyMatch(PlanSource::hasPrefixes);
        PlanOrigin origin = new PlanOrigin(transfer.kind(), readAt, unreadable, hasPrefixes);
        Plan plan = planner().plan(origin, WantedPuts.of(routed), files);
        return plan.with(V2Targets.adapt(plan.targets(), routed));
    }

    private Planner planner() {
        return new Planner(destination(keys), progress);
    }

    /** Compares a file with this v3 keyspace. Of the keys that the file lacks, it finds only those in the file's lists. */
    public Differences compareFile(SpooledFile file, Plan.Kind kind) throws EtcdException, InterruptedException {
        return DiskLists.fill(files -> {
            Differences found = new Differences(planImport(file, kind, files), file.losses(), file.traits());
            return withLists(found, file.lists(), List.of(), Optional.empty(), files);
        });
    }

    private Plan planImport(SpooledFile file, Plan.Kind kind, DiskLists files)
            throws EtcdException, InterruptedException {
        Instant now = clock.instant();
        return planner().plan(new PlanOrigin(kind, now), file.puts(keys.inBulk(), now), files);
    }

    /** Returns the destination that plans write to: a v3 or a v2 one, depending on the connection's API. */
    public static Destination destination(KeyAccess keys) {
        return keys.revisions().isPresent() ? new FlatDestination(keys, keys.inBulk()) : new V2Destination(keys);
    }

    /**
     * Compares a file, a folder or a text with this keyspace.
     *
     * @param directory the destination, as the user typed it
     * @param kind {@code FROM_FILE} to keep leases, or {@code FROM_FILE_WITH_TTLS}
     */
    public Differences compareFile(
            ImportSource file, ReadOptions options, KeyNaming naming, String directory, Plan.Kind kind, Scope scope)
            throws InvalidFileException, EtcdException, InterruptedException {
        Bytes prefix = naming.prefix(directory);
        TreePath top = naming.top(prefix);
        if (keys.revisions().isPresent()) {
            try (SpooledFile spooled = new SpooledFile(file, directory, naming.separator(), options)) {
                return DiskLists.fill(files -> {
                    Differences found =
                            new Differences(planImport(spooled, kind, files), spooled.losses(), spooled.traits());
                    Optional<Rest> rest = rest(scope, found, naming, directory, spooled::mayOmit);
                    return withLists(found, spooled.lists(), List.of(), rest, files);
                });
            }
        }
        FileContents contents = KeyFiles.read(file, naming.separator(), options.withDirectories());
        SourceDirectory source = SourceDirectory.of(contents, contents.entries(), prefix, naming.separator(), options);
        KeyNaming.Wanted wanted = naming.wanted(contents, source, prefix, top, clock.instant());
        WantedEntries entries = new WantedEntries(List.of(wanted.subtree()), List.of());
        boolean isRelative = directory.isBlank()
                && contents.entries().stream().noneMatch(entry -> entry.name().has(0, naming.separator()));
        return DiskLists.fill(files -> {
            Plan plan = plan(Transfer.to(kind, top, top), entries, clock.instant(), files);
            Differences found = new Differences(
                    plan,
                    contents.losses().plus(wanted.losses()),
                    new FileTraits(!contents.lists().isEmpty(), isRelative, source, wanted.unexpanded()));
            Optional<Rest> rest = rest(scope, found, naming, directory, wanted.mayOmit());
            return withLists(found, wanted.lists(), wanted.emptyDirectories(), rest, files);
        });
    }

    /** Without a destination, the export of a directory says nothing about the keys outside that directory. */
    private static Optional<Rest> rest(
            Scope scope, Differences found, KeyNaming naming, String directory, Predicate<TreePath> mayOmit) {
        if (scope == Scope.SOURCE_ONLY) {
            return Optional.empty();
        }
        if (!directory.isBlank()) {
            return Optional.of(new Rest(naming.top(naming.prefix(directory)), mayOmit));
        }
        Bytes source = found.fileTraits().source().extent();
        TreePath top = naming.top(naming.hasTextPaths() ? naming.prefix(source.text()) : source);
        return Optional.of(new Rest(top, mayOmit.or(key -> key.bytes().equals(top.bytes()))));
    }

    /** Adds the keys that the file lacks: those in its lists, which it states in full, and those of the rest. */
    private Differences withLists(
            Differences found, FileLists lists, List<Key> emptyDirectories, Optional<Rest> rest, DiskLists files)
            throws EtcdException, InterruptedException {
        BulkReads<?> bulk = keys.inBulk();
        List<Bytes> prefixes = ListCounts.withOtherKeys(bulk, lists, found.plan());
        if (prefixes.isEmpty() && rest.isEmpty()) {
            return found;
        }
        Predicate<KeyRow> isInList = row -> lists.prefixOf(row.path().key()).isPresent();
        try (Spool<PlanItem<KeyEntry>> current = PlanItemCodec.newSpool()) {
            List<KeyRange> unreadable = new ArrayList<>();
            TreePlanner silent = withProgress(_ -> {});
            List<Walked> walks = bulk.map(
                    prefixes,
                    prefix -> silent.readIfPresent(Walk.below(TreePath.ofPrefix(prefix), true), row -> {
                        if (isInList.test(row)) {
                            add(row, _ -> false, current);
                        }
                    }));
            walks.forEach(walked -> unreadable.addAll(walked.unreadable()));
            if (rest.isPresent()) {
                unreadable.addAll(readIfPresent(Walk.subtree(rest.get().top()), row -> {
                            if (!isInList.test(row)) {
                                add(row, rest.get().mayOmit(), current);
                            }
                        })
                        .unreadable());
            }
            return found.withDestination(
                            current.entries().iterator(),
                            unreadable.stream().distinct().toList(),
                            files)
                    .withLists(lists, deletesOfExtraDirectories(walks, lists, found.plan(), emptyDirectories));
        }
    }

    /** A program that lists a v2 directory would count an empty directory as an item. */
    private static List<Write> deletesOfExtraDirectories(
            List<Walked> walks, FileLists lists, Plan plan, List<Key> emptyDirectories) {
        Set<Key> inFile = new HashSet<>(emptyDirectories);
        emptyDirectories.stream().flatMap(DirectoryWrites::ancestors).forEach(inFile::add);
        plan.targets().directories().forEach(directory -> inFile.add(directory.target()));
        return walks.stream()
                .flatMap(walked -> walked.directoryDeletes().stream())
                .filter(delete -> lists.prefixOf(delete.key()).isPresent() && !inFile.contains(delete.key()))
                .toList();
    }

    /** Compares a directory in the source keyspace with the target directory in this keyspace. */
    public Differences compareDirectory(KeyAccess source, Plan.Kind kind, Transfer.Route route, Scope scope)
            throws EtcdException, InterruptedException {
        return DiskLists.fill(files -> {
            Plan plan = plan(source, new Transfer(kind, List.of(route)), files);
            boolean omitsOwnKey = isOwnKeyUnreadable(source, route.source());
            Predicate<TreePath> mayOmit =
                    key -> route.mayComeFrom(key, plan.unreadable().source())
                            || (omitsOwnKey && key.bytes().equals(route.target().bytes()))
                            || (plan.unreadable().hasHiddenKeys() && HiddenKeys.isUnlisted(route.target(), key));
            Differences found = new Differences(plan, Losses.NONE);
            return scope == Scope.BOTH ? withDestination(found, Walk.subtree(route.target()), mayOmit, files) : found;
        });
    }

    /** Whether the user may not read the key with the directory's name, which a walk does not report. */
    private static boolean isOwnKeyUnreadable(KeyAccess source, TreePath directory)
            throws EtcdException, InterruptedException {
        if (directory.isRoot() || source.revisions().isEmpty()) {
            return false;
        }
        return source.revisions().orElseThrow().unreadable().stream()
                .anyMatch(range -> range.contains(directory.key()));
    }

    /**
     * Compares paths of a snapshot with the same paths in this v3 keyspace.
     *
     * @param leases reads the TTLs that a past revision of the snapshot lacks, to replace leases that no longer exist
     */
    public Differences compareSnapshot(KeyAccess snapshot, List<TreePath> paths, LeaseTimes leases, Scope scope)
            throws EtcdException, InterruptedException {
        return DiskLists.fill(
                files -> compareInPlace(snapshot, inPlace(Plan.Kind.FROM_SNAPSHOT, paths), leases, scope, files));
    }

    /** Compares paths at an earlier revision with their current state. Past TTLs are unknown. */
    public Differences compareRevision(KeyAccess past, List<TreePath> paths, Scope scope)
            throws EtcdException, InterruptedException {
        return DiskLists.fill(
                files -> compareInPlace(past, inPlace(Plan.Kind.RESTORE, paths), _ -> Map.of(), scope, files));
    }

    /**
     * Compares only the keys of a change, as they were before it, with their current state. Fails with
     * {@code NOT_FOUND} if the history does not show which keys those are.
     */
    public Reversal compareBefore(WrittenKeys written) throws EtcdException, InterruptedException {
        BulkReads<?> bulk = keys.inBulk();
        try (Spool<PlanItem<KeyEntry>> old = PlanItemCodec.newSpool();
                Spool<PlanItem<KeyEntry>> created = PlanItemCodec.newSpool()) {
            ChangedKeys changed =
                    ChangedKeys.find(bulk, written, found -> old.add(found.key().bytes(), 0, PlanItem.inPlace(found)));
            Revisions history = bulk.keys().revisions().orElseThrow();
            history.readEach(
                    changed.created(),
                    (key, entry) -> entry.ifPresent(found -> created.add(key.bytes(), 0, PlanItem.inPlace(found))));
            var puts = new WantedPuts(old.entries().iterator(), changed.oldCount(), List.of());
            return DiskLists.fill(files -> {
                Plan plan = planner().plan(new PlanOrigin(Plan.Kind.RESTORE, clock.instant()), puts, files);
                return changed.mark(new Differences(plan, Losses.NONE)
                        .withDestination(created.entries().iterator(), List.of(), files));
            });
        }
    }

    /**
     * Like {@link #compareBefore}, without the history. The change must list its writes.
     *
     * @param snapshot has the old values; must be older than the change
     */
    public PartialReversal compareCompacted(WrittenKeys written, Optional<KeyAccess> snapshot)
            throws EtcdException, InterruptedException {
        CompactedChange change = new CompactedChange(written.writes());
        try (Spool<PlanItem<KeyEntry>> old = PlanItemCodec.newSpool();
                Spool<PlanItem<KeyEntry>> others = PlanItemCodec.newSpool()) {
            change.readCreated(
                    keys.inBulk().keys().revisions().orElseThrow(),
                    created -> others.add(created.key().bytes(), 0, PlanItem.inPlace(created)));
            change.readOld(
                    snapshot.flatMap(KeyAccess::revisions),
                    found -> old.add(found.key().bytes(), 0, PlanItem.inPlace(found)),
                    lost -> others.add(
                            lost.key().bytes(), 0, PlanItem.inPlace(lost).blocked(Blocked.Reason.UNKNOWN_AT_SOURCE)));
            var puts = new WantedPuts(old.entries().iterator(), change.restoredCount(), List.of());
            return DiskLists.fill(files -> {
                Plan plan = planner().plan(new PlanOrigin(Plan.Kind.FROM_SNAPSHOT, clock.instant()), puts, files);
                Differences found = new Differences(plan, Losses.NONE)
                        .withDestination(others.entries().iterator(), List.of(), files);
                Map<Integer, Doubt> doubts = new HashMap<>();
                found.rowsByKind()
                        .forEach(row -> change.doubt(found.get(row).key()).ifPresent(doubt -> doubts.put(row, doubt)));
                return new PartialReversal(found, doubts, change.mayHaveOnlyCopies());
            });
        }
    }

    private static Transfer inPlace(Plan.Kind kind, List<TreePath> paths) {
        return new Transfer(
                kind, paths.stream().map(path -> new Transfer.Route(path, path)).toList());
    }

    /** A path that is a single key at the source says nothing about the keys that are now below it. */
    private Differences compareInPlace(
            KeyAccess source, Transfer transfer, LeaseTimes leases, Scope scope, DiskLists files)
            throws EtcdException, InterruptedException {
        try (ScannedSource scanned = new ScannedSource(transfer, clock.instant())) {
            PlanOrigin origin = scanned.read(source, Walk.Mode.IF_PRESENT, progress);
            Differences found = new Differences(planner().plan(origin, scanned.puts(leases), files), Losses.NONE);
            if (scope == Scope.SOURCE_ONLY || scanned.pathsOtherThanKeys().isEmpty()) {
                return found;
            }
            // The scan does not report a directory's own key as unreadable.
            List<KeyRange> unread =
                    new ArrayList<>(source.revisions().orElseThrow().unreadable());
            unread.addAll(origin.unreadable().source());
            Walk current = new Walk(scanned.pathsOtherThanKeys(), Walk.Mode.IF_PRESENT, true);
            return withDestination(
                    found, current, key -> unread.stream().anyMatch(range -> range.contains(key.key())), files);
        }
    }

    /**
     * Adds the keys that exist only in this keyspace.
     *
     * @param mayOmit matches the keys that reading the source may have missed, such as hidden or unreadable keys; their
     *     absence from the source proves nothing
     */
    private Differences withDestination(Differences found, Walk walk, Predicate<TreePath> mayOmit, DiskLists files)
            throws EtcdException, InterruptedException {
        try (Spool<PlanItem<KeyEntry>> current = PlanItemCodec.newSpool()) {
            List<KeyRange> unreadable =
                    readDestination(walk, row -> add(row, mayOmit, current)).unreadable();
            return found.withDestination(current.entries().iterator(), unreadable, files);
        } catch (EtcdException failure) {
            if (!Planner.isMissing(failure)) {
                throw failure;
            }
            return found;
        }
    }

    private static void add(KeyRow row, Predicate<TreePath> mayOmit, Spool<PlanItem<KeyEntry>> current) {
        PlanItem<KeyEntry> key = PlanItem.inPlace(row.entry());
        current.add(
                row.path().bytes(), 0, mayOmit.test(row.path()) ? key.blocked(Blocked.Reason.UNKNOWN_AT_SOURCE) : key);
    }

    private Walked readIfPresent(Walk walk, Consumer<KeyRow> sink) throws EtcdException, InterruptedException {
        try {
            return readDestination(walk, sink);
        } catch (EtcdException failure) {
            if (!Planner.isMissing(failure)) {
                throw failure;
            }
            return new Walked(List.of(), List.of());
        }
    }

    /** Streams the keys of a walk, which in v2 has one path. */
    private Walked readDestination(Walk walk, Consumer<KeyRow> sink) throws EtcdException, InterruptedException {
        if (keys.revisions().isPresent()) {
            List<KeyRange> unreadable = new SelectionScan(walk, false, progress, (_, row) -> sink.accept(row))
                    .read(keys)
                    .unreadable();
            return new Walked(unreadable, List.of());
        }
        Subtree tree =
                new SubtreeReads(keys, bounds, progress).read(walk.paths()).getFirst();
        tree.keys().forEach(sink);
        return new Walked(tree.unreadable(), DirectoryWrites.deletesIn(tree));
    }
}
