package io.e3fx.launcher.transfer;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.FlatDestination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Imports a file into a v3 cluster, with one plan per batch. Blocks; confined to one thread.
 *
 * <p>{@link #apply} overwrites only values that {@link #preview} has shown. To ensure this, it skips any key that
 * another client has written since this object was created.
 */
public final class FileImport {

    private final SpooledFile file;
    private final Plan.Kind kind;
    private final Destination destination;
    private final BooleanSupplier isCancelled;
    private final long revision;

    /** A fixed clock, so that each key gets its full TTL from the file, however long the import takes. */
    private final InstantSource clock = InstantSource.fixed(Instant.EPOCH);

    private LongConsumer progress = _ -> {};

    /** The number of keys in the plans that the current pass has finished. */
    private long doneCount;

    /**
     * Prepares the import.
     *
     * @param kind {@code FROM_FILE} to keep leases, or {@code IMPORT} to give every key the TTL in the file
     */
    public FileImport(SpooledFile file, Plan.Kind kind, V3Client client, BooleanSupplier isCancelled)
            throws EtcdException, InterruptedException {
        this.file = file;
        this.kind = kind;
        this.isCancelled = isCancelled;
        revision = client.confirm().etcdIndex().orElse(0);
        KeyAccess keys = client.keys().withRetries(isCancelled);
        destination = new FlatDestination(keys, keys.inBulk());
    }

    /** Sets the listener that receives how many of the file's keys the current pass has checked or applied. */
    public void onProgress(LongConsumer listener) {
        progress = listener;
    }

    /** Plans all batches without writing. */
    public void preview(Consumer<Plan> planned) throws EtcdException, InterruptedException {
        var _ = eachPlan(read -> progress.accept(doneCount + read.doneCount()), plan -> {
            planned.accept(plan);
            return true;
        });
    }

    /**
     * Writes the keys. A conflict does not stop the import; any other failure stops it after the current batch.
     *
     * @param applied receives the effects of each batch
     * @return whether every key now has its value from the file
     */
    public boolean apply(Consumer<KeyTally> applied, Consumer<TaskFailure> failed)
            throws EtcdException, InterruptedException {
        AtomicBoolean hasConflicts = new AtomicBoolean();
        boolean isFinished = eachPlan(_ -> {}, plan -> {
            List<TaskFailure> failures = new ArrayList<>();
            Set<Key> writable = new HashSet<>();
            for (PlanItem<KeyEntry> item : plan.puts()) {
                item.blocker().ifPresent(failures::add);
                if (item.targetState() == PlanItem.TargetState.TAKEN
                        && item.existing()
                                .filter(key -> key.modRevision() > revision)
                                .isPresent()) {
                    failures.add(new TaskFailure.Exists(item.target()));
                } else {
                    writable.add(item.target());
                }
            }
            TaskReport report = run(plan.only(writable, List.of()));
            applied.accept(report.applied());
            failures.addAll(report.failures());
            failures.forEach(failed);
            hasConflicts.compareAndSet(false, !failures.isEmpty());
            return report.end() == TaskReport.End.COMPLETE && failures.stream().allMatch(FileImport::isConflict);
        });
        return isFinished && !hasConflicts.get();
    }

    /** Plans the batches in turn. Stops, and returns false, as soon as {@code handle} returns false. */
    private boolean eachPlan(Consumer<ReadProgress> reading, Predicate<Plan> handle)
            throws EtcdException, InterruptedException {
        doneCount = 0;
        progress.accept(0);
        Planner planner = new Planner(destination, reading);
        for (List<KeyEntry> batch : file.batches(clock.instant())) {
            if (!plan(planner, batch, handle)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isConflict(TaskFailure failure) {
        return failure instanceof TaskFailure.Exists || failure.isConflict();
    }

    /** Plans a batch, in parts if the values that it replaces are too large for one plan. */
    private boolean plan(Planner planner, List<KeyEntry> batch, Predicate<Plan> handle)
            throws EtcdException, InterruptedException {
        Plan plan;
        try {
            plan = planner.plan(kind, List.of(new PlanSource.Flat(batch)), Plan.Unreadable.NONE, clock.instant());
        } catch (TooLargeException tooLarge) {
            int half = batch.size() / 2;
            if (half == 0) {
                throw tooLarge;
            }
            return plan(planner, batch.subList(0, half), handle)
                    && plan(planner, batch.subList(half, batch.size()), handle);
        }
        if (!handle.test(plan.with(OnExisting.OVERWRITE))) {
            return false;
        }
        doneCount += batch.size();
        progress.accept(doneCount);
        return true;
    }

    private TaskReport run(Plan plan) {
        return new PlanRun(destination, plan, OperationLimits.defaults(), clock).run(new Job.Monitor() {
            @Override
            public boolean isCancelled() {
                return isCancelled.getAsBoolean();
            }

            @Override
            public void progress(int writtenCount, int totalCount) {
                progress.accept(doneCount + writtenCount);
            }
        });
    }
}
