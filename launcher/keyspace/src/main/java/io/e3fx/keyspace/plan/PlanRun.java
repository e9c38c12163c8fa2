package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.BoundedEntries;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Mutation.Group;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.Destination.Step;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;

/**
 * Applies the puts of a plan and then its deletes. Each key gets one group of writes: a put of the target and, for a
 * move, a delete of the source. Each write succeeds only if its key has not changed since the plan read it.
 */
public final class PlanRun implements Job {
    private final KeyValues keys;
    private final Destination destination;
    private final Plan plan;
    private final OperationLimits limits;
    private final InstantSource clock;

    public PlanRun(Destination destination, Plan plan, OperationLimits limits, InstantSource clock) {
        this.keys = destination.keys();
        this.destination = destination;
        this.plan = plan;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        MutationTask task = new MutationTask(keys, monitor, limits.requestsInFlight());
        if (plan.isStopped()) {
            task.stop();
        }
        if (plan.hasTargets()) {
            put(task);
        }
        if (!plan.deletes().isEmpty() && task.report().end() == TaskReport.End.COMPLETE) {
            delete(plan.deletes(), task);
        }
        return task.report();
    }

    private void put(MutationTask task) {
        Instant now = clock.instant();
        List<PlanItem<KeyEntry>> sent = new ArrayList<>();
        List<PlanItem<KeyEntry>> skipped = new ArrayList<>();
        for (PlanItem<KeyEntry> item : plan.puts()) {
            if (item.targetState() != TargetState.SAME) {
                Optional<TaskFailure> blocker = blocker(item, now);
                blocker.ifPresent(task::skip);
                (blocker.isPresent() ? skipped : sent).add(item);
            }
        }
        boolean isMove = plan.kind() == Plan.Kind.MOVE;
        // In a move, one key's target may be another key's source. Overwrite such a key only after its old value has
        // been moved successfully.
        Set<Key> vacated = isMove && task.hasTransactions()
                ? plan.puts().stream().map(item -> item.source().key()).collect(Collectors.toSet())
                : Set.of();
        sent.sort(Comparator.<PlanItem<KeyEntry>>comparingInt(item ->
                        vacated.contains(item.target()) ? item.target().bytes().size() : 0)
                // Then sort by expiry, earliest first. The remaining TTLs are computed only once, at the start, so any
                // delay in writing a key extends its life.
                .thenComparing(item ->
                        item.source().lease() == 0 ? item.source().expiration().orElse(Instant.MAX) : Instant.MAX));
        Destination.Puts puts = new Destination.Puts(sent, skipped, isMove, source -> ttl(source, now));
        List<Step> steps = new ArrayList<>(plan.targets().otherSteps(puts, task::skip));
        for (PlanItem<KeyEntry> item : sent) {
            KeyEntry source = item.source();
            Guard guard = vacated.contains(item.target())
                    ? Guard.ABSENT
                    : item.existing().map(KeyEntry::unchangedGuard).orElse(Guard.ABSENT);
            Write put = new Write.Put(
                    item.target(),
                    source.value().orElse(Bytes.EMPTY),
                    plan.keepsTtl(item)
                            ? keptTtl(item.existing().orElseThrow(), now)
                            : ttl(source, now).orElseThrow(),
                    guard);
            steps.add(new Step(item, isMove ? Group.of(put, source.deleteIfUnchanged()) : Group.of(put)));
        }
        task.apply(
                steps.stream().map(Step::group).toList(),
                failed -> report(steps.get(failed.groupIndex()).item().source(), failed, task));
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
                case MOVE, COPY -> Optional.of(new Ttl.OnLease(source.lease()));
                case RESTORE, FROM_SNAPSHOT ->
                    Optional.of(RestoredLease.of(source.lease(), source.ttl(), 0, plan.liveLeases())
                            .ttl());
                // Use the TTL as it was read, without subtracting the elapsed time, because a client may still be
                // renewing the source's lease.
                case IMPORT, FROM_FILE -> source.ttl().map(left -> new Ttl.Shared(source.lease(), Ttl.of(left)));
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
        Optional<TaskFailure> failure = failed.outcome().isLeaseGone()
                ? Optional.of(new TaskFailure.Expired(source.key()))
                : destination.failure(failed, failed.write().isDelete() ? Optional.empty() : Optional.of(source));
        failure.ifPresentOrElse(task::fail, task::completeStep);
        if (failure.filter(TaskFailure.Exists.class::isInstance).isPresent() && plan.onExisting() == OnExisting.STOP) {
            task.stop();
        }
    }

    /**
     * Applies the deletes. A guarded prefix delete conflicts if a key under the prefix was written after the preview.
     * Such a delete is retried key by key.
     */
    private void delete(List<Write> deletes, MutationTask task) {
        List<Write.DeletePrefix> modified = new ArrayList<>();
        task.apply(deletes.stream().map(Group::of).toList(), keyCounts(deletes, task), failed -> {
            if (deletes.get(failed.groupIndex()) instanceof Write.DeletePrefix prefix
                    && prefix.isGuarded()
                    && failed.outcome() instanceof WriteOutcome.Conflict) {
                modified.add(prefix);
            } else {
                task.fail(MutationTask.failure(failed, Optional.empty()));
            }
        });
        if (!modified.isEmpty()) {
            try {
                delete(
                        destination.bulk().map(modified, prefix -> split(prefix, task)).stream()
                                .flatMap(List::stream)
                                .toList(),
                        task);
            } catch (InterruptedException _) {
                interrupted(task);
            }
        }
    }

    private Map<Key, Integer> keyCounts(List<Write> deletes, MutationTask task) {
        List<Write.DeletePrefix> prefixes = deletes.stream()
                .filter(Write.DeletePrefix.class::isInstance)
                .map(Write.DeletePrefix.class::cast)
                .toList();
        Map<Key, Integer> counts = new HashMap<>();
        try {
            List<OptionalInt> found = destination.bulk().map(prefixes, prefix -> keyCount(prefix, task));
            for (int i = 0; i < prefixes.size(); i++) {
                if (found.get(i).isPresent()) {
                    counts.put(prefixes.get(i).key(), found.get(i).getAsInt());
                }
            }
        } catch (InterruptedException _) {
            interrupted(task);
        }
        return counts;
    }

    private OptionalInt keyCount(Write.DeletePrefix prefix, MutationTask task) throws InterruptedException {
        try {
            checkRunning(task);
            return OptionalInt.of(destination.count(prefix, _ -> checkRunning(task)));
        } catch (EtcdException | CancellationException _) {
            // Continue without a key count. The report then lists the prefix as one directory.
            return OptionalInt.empty();
        }
    }

    /**
     * Splits a prefix delete into one delete per key. Keys that have changed since the preview are reported as failures
     * instead. Returns no deletes if the keys under the prefix exceed the read limits.
     */
    private List<Write> split(Write.DeletePrefix prefix, MutationTask task) {
        List<KeyEntry> current = currentKeys(prefix, task);
        if (!current.isEmpty()) {
            task.dropStep();
        }
        List<Write> deletes = new ArrayList<>();
        for (KeyEntry key : current) {
            if (key.modRevision() <= prefix.maxRevision().orElseThrow()) {
                deletes.add(key.deleteIfUnchanged());
            } else {
                task.skip(TaskFailure.conflict(key.key(), Optional.empty(), Optional.of(key)));
            }
        }
        return deletes;
    }

    /**
     * Reads the keys under a prefix that was modified after the preview. If there are none or they cannot be read,
     * reports a failure to the task and returns an empty list.
     */
    private List<KeyEntry> currentKeys(Write.DeletePrefix prefix, MutationTask task) {
        Key key = prefix.key();
        try {
            BoundedEntries<KeyEntry> found = new BoundedEntries<>(limits.readBounds(), _ -> checkRunning(task));
            KeyValues reads = destination.bulk().keys();
            Scan.Coverage coverage = reads.scan(Scan.withValues(prefix.prefix()), found.withoutTtls());
            boolean isWholeKeyspace = prefix.prefix().isEmpty();
            for (KeyEntry entry : reads.readAll(isWholeKeyspace ? List.of() : List.of(key))) {
                found.entry(entry);
            }
            if (found.entries().isEmpty()) {
                boolean isGone = !isWholeKeyspace && coverage.unreadable().isEmpty();
                task.fail(isGone ? TaskFailure.gone(key) : new TaskFailure.PrefixChanged(key));
            }
            return found.entries();
        } catch (TooLargeException _) {
            task.fail(new TaskFailure.PrefixChanged(key));
        } catch (EtcdException failure) {
            task.fail(TaskFailure.rejected(key, failure));
        } catch (CancellationException _) {
            // The task was stopped or cancelled, which its report already shows.
        } catch (InterruptedException _) {
            interrupted(task);
        }
        return List.of();
    }

    /**
     * Throws if the task was stopped or cancelled, which aborts the current read. Reads must check for this, because
     * cancelling does not interrupt the thread. An interrupt could leave the outcome of a write unknown.
     */
    private static void checkRunning(MutationTask task) {
        if (task.shouldStop()) {
            throw new CancellationException();
        }
    }

    private static void interrupted(MutationTask task) {
        Thread.currentThread().interrupt();
        task.stop();
    }
}
