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
 *
 * <p>A clone that was made after the logged writes has them too, so it passes for the original.
 */
record SameHistory(RunContext context, RunLog log) {
    private static final int SAMPLED_STEPS = 8;

    /**
     * The state that the log knows a key to have had at a revision.
     *
     * @param isOwnWrite false for a state from before the run, which a clone has too
     */
    private record Fact(Key key, long revision, Optional<KeyEntry> entry, boolean isOwnWrite) {}

    /** Checks a sample of the log's facts. Any of them can rule the cluster out, but only a write confirms it. Blocks. */
    Evidence evidence() throws EtcdException, InterruptedException {
        List<Fact> facts = sample().boxed().flatMap(this::facts).toList();
        long newest = LongStream.concat(
                        facts.stream().mapToLong(Fact::revision),
                        log.open().stream().mapToLong(LogRecord.Transaction::sinceRevision))
                .max()
                .orElse(0);
        if (context.revisions().current() < newest) {
            return Evidence.CONTRADICTED;
        }
        List<Evidence> findings = context.bulk().map(facts, this::check);
        if (findings.contains(Evidence.CONTRADICTED)) {
            return Evidence.CONTRADICTED;
        }
        return findings.contains(Evidence.CONFIRMED) ? Evidence.CONFIRMED : Evidence.NONE;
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
            edit.before().ifPresent(old -> facts.add(new Fact(key, old.modRevision(), edit.before(), false)));
            if (revision > 0 && state != StepState.UNPROVABLE) {
                facts.add(new Fact(
                        key, revision, state == StepState.UNDONE ? edit.before() : edit.after(revision, 0), true));
            }
        }
        return facts.stream();
    }

    private Evidence check(Fact fact) throws EtcdException, InterruptedException {
        try {
            Optional<KeyEntry> found = context.revisions().at(fact.revision()).get(fact.key());
            if (found.isPresent() || fact.entry().isPresent()) {
                return compare(fact, found);
            }
            boolean wasDeletedThen =
                    context.revisions().at(fact.revision() - 1).get(fact.key()).isPresent();
            return wasDeletedThen ? Evidence.CONFIRMED : Evidence.NONE;
        } catch (EtcdException failure) {
            if (!failure.is(EtcdException.Reason.COMPACTED)) {
                throw failure;
            }
        }
        Optional<KeyEntry> unchanged =
                context.bulk().keys().get(fact.key()).filter(entry -> entry.modRevision() <= fact.revision());
        return unchanged.isPresent() ? compare(fact, unchanged) : Evidence.NONE;
    }

    private static Evidence compare(Fact fact, Optional<KeyEntry> found) {
        boolean isEqual = found.isPresent()
                && found.get().modRevision() == fact.revision()
                && found.get().value().equals(fact.entry().flatMap(KeyEntry::value));
        if (!isEqual) {
            return Evidence.CONTRADICTED;
        }
        return fact.isOwnWrite() ? Evidence.CONFIRMED : Evidence.NONE;
    }
}
