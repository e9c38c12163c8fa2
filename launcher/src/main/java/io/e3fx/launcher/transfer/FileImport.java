package io.e3fx.launcher.transfer;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.TreePlanner;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Imports a file into a v3 cluster. Blocks; used by one thread at a time.
 *
 * <p>{@link #apply} overwrites only values that {@link #preview} has shown, because it runs the same plan.
 */
public final class FileImport implements AutoCloseable {
    private final SpooledFile file;
    private final Plan.Kind kind;
    private final KeyAccess keys;
    private final BooleanSupplier isCancelled;

    /** A fixed clock, so that each key gets its full TTL from the file, however long the import takes. */
    private final InstantSource clock = InstantSource.fixed(Instant.EPOCH);

    private Optional<DatabaseGauge> gauge;
    private LongConsumer progress = _ -> {};
    private Optional<Differences> compared = Optional.empty();
    private boolean replacesLists;

    /**
     * Prepares the import.
     *
     * @param kind {@code FROM_FILE} to keep leases, or {@code FROM_FILE_WITH_TTLS}
     */
    public FileImport(SpooledFile file, Plan.Kind kind, V3Client client, BooleanSupplier isCancelled)
            throws EtcdException, InterruptedException {
        this.file = file;
        this.kind = kind;
        this.isCancelled = isCancelled;
        // Fail at once if the cluster is unavailable. Later requests are retried for a minute.
        var _ = client.confirm();
        keys = client.keys().withRetries(isCancelled);
        gauge = Optional.of(new DatabaseGauge(client, DatabaseGauge.MetricsSource.NONE));
    }

    /** Replaces the default gauge, which reads no metrics. Without a gauge, the import does not stop near the quota. */
    public void setGauge(Optional<DatabaseGauge> other) {
        gauge = other;
    }

    /** Lets the import delete the keys that a list has only in the cluster. Otherwise such a key rejects the file. */
    public void setReplacesLists(boolean replaces) {
        replacesLists = replaces;
    }

    /** Sets the listener that receives how many of the file's keys have been checked or applied. */
    public void onProgress(LongConsumer listener) {
        progress = listener;
    }

    /** Plans the import without writing. */
    public void preview(Consumer<Plan> check) throws EtcdException, InterruptedException {
        check.accept(plan());
    }

    /** Returns the keys that the file's lists have only in the cluster. Reading an element blocks. */
    public List<Key> leftoverKeys() throws EtcdException, InterruptedException {
        Differences differences = differences();
        return LazyList.of(
                differences.leftoverRows().stream(), row -> differences.get(row).key());
    }

    /** Rejects a file that would mix the items of a list, and a dump without values that would empty a key. */
    public void requireSafe() throws EtcdException, InterruptedException, InvalidFileException {
        Differences differences = differences();
        List<KeyDifference> leftovers = LazyList.of(differences.leftoverRows().stream(), differences::get);
        if (!leftovers.isEmpty() && !replacesLists) {
            String names = leftovers.stream()
                    .limit(Losses.MAX_NAMES)
                    .map(FileImport::name)
                    .collect(Collectors.joining(", ", "", leftovers.size() > Losses.MAX_NAMES ? ", \u2026" : ""));
            throw new InvalidFileException(InvalidFileException.Fault.LEFTOVER_KEYS, leftovers.size(), names);
        }
        BitSet rows = Differences.blankedRows(plan(), file.losses());
        if (!rows.isEmpty()) {
            throw new InvalidFileException(
                    InvalidFileException.Fault.BLANKS_VALUES,
                    rows.cardinality(),
                    plan().puts().get(rows.nextSetBit(0)).target().bytes());
        }
    }

    private static String name(KeyDifference leftover) {
        boolean isLeased = leftover.current().filter(KeyEntry::expires).isPresent();
        return leftover.key().bytes() + (isLeased ? " (has a lease)" : "");
    }

    private Plan plan() throws EtcdException, InterruptedException {
        return differences().planOfAll();
    }

    private Differences differences() throws EtcdException, InterruptedException {
        if (compared.isEmpty()) {
            compared = Optional.of(new TreePlanner(keys, OperationLimits.defaults(), clock)
                    .withProgress(read -> progress.accept(read.doneCount()))
                    .compareFile(file, kind));
        }
        return compared.orElseThrow();
    }

    /**
     * Writes the keys. A conflict does not stop the import.
     *
     * @param applied receives the effects
     * @return whether every planned key was written
     */
    public boolean apply(Consumer<KeyTally> applied, Consumer<TaskFailure> failed)
            throws EtcdException, InterruptedException, InvalidFileException {
        requireSafe();
        TaskReport report = run(plan());
        applied.accept(report.applied());
        report.failures().forEach(failed);
        return report.isAllDone();
    }

    private TaskReport run(Plan plan) {
        long unchangedCount = plan.count(PlanItem.TargetState.SAME);
        progress.accept(0);
        return new PlanRun(TreePlanner.destination(keys), plan, OperationLimits.defaults(), clock)
                .run(new Job.Monitor() {
                    @Override
                    public boolean isCancelled() {
                        return isCancelled.getAsBoolean();
                    }

                    @Override
                    public void progress(int writtenCount, int totalCount) {
                        progress.accept(unchangedCount + writtenCount);
                    }

                    @Override
                    public Optional<QuotaGuard> newQuotaGuard() {
                        return gauge.map(DatabaseGauge::newGuard);
                    }
                });
    }

    @Override
    public void close() {
        compared.ifPresent(Differences::close);
    }
}
