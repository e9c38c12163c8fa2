package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanItemCodec;
import io.e3fx.keyspace.destination.WantedPuts;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanOrigin;
import io.e3fx.keyspace.task.ReadProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The v3 keys of a transfer at one revision, sorted on disk by their targets. Used once, by one thread. */
final class ScannedSource implements AutoCloseable {
    private final Transfer transfer;
    private final Instant readAt;
    private final Spool<PlanItem<KeyEntry>> spool = PlanItemCodec.newSpool();
    private final Set<Long> leasesWithoutTtl = new HashSet<>();
    private List<TreePath> pathsOtherThanKeys = List.of();
    private int count;

    ScannedSource(Transfer transfer, Instant readAt) {
        this.transfer = transfer;
        this.readAt = readAt;
    }

    /** Reads all keys. Fails with {@code COMPACTED} rather than mix revisions. Blocks. */
    PlanOrigin read(KeyAccess source, Walk.Mode mode, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        Plan.Kind kind = transfer.kind();
        // The other kinds reuse the leases of their sources.
        boolean wantsTtls = kind == Plan.Kind.IMPORT || kind == Plan.Kind.FROM_SNAPSHOT;
        SelectionScan scan =
                new SelectionScan(new Walk(transfer.sources(), mode, true), wantsTtls, progress, this::add);
        Scan.Coverage coverage = scan.read(source);
        pathsOtherThanKeys = scan.pathsOtherThanKeys();
        Plan.Unreadable unreadable = new Plan.Unreadable(coverage.unreadable(), List.of(), false, List.of());
        List<Write.DeletePrefix> directories = scan.directories()
                .map(path -> path.deleteAll(coverage.revision()))
                .toList();
        if (kind != Plan.Kind.MOVE) {
            return new PlanOrigin(kind, readAt, unreadable, !directories.isEmpty());
        }
        return new PlanOrigin(
                kind,
                readAt,
                unreadable,
                !directories.isEmpty(),
                directories,
                wasScanned(transfer.sources(), coverage.revision().orElseThrow()));
    }

    /** A key that still exists was part of the scan if it is selected, and was created up to the scan's revision. */
    private static Predicate<KeyEntry> wasScanned(List<TreePath> paths, long revision) {
        Set<TreePath> selected = new HashSet<>(paths);
        return key -> {
            TreePath path =
                    TreePath.of(key.key().bytes(), paths.getFirst().separator()).asOwnKey();
            return key.createRevision() <= revision && (selected.contains(path) || Transfer.isBelowAny(path, selected));
        };
    }

    private void add(int routeIndex, KeyRow row) {
        Transfer.Route route = transfer.routes().get(routeIndex);
        Key target = row.path().moved(route.source(), route.target()).key();
        spool.add(target.bytes(), count++, new PlanItem<>(row.entry(), target, TargetState.FREE));
        if (transfer.kind() == Plan.Kind.FROM_SNAPSHOT
                && row.lease() != 0
                && row.ttl().isEmpty()) {
            leasesWithoutTtl.add(row.lease());
        }
    }

    /** Returns the sources that were found to be directories, or not to exist. */
    List<TreePath> pathsOtherThanKeys() {
        return pathsOtherThanKeys;
    }

    /** Returns the keys that have been read. Blocks. */
    WantedPuts puts(TreePlanner.LeaseTimes leases) throws EtcdException, InterruptedException {
        Map<Long, LeaseTime> times = leases.read(List.copyOf(leasesWithoutTtl));
        return new WantedPuts(spool.entries().map(item -> withTtl(item, times)).iterator(), count, List.of());
    }

    private PlanItem<KeyEntry> withTtl(PlanItem<KeyEntry> item, Map<Long, LeaseTime> times) {
        KeyEntry key = item.source();
        Optional<Duration> ttl = Optional.ofNullable(times.get(key.lease())).map(LeaseTime::remaining);
        if (ttl.isEmpty()) {
            return item;
        }
        return new PlanItem<>(key.withTtl(ttl, readAt), item.target(), item.targetState());
    }

    @Override
    public void close() {
        spool.close();
    }
}
