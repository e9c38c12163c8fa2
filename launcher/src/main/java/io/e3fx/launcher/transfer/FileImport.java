package io.e3fx.launcher.transfer;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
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
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Imports a file into a v3 cluster, with one plan per batch. Blocks; confined to one thread.
 *
 * <p>{@link #apply} overwrites only values that {@link #preview} has shown. To ensure this, it skips any key that
 * another client has written since this object was created.
 */
public final class FileImport {

    private final SpooledFile file;
    private final Destination destination;
    private final BooleanSupplier isCancelled;
    private final long revision;

    /** A fixed clock, so that each key gets its full TTL from the file, however long the import takes. */
    private final InstantSource clock = InstantSource.fixed(Instant.EPOCH);

    public FileImport(SpooledFile file, V3Client client, BooleanSupplier isCancelled)
            throws EtcdException, InterruptedException {
        this.file = file;
        this.isCancelled = isCancelled;
        revision = client.confirm().etcdIndex().orElse(0);
        KeyValues keys = client.keys().withRetries(isCancelled);
        destination = new FlatDestination(keys, keys.revisions().orElseThrow());
    }

    /** Plans all batches without writing. */
    public void preview(Consumer<Plan> planned) throws EtcdException, InterruptedException {
        for (List<KeyEntry> batch : file.batches(clock.instant())) {
            planned.accept(plan(batch));
        }
    }

    /**
     * Writes the keys. A conflict does not stop the import; any other failure stops it after the current batch.
     *
     * @param applied receives the effects of each batch
     * @return whether every key now has its value from the file
     */
    public boolean apply(Consumer<KeyTally> applied, Consumer<TaskFailure> failed)
            throws EtcdException, InterruptedException {
        boolean isComplete = true;
        for (List<KeyEntry> batch : file.batches(clock.instant())) {
            Plan plan = plan(batch);
            List<TaskFailure> failures = new ArrayList<>();
            Set<Key> writable = new HashSet<>();
            for (PlanItem<KeyEntry> item : plan.puts()) {
                item.blocker().ifPresent(failures::add);
                if (item.existing().filter(key -> key.modRevision() > revision).isPresent()) {
                    failures.add(new TaskFailure.Exists(item.target()));
                } else {
                    writable.add(item.target());
                }
            }
            TaskReport report = run(plan.only(writable, List.of()));
            applied.accept(report.applied());
            failures.addAll(report.failures());
            failures.forEach(failed);
            if (report.end() != TaskReport.End.COMPLETE || !failures.stream().allMatch(FileImport::isConflict)) {
                return false;
            }
            isComplete &= failures.isEmpty();
        }
        return isComplete;
    }

    private static boolean isConflict(TaskFailure failure) {
        return failure instanceof TaskFailure.Exists || failure.isConflict();
    }

    private Plan plan(List<KeyEntry> batch) throws EtcdException, InterruptedException {
        return new Planner(destination)
                .plan(Plan.Kind.IMPORT, List.of(new PlanSource.Flat(batch)), Plan.Unreadable.NONE, clock.instant())
                .with(OnExisting.OVERWRITE);
    }

    private TaskReport run(Plan plan) {
        return new PlanRun(destination, plan, OperationLimits.defaults(), clock).run(new Job.Monitor() {
            @Override
            public boolean isCancelled() {
                return isCancelled.getAsBoolean();
            }

            @Override
            public void progress(int doneCount, int totalCount) {}
        });
    }
}
