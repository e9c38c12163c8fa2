package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Group;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.run.LoggedRun;
import io.e3fx.keyspace.run.Step;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * Applies the puts of a plan and then its deletes. Each key gets one group of writes: a put of the target and, for a
 * move, a delete of the source. Each write succeeds only if its key has not changed since the plan read it.
 */
public record PlanRun(Destination destination, Plan plan, OperationLimits limits, InstantSource clock) implements Job {

    @Override
    public TaskReport run(Monitor monitor) {

        MutationTask task = new MutationTask(destination.keys(), monitor, limits.requestsInFlight());

        if (!areListsUnchanged(task)) {
            return task.report();
        }
        for (PlanItem<KeyEntry> item : plan.leftPuts()) {
            task.skip(
                    isMove()
                            ? new TaskFailure.NotSelected(item.source().key())
                            : new TaskFailure.Exists(item.target()));
        }
        if (plan.kind() == Plan.Kind.REPLACE && task.hasTransactions() && !plan.needsSeveralTransactions()) {
            putAllOrNone(task);
            return task.report();
        }
        if (task.hasTransactions()) {
            LoggedRun.run(destination.keys(), destination.bulk(), task, run -> log(run, task));
            return task.report();
        }
        if (plan.hasTargets()) {
            putWithoutTransactions(task);
        }
        if (task.report().end() == TaskReport.End.COMPLETE) {
            deleteWithoutTransactions(task);
        }
        return task.report();
    }

    /** The guard of a write protects only its own key, so the other writes of its list would still be applied. */
    private boolean areListsUnchanged(MutationTask task) {
        List<Optional<TaskFailure>> failures;
        try {
            failures = destination.bulk().map(plan.replacedLists(), list -> check(list, task));
        } catch (InterruptedException _) {
            task.interrupted();
            return false;
        }
        if (failures.isEmpty() || !task.shouldStop()) {
            return true;
        }
        failures.stream().flatMap(Optional::stream).findFirst().ifPresent(failure -> task.fail(failure, 0));
        // A cancelled task without a step would count as complete.
        task.expect(task.monitor().isCancelled() ? 1 : 0);
        return false;
    }

    /** Stops the task if the list has changed or cannot be read, and returns the reason. */
    private Optional<TaskFailure> check(ReplacedList list, MutationTask task) throws InterruptedException {
        if (task.shouldStop()) {
            return Optional.empty();
        }
        Optional<TaskFailure> failure;
        try {
            failure = list.findChange(destination, task).map(TaskFailure.ListChanged::new);
        } catch (CancellationException _) {
            return Optional.empty();
        } catch (EtcdException e) {
            failure = Optional.of(TaskFailure.rejected(new Key(list.prefix()), e));
        }
        failure.ifPresent(_ -> task.stop());
        return failure;
    }

    private void log(LoggedRun run, MutationTask task) throws EtcdException, InterruptedException {
        Instant now = clock.instant();

        for (PlanItem<KeyEntry> item : plan.putsInWriteOrder()) {
            if (item.targetState() != TargetState.SAME && !skips(item, now, task)) {
                run.add(new Step(item.source().key(), edits(item, now)));
            }
        }
        // This only reports the TTLs of v2 directories, which v3 cannot store.
        var _ = plan.targets()
                .otherSteps(
                        new Destination.Puts(List.of(), List.of(), isMove(), source -> ttl(source, now)), task::skip);
        plan.emptiedDirectories().forEach(run::addEmptied);
        run.addDeletes(plan.deletes(), plan.forcesOneTransaction());
    }

    private void putAllOrNone(MutationTask task) {
        Instant now = clock.instant();
        List<Write> puts = plan.puts().stream()
                .map(item -> edits(item, now).getFirst().write())
                .toList();
        // A conflict is reported for each of its keys, and any other outcome once for the whole group.
        task.apply(
                List.of(new Group(puts)),
                failed -> task.fail(
                        MutationTask.failure(failed, Optional.empty()),
                        failed.outcome() instanceof WriteOutcome.Conflict ? 1 : puts.size()));
    }

    private void putWithoutTransactions(MutationTask task) {
        Instant now = clock.instant();
        List<PlanItem<KeyEntry>> sent = new ArrayList<>();
        List<PlanItem<KeyEntry>> skipped = new ArrayList<>();
        for (PlanItem<KeyEntry> item : plan.putsInWriteOrder()) {
            if (item.targetState() != TargetState.SAME) {
                (skips(item, now, task) ? skipped : sent).add(item);
            }
        }
        Destination.Puts puts = new Destination.Puts(sent, skipped, isMove(), source -> ttl(source, now));
        List<Destination.Step> steps = new ArrayList<>(plan.targets().otherSteps(puts, task::skip));
        for (PlanItem<KeyEntry> item : sent) {
            steps.add(new Destination.Step(
                    item,
                    new Group(edits(item, now).stream().map(Step.Edit::write).toList())));
        }
        destination.apply(
                task,
                steps.stream().map(Destination.Step::group).toList(),
                failed -> report(steps.get(failed.groupIndex()).item().source(), failed, task));
    }

    private List<Step.Edit> edits(PlanItem<KeyEntry> item, Instant now) {
        KeyEntry source = item.source();
        // In a move, one key's target may be another key's source. It is written only after that has been moved.
        Optional<KeyEntry> replaced = plan.isVacated(item) ? Optional.empty() : item.existing();
        Step.Edit put = new Step.Edit(
                new Write.Put(
                        item.target(),
                        source.value().orElse(Bytes.EMPTY),
                        plan.keepsTtl(item)
                                ? keptTtl(item.existing().orElseThrow(), now)
                                : ttl(source, now).orElseThrow(),
                        replaced.map(KeyEntry::unchangedGuard).orElse(Guard.ABSENT)),
                replaced);
        return isMove() ? List.of(put, Step.Edit.deleting(source)) : List.of(put);
    }

    private boolean isMove() {
        return plan.kind() == Plan.Kind.MOVE;
    }

    /** Returns whether a key cannot be written, and if so tells the task why. */
    private boolean skips(PlanItem<KeyEntry> item, Instant now, MutationTask task) {
        Optional<TaskFailure> blocker = blocker(item, now);
        blocker.ifPresent(task::skip);
        return blocker.isPresent();
    }

    /** Returns the reason to skip a key, if any. */
    private Optional<TaskFailure> blocker(PlanItem<KeyEntry> item, Instant now) {
        KeyEntry source = item.source();
        if (item.blocker().isPresent()) {
            return Optional.of(item.blocker().get());
        }
        if (item.targetState() == TargetState.TAKEN && plan.onExisting() != OnExisting.OVERWRITE) {
            return Optional.of(new TaskFailure.Exists(item.target()));
        }
        return ttl(source, now).isPresent()
                ? Optional.empty()
                : Optional.of(
                        source.lease() != 0
                                ? new TaskFailure.UnknownTtl(source.key())
                                : new TaskFailure.Expired(source.key()));
    }

    /**
     * Returns the lease or TTL that the copy of a key should get. Returns empty if the source key's TTL is unknown, or
     * has run out since the key was read.
     */
    private Optional<Ttl> ttl(Stored source, Instant now) {
        if (source.lease() != 0) {
            return switch (plan.kind()) {
                case MOVE, COPY, REPLACE -> Optional.of(new Ttl.OnLease(source.lease()));
                case RESTORE, FROM_SNAPSHOT ->
                    Optional.of(RestoredLease.of(source.lease(), source.ttl(), 0, plan.liveLeases())
                            .ttl());
                // Use the TTL as it was read, without subtracting the elapsed time, because a client may still be
                // renewing the source's lease.
                case IMPORT, FROM_FILE, FROM_FILE_WITH_TTLS ->
                    source.ttl().map(left -> new Ttl.Shared(source.lease(), Ttl.of(left)));
            };
        }
        if (!source.expires()) {
            return Optional.of(Ttl.NONE);
        }
        Duration left = source.ttl().orElse(Duration.ZERO).minus(Duration.between(plan.readAt(), now));
        return left.isPositive() ? Optional.of(Ttl.of(left)) : Optional.empty();
    }

    /** The v2 API cannot preserve a TTL, so it gets the time that is left, and at least a second. */
    private Ttl keptTtl(KeyEntry existing, Instant now) {
        long elapsed = Duration.between(plan.readAt(), now).toSeconds();
        return new Ttl.Unchanged(existing.remainingTtl()
                .map(left -> new Ttl.Seconds(Math.max(1, left.toSeconds() - elapsed))));
    }

    private void report(Stored source, Mutation.Step failed, MutationTask task) {
        Optional<TaskFailure> failure =
                destination.failure(failed, failed.write().isDelete() ? Optional.empty() : Optional.of(source));
        failure.ifPresentOrElse(task::fail, task::completeStep);
    }

    private void deleteWithoutTransactions(MutationTask task) {
        Stream<Write> directories = plan.replacedLists().stream().flatMap(list -> list.directoryDeletes().stream());
        List<Group> groups = Stream.concat(plan.deletes().stream(), directories)
                .map(Group::of)
                .toList();
        if (groups.isEmpty()) {
            return;
        }
        destination.apply(
                task,
                groups,
                failed ->
                        destination.failure(failed, Optional.empty()).ifPresentOrElse(task::fail, task::completeStep));
        KeyTally applied = task.report().applied();
        if (!applied.isDestructive() && !plan.hasTargets()) {
            // Without a deleted key, the result names the deleted directories.
            task.complete(0, KeyTally.of(KeyTally.Effect.DELETE_TREE, applied.count(KeyTally.Effect.DIRECTORY)));
        }
    }
}
