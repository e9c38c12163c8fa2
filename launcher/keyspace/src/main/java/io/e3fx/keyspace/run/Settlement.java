package io.e3fx.keyspace.run;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Revisions;
import io.e3fx.keyspace.run.LogRecord.Transaction;
import io.e3fx.keyspace.run.RunSummary.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Finds out what became of the open transactions of a log, and records that. It never writes to the cluster. */
public record Settlement(RunContext context, RunLog log) {
    /**
     * Settles a log in which no pass is running. Blocks.
     *
     * @return false, with nothing settled, if the run was interrupted and the cluster does not have its history
     */
    public boolean run() throws EtcdException, InterruptedException {
        Phase phase = log.summary().phase();
        boolean wasInterrupted = phase == Phase.UNSETTLED || phase == Phase.INTERRUPTED;
        if (wasInterrupted && !new SameHistory(context, log).holds()) {
            return false;
        }
        if (settleOpen() || phase == Phase.UNSETTLED) {
            log.end(Phase.INTERRUPTED);
        }
        return true;
    }

    /** Returns whether any transaction was applied. The others are checked again later, because they could still arrive. */
    boolean settleOpen() throws EtcdException, InterruptedException {
        List<Transaction> open = log.open();
        List<Revisions.Fate> fates = context.bulk()
                .map(
                        open,
                        sent -> context.revisions()
                                .settle(
                                        units(sent).stream()
                                                .flatMap(unit -> unit.writes().stream())
                                                .toList(),
                                        sent.leases(),
                                        sent.sinceRevision()));
        for (int i = 0; i < open.size(); i++) {
            Transaction sent = open.get(i);
            if (fates.get(i) instanceof Revisions.Fate.Applied(long revision)) {
                var _ = markApplied(sent, units(sent), revision);
            } else if (fates.get(i) instanceof Revisions.Fate.Unprovable && !sent.isChecked()) {
                log.mark(sent.units(), StepState.UNPROVABLE, 0);
            }
        }
        List<Transaction> left = IntStream.range(0, open.size())
                .filter(i -> fates.get(i) instanceof Revisions.Fate.NotApplied
                        && log.open().contains(open.get(i)))
                .mapToObj(i -> open.get(i).checked())
                .toList();
        log.append(new LogRecord.Open(left));
        return fates.stream().anyMatch(Revisions.Fate.Applied.class::isInstance);
    }

    private List<Unit> units(Transaction sent) {
        return sent.units().stream()
                .map(index -> Unit.of(log, sent.pass(), index).guardedBy(sent.guards()))
                .toList();
    }

    /** Records applied units, and returns how many keys of their directories another client had deleted first. */
    int markApplied(Transaction sent, List<Unit> units, long revision) {
        context.ownRevisions()
                .recordRevision(revision, sent.pass().activity(log.summary().label()));
        List<LogRecord.Directory> directories = new ArrayList<>();
        for (Unit unit : units) {
            if (unit.isDirectory()) {
                directories.add(log.directories().get(~unit.index()));
            } else if (sent.pass() == Pass.APPLY
                    && unit.step().ttl().toSeconds().isPresent()) {
                log.append(new LogRecord.Granted(
                        unit.index(),
                        sent.leases().getOrDefault(unit.writes().getFirst().key(), 0L)));
            }
        }
        List<Integer> missing = new DirectoryChecks(context, log).missingBefore(revision, directories);
        log.mark(units.stream().map(Unit::index).toList(), sent.pass().applied(), revision);
        if (!missing.isEmpty()) {
            log.mark(missing, StepState.SKIPPED, 0);
        }
        return missing.size();
    }
}
