package io.e3fx.keyspace.run;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Checks that a cluster has the history in which a log was written. The cluster ID does not show that: clusters with the
 * same flags have the same ID, and so may one that was recreated or restored from a backup.
 */
record SameHistory(RunContext context, RunLog log) {
    private static final int SAMPLED_STEPS = 8;

    /** The state that the log knows a key to have had at a revision. */
    private record Fact(Key key, long revision, Optional<KeyEntry> entry) {}

    private enum Finding {
        CONFIRMED,
        CONTRADICTED,
        NO_EVIDENCE
    }

    /**
     * The cluster must have reached the log's revisions, and contradict none of a sample of its facts. If compaction has
     * left nothing that confirms one, the addresses must be the same as well. Blocks.
     */
    boolean holds() throws EtcdException, InterruptedException {
        List<Fact> facts = sample().boxed().flatMap(this::facts).toList();
        long newest = LongStream.concat(
                        facts.stream().mapToLong(Fact::revision),
                        log.open().stream().mapToLong(LogRecord.Transaction::sinceRevision))
                .max()
                .orElse(0);
        if (context.revisions().current() < newest) {
            return false;
        }
        List<Finding> findings = context.bulk().map(facts, this::check);
        return !findings.contains(Finding.CONTRADICTED)
                && (findings.contains(Finding.CONFIRMED) || log.addresses().equals(context.addresses()));
    }

    /** Returns evenly spaced steps, and the one that was written last. */
    private IntStream sample() {
        int last = log.stepCount() - 1;
        OptionalInt newest = IntStream.rangeClosed(0, last).reduce((a, b) -> log.revision(b) > log.revision(a) ? b : a);
        IntStream spaced = IntStream.range(0, SAMPLED_STEPS).map(i -> (int) ((long) last * i / (SAMPLED_STEPS - 1)));
        return IntStream.concat(newest.stream(), spaced).distinct();
    }

    private Stream<Fact> facts(int step) {
        List<Fact> facts = new ArrayList<>();
        long revision = log.revision(step);
        StepState state = log.state(step);
        for (Step.Edit edit : log.step(step).edits()) {
            Key key = edit.write().key();
            edit.before().ifPresent(old -> facts.add(new Fact(key, old.modRevision(), edit.before())));
            if (revision > 0 && state != StepState.UNPROVABLE) {
                facts.add(new Fact(key, revision, state == StepState.UNDONE ? edit.before() : edit.after(revision, 0)));
            }
        }
        return facts.stream();
    }

    private Finding check(Fact fact) throws EtcdException, InterruptedException {
        try {
            return compare(fact, context.revisions().at(fact.revision()).get(fact.key()));
        } catch (EtcdException failure) {
            if (!failure.is(EtcdException.Reason.COMPACTED)) {
                throw failure;
            }
        }
        Optional<KeyEntry> unchanged =
                context.bulk().keys().get(fact.key()).filter(entry -> entry.modRevision() <= fact.revision());
        return unchanged.isPresent() ? compare(fact, unchanged) : Finding.NO_EVIDENCE;
    }

    private static Finding compare(Fact fact, Optional<KeyEntry> found) {
        if (found.isEmpty()) {
            return fact.entry().isEmpty() ? Finding.NO_EVIDENCE : Finding.CONTRADICTED;
        }
        boolean isEqual = found.get().modRevision() == fact.revision()
                && found.get().value().equals(fact.entry().flatMap(KeyEntry::value));
        return isEqual ? Finding.CONFIRMED : Finding.CONTRADICTED;
    }
}
