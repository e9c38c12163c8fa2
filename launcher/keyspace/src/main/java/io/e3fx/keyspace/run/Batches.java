package io.e3fx.keyspace.run;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.keyspace.run.LogRecord.Transaction;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.UndoRejection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends the batches of a pass. It logs each transaction before it is sent, and gives each outcome to the log and the
 * task. Confined to one thread.
 *
 * <p>A transaction that the network has delayed can arrive after the user has undone or dismissed its task. It then
 * changes keys without a message.
 */
final class Batches implements Mutation.Listener {
    /** Finding a rejected key costs two requests, so a pass stops after this many, such as for a missing permission. */
    private static final int MAX_REJECTIONS = 1000;

    private final RunContext context;
    private final RunLog log;
    private final Pass pass;
    private final MutationTask task;

    /** The leases that were granted for {@link Ttl.Shared}, so that later batches share them. */
    private final Map<Long, Long> sharedLeases = new HashMap<>();

    private final List<LogRecord.Directory> busyDirectories = new ArrayList<>();

    /** The steps of the lost transactions of earlier passes, which could still arrive. A step that fails is removed. */
    private final BitSet sentEarlier;

    private int doubtfulCount;
    private int rejectionCount;

    private List<Unit> batch = List.of();

    /** The transactions of the current round, by the position of each of their units in the batch. */
    private final Map<Integer, Transaction> round = new HashMap<>();

    private final Set<Transaction> lost = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The conflicts of an undo or redo, by position. They are final only if no guard can be corrected. */
    private final Map<Integer, List<Mutation.Step>> conflicts = new TreeMap<>();

    Batches(RunContext context, RunLog log, Pass pass, MutationTask task) {
        this.context = context;
        this.log = log;
        this.pass = pass;
        this.task = task;
        sentEarlier = openSteps();
    }

    /** Counts the rejected steps that a late transaction of an earlier pass may have applied. */
    int doubtfulCount() {
        return doubtfulCount;
    }

    /** Counts the steps that such a transaction may have applied, and for which this pass has reported no outcome. */
    int doubtfulPendingCount() {
        BitSet steps = openSteps();
        steps.and(sentEarlier);
        return (int) steps.stream()
                .filter(step -> pass.takes(log.state(step)) && !log.isOpen(step))
                .count();
    }

    private BitSet openSteps() {
        BitSet steps = new BitSet();
        log.open().forEach(sent -> log.steps(sent).forEach(steps::set));
        return steps;
    }

    /** The directories that could not be deleted as a whole, because they were written after the preview. */
    List<LogRecord.Directory> busyDirectories() {
        return busyDirectories;
    }

    /** Makes later keys share the lease that a step was granted, if they shared one at their source. */
    void shareLease(int index, Step step) {
        if (step.ttl() instanceof Ttl.Shared shared) {
            sharedLeases.put(shared.sourceLease(), log.grantedLease(index));
        }
    }

    void send(List<Unit> units) throws EtcdException, InterruptedException {
        batch = units.stream().map(this::withSharedLease).toList();
        while (!batch.isEmpty()) {
            Mutation mutation = new Mutation(batch.stream()
                    .map(unit -> new Mutation.Group(unit.writes()))
                    .toList());
            context.keys().apply(mutation, 1, task::shouldStop, this);
            round.clear();
            logOpen(List.of());
            batch = resolveConflicts();
        }
    }

    private Unit withSharedLease(Unit unit) {
        Long lease = unit.edits().getFirst().write().ttl() instanceof Ttl.Shared shared
                ? sharedLeases.get(shared.sourceLease())
                : null;
        return lease == null ? unit : unit.onLease(lease);
    }

    @Override
    public boolean beforeRound(List<Mutation.Attempt> attempts, long sinceRevision) {
        round.clear();
        if (!task.admit(attempts, position -> batch.get(position).storedWrites())) {
            return false;
        }
        List<Transaction> sent = new ArrayList<>();
        for (Mutation.Attempt attempt : attempts) {
            List<Unit> units = attempt.groups().stream().map(batch::get).toList();
            Map<Key, Long> guards = new HashMap<>();
            units.forEach(unit -> guards.putAll(unit.guards()));
            sent.add(new Transaction(
                    pass, sinceRevision, units.stream().map(Unit::index).toList(), guards, attempt.leases(), false));
            attempt.groups().forEach(position -> round.put(position, sent.getLast()));
        }
        logOpen(sent);
        log.publish();
        try {
            log.sync();
        } catch (IOException failure) {
            // An undo goes on, because everything that it replaces is on disk already.
            if (pass != Pass.UNDO) {
                task.fail(
                        LoggedRun.failure(
                                log,
                                batch.get(attempts.getFirst().groups().getFirst())
                                        .step()
                                        .source(),
                                failure),
                        0);
                return false;
            }
        }
        return true;
    }

    private void logOpen(List<Transaction> sent) {
        Stream<Transaction> earlier = log.open().stream().filter(open -> open.isChecked() || lost.contains(open));
        log.append(new LogRecord.Open(Stream.concat(earlier, sent.stream()).toList()));
    }

    @Override
    public void completed(List<Mutation.Step> outcomes) {
        List<Mutation.Step> done = outcomes.stream()
                .filter(step -> step.outcome() instanceof WriteOutcome.Applied)
                .toList();
        if (!done.isEmpty()) {
            applied(done);
        }
        int previous = -1;
        for (Mutation.Step step : outcomes) {
            if (step.outcome() instanceof WriteOutcome.Conflict && pass != Pass.APPLY) {
                conflicts
                        .computeIfAbsent(step.groupIndex(), _ -> new ArrayList<>())
                        .add(step);
            } else if (step.groupIndex() != previous) {
                notApplied(batch.get(step.groupIndex()), step);
            }
            previous = step.groupIndex();
        }
    }

    private void applied(List<Mutation.Step> steps) {
        List<Unit> units = steps.stream()
                .map(Mutation.Step::groupIndex)
                .distinct()
                .map(batch::get)
                .toList();
        long revision = ((WriteOutcome.Applied) steps.getFirst().outcome())
                .event()
                .node()
                .modRevision();
        Transaction sent = Objects.requireNonNull(round.get(steps.getFirst().groupIndex()));
        Map<Key, KeyWrite> responded = new HashMap<>();
        for (Mutation.Step step : steps) {
            responded.put(step.write().key(), KeyWrite.of(((WriteOutcome.Applied) step.outcome()).event()));
        }
        int missingCount = new Settlement(context, log).markApplied(sent, units, revision, responded);
        Map<Step.Kind, Integer> counts = new EnumMap<>(Map.of(Step.Kind.DELETE, -missingCount));
        for (Unit unit : units) {
            counts.merge(unit.kind(), unit.keyCount(), Integer::sum);
            if (pass == Pass.APPLY) {
                shareLease(unit.index(), unit.step());
            }
        }
        task.complete(
                units.size(),
                counts.entrySet().stream()
                        .map(count -> count.getKey().tally(pass, count.getValue()))
                        .reduce(KeyTally.NONE, KeyTally::plus));
    }

    private void notApplied(Unit unit, Mutation.Step step) {
        switch (step.outcome()) {
            case WriteOutcome.Applied _ -> {}
            case WriteOutcome.Conflict _
            when unit.isDirectory() -> busyDirectories.add(log.directories().get(~unit.index()));
            case WriteOutcome.Conflict _ -> reject(unit, step);
            case WriteOutcome.Unknown _ -> {
                // Outside of a round, only a read or the grant of a lease has lost its response.
                Transaction sent = round.get(step.groupIndex());
                if (sent != null) {
                    lost.add(sent);
                    task.fail(failure(unit, step), unit.keyCount());
                }
                task.stop();
            }
            case WriteOutcome.Rejected(var cause) -> {
                TaskFailure failure = failure(unit, step);
                if (cause instanceof UnavailableException) {
                    // The step was not sent, like all that follow it.
                    task.fail(failure, 0);
                } else if (failure.isFatal() || cause.is(EtcdException.Reason.NO_SPACE)) {
                    // The step is not at fault, so it stays pending.
                    fail(unit, failure);
                    task.stop();
                } else {
                    reject(unit, step);
                }
            }
        }
    }

    private void fail(Unit unit, TaskFailure failure) {
        task.fail(failure, unit.keyCount());
        List<LogRecord.Span> spans = log.spans(unit.index());
        if (sentEarlier.get(spans.getFirst().from())) {
            doubtfulCount += unit.keyCount();
            spans.forEach(span -> sentEarlier.clear(span.from(), span.to()));
        }
    }

    private void reject(Unit unit, Mutation.Step step) {
        TaskFailure failure = failure(unit, step);
        fail(unit, failure);
        if (pass != Pass.REDO) {
            log.mark(List.of(unit.index()), pass.rejected(), 0);
        }

        if (step.outcome() instanceof WriteOutcome.Rejected && !step.outcome().isLeaseGone()) {
            rejectionCount++;
        }
        if (rejectionCount >= MAX_REJECTIONS) {
            task.stop();
        }
    }

    private TaskFailure failure(Unit unit, Mutation.Step step) {
        Key key = step.write().key();
        if (step.outcome().isLeaseGone()) {
            return pass == Pass.APPLY
                    ? new TaskFailure.Expired(unit.step().source())
                    : new TaskFailure.Impossible(key, UndoRejection.EXPIRED);
        }
        long revision = unit.step()
                .edits()
                .getLast()
                .before()
                .map(KeyEntry::modRevision)
                .orElse(0L);
        Optional<Stored> wanted = unit.edit(key).after(revision, 0).map(entry -> entry);
        return pass != Pass.APPLY && step.outcome() instanceof WriteOutcome.Conflict conflict
                ? TaskFailure.conflict(key, wanted, conflict.current())
                : MutationTask.failure(step, wanted);
    }

    /**
     * Returns the units to send again, because the undo of a later change has given keys new revisions, or because
     * of {@link OwnExpiry}. Those include the other conflicting units, which in a move may have waited for these keys.
     */
    private List<Unit> resolveConflicts() throws EtcdException, InterruptedException {
        Set<Key> expired = pass == Pass.UNDO ? expiredKeys() : Set.of();
        List<Unit> again = new ArrayList<>();
        boolean isCorrected = false;
        for (Map.Entry<Integer, List<Mutation.Step>> conflict : conflicts.entrySet()) {
            Unit unit = batch.get(conflict.getKey());
            Map<Key, Long> restored = correctedGuards(unit, conflict.getValue(), expired);
            isCorrected |= !restored.isEmpty();
            again.add(unit.guardedBy(restored));
        }
        if (!isCorrected) {
            conflicts.forEach((position, steps) -> reject(batch.get(position), steps.getFirst()));
        }
        conflicts.clear();
        return isCorrected ? again : List.of();
    }

    /** Returns the conflicting keys of an undo that their own step has made expire. */
    private Set<Key> expiredKeys() throws EtcdException, InterruptedException {
        Map<Key, Long> leases = new HashMap<>();
        for (Mutation.Step step :
                conflicts.values().stream().flatMap(List::stream).toList()) {
            Key key = step.write().key();
            Step.Edit undo = batch.get(step.groupIndex()).edit(key);
            if (((WriteOutcome.Conflict) step.outcome()).current().isEmpty()) {
                OwnExpiry.lease(/* before= */ undo.after(0, 0), /* after= */ undo.before())
                        .ifPresent(lease -> leases.put(key, lease));
            }
        }
        if (!leases.isEmpty()) {
            leases.values().removeAll(context.revisions().liveLeases(Set.copyOf(leases.values())));
        }
        return leases.keySet();
    }

    private Map<Key, Long> correctedGuards(Unit unit, List<Mutation.Step> steps, Set<Key> expired) {
        Map<Key, Long> revisions = new HashMap<>();
        for (Mutation.Step step : steps) {
            Optional<KeyEntry> expected = unit.edit(step.write().key()).before();
            if (expected.isPresent() && expired.contains(step.write().key())) {
                revisions.put(step.write().key(), Unit.ABSENT);
            }
            ((WriteOutcome.Conflict) step.outcome())
                    .current()
                    .filter(current ->
                            expected.isPresent() && context.ownRevisions().isRestored(current, expected.get()))
                    .ifPresent(current -> revisions.put(current.key(), current.modRevision()));
        }
        return revisions;
    }
}
