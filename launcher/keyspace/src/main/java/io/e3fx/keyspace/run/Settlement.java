package io.e3fx.keyspace.run;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.run.LogRecord.Transaction;
import io.e3fx.keyspace.run.RunSummary.Phase;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds out what became of the open transactions of a log, and records that. It never writes to the cluster. */
public record Settlement(RunContext context, RunLog log) {
    /**
     * Settles a log in which no pass is running. The log changes only if the result is {@code CONFIRMED}. Blocks.
     *
     * @param isClusterConfirmed whether the cluster needs no proof; it is still rejected if it contradicts the log
     */
    public Evidence run(boolean isClusterConfirmed) throws EtcdException, InterruptedException {
        Phase phase = log.summary().phase();
        Evidence evidence = phase == Phase.COMPLETE ? Evidence.CONFIRMED : new SameHistory(context, log).evidence();
        if (evidence == Evidence.CONTRADICTED) {
            return evidence;
        }
        List<Finding> findings = findOpen();
        boolean isProven = evidence == Evidence.CONFIRMED || findings.stream().anyMatch(Finding::provesWrite);
        if (!isProven && !isClusterConfirmed) {
            return Evidence.NONE;
        }
        if (settle(findings) || phase == Phase.UNSETTLED) {
            log.end(Phase.INTERRUPTED);
        }
        return Evidence.CONFIRMED;
    }

    /** Returns whether any transaction was applied. The others are checked again later, because they could still arrive. */
    boolean settleOpen() throws EtcdException, InterruptedException {
        return settle(findOpen());
    }

    private List<Finding> findOpen() throws EtcdException, InterruptedException {
        return context.bulk().map(log.open(), sent -> find(sent, units(sent)));
    }

    private boolean settle(List<Finding> findings) throws EtcdException, InterruptedException {
        List<Transaction> open = log.open();
        // A unit's guards depend on the state of its step, so nothing is marked until all is read.
        List<Finding> parts = new ArrayList<>();
        for (Finding whole : findings) {
            if (whole.fate() instanceof Revisions.Fate.Applied) {
                parts.addAll(byOverlap(whole, open));
            }
        }
        for (Finding part : parts) {
            if (part.fate() instanceof Revisions.Fate.Applied(long revision)) {
                var _ = markApplied(part.sent(), part.units(), revision, Map.of());
            }
        }
        for (Finding finding : findings) {
            Transaction sent = finding.sent();
            if (finding.fate() instanceof Revisions.Fate.Unprovable
                    && !sent.isChecked()
                    && log.canBeApplied(sent.checked())) {
                log.mark(sent.units(), StepState.UNPROVABLE, 0);
            }
        }
        log.append(new LogRecord.Open(findings.stream()
                .filter(finding -> finding.fate() instanceof Revisions.Fate.NotApplied)
                .map(finding -> finding.sent().checked())
                .filter(log::canBeApplied)
                .toList()));
        return !parts.isEmpty();
    }

    /** What became of some or all units of a transaction. */
    private record Finding(Transaction sent, List<Unit> units, Revisions.Fate fate) {
        /** Without a revision, the keys are merely absent. */
        boolean provesWrite() {
            return fate instanceof Revisions.Fate.Applied(long revision) && revision > 0;
        }
    }

    private Finding find(Transaction sent, List<Unit> units) throws EtcdException, InterruptedException {
        List<Write> writes =
                units.stream().flatMap(unit -> unit.writes().stream()).toList();
        return new Finding(sent, units, context.revisions().settle(writes, sent.leases(), sent.sinceRevision()));
    }

    /**
     * Splits a finding where the transaction overlaps others. Without the history, one written key counts as proof for
     * all, but a later pass may have sent that key again with other neighbours.
     */
    private List<Finding> byOverlap(Finding whole, List<Transaction> open) throws EtcdException, InterruptedException {
        List<Set<Integer>> sets = open.stream()
                .<Set<Integer>>map(sent -> new HashSet<>(sent.units()))
                .toList();
        Map<List<Boolean>, List<Unit>> parts = whole.units().stream()
                .collect(Collectors.groupingBy(unit ->
                        sets.stream().map(set -> set.contains(unit.index())).toList()));
        return parts.size() == 1
                ? List.of(whole)
                : context.bulk().map(List.copyOf(parts.values()), units -> find(whole.sent(), units));
    }

    private List<Unit> units(Transaction sent) {
        return sent.units().stream()
                .map(index -> Unit.of(log, sent.pass(), index).guardedBy(sent.guards()))
                .toList();
    }

    /**
     * Records applied units, and returns how many keys of their directories another client had deleted first.
     *
     * @param responded the writes as the response has described them; empty if it was lost
     */
    int markApplied(Transaction sent, List<Unit> units, long revision, Map<Key, KeyWrite> responded) {
        context.ownRevisions()
                .recordRevision(revision, sent.pass().activity(log.summary().label()));
        List<LogRecord.Directory> directories = new ArrayList<>();
        for (Unit unit : units) {
            if (unit.isDirectory()) {
                directories.add(log.directories().get(~unit.index()));
            } else if (sent.pass() == Pass.APPLY
                    && unit.step().ttl().toSeconds().isPresent()) {
                long lease = sent.leases().getOrDefault(unit.writes().getFirst().key(), 0L);
                log.append(new LogRecord.Granted(unit.index(), lease));
                if (!(unit.step().ttl() instanceof Ttl.Unchanged)) {
                    context.ownRevisions().recordLease(lease);
                }
            }
        }
        List<Integer> missing = new DirectoryChecks(context, log).missingBefore(revision, directories);
        log.mark(units.stream().map(Unit::index).toList(), sent.pass().applied(), revision);
        if (!missing.isEmpty()) {
            log.mark(missing, StepState.SKIPPED, 0);
        }
        context.written().ifPresent(written -> {
            written.add(units.stream()
                    .filter(unit -> !unit.isDirectory())
                    .flatMap(unit -> unit.edits().stream())
                    .map(edit -> responded.getOrDefault(edit.write().key(), edit.applied(revision)))
                    .toList());
            Set<Integer> gone = Set.copyOf(missing);
            directories.forEach(directory -> collect(directory, gone, revision, written));
        });
        return missing.size();
    }

    private void collect(
            LogRecord.Directory directory, Set<Integer> missing, long revision, WrittenKeys.Collector written) {
        int[] steps = directory.steps().filter(step -> !missing.contains(step)).toArray();
        // Each step is read from the disk, with its value.
        boolean listsAll = steps.length <= WrittenKeys.MAX_WRITES;
        List<KeyWrite> deletes = IntStream.range(0, steps.length)
                .filter(index -> listsAll || index < WrittenKeys.MAX_NAMED || index == steps.length - 1)
                .mapToObj(index -> KeyWrite.of(log.step(steps[index]).source(), EventType.DELETE, revision))
                .toList();
        written.add(deletes);
        if (!listsAll) {
            written.addBetween(steps.length - deletes.size());
        }
    }
}
