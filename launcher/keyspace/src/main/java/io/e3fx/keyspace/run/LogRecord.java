package io.e3fx.keyspace.run;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The records of a {@link RunLog}, in the order in which they first appear. {@link LogFormat} encodes them. */
sealed interface LogRecord {
    /** Format 1 has no ID. */
    record Header(Optional<ChangeId> change, TaskLabel label, String addresses) implements LogRecord {}

    record Steps(List<Step> steps) implements LogRecord {}

    /** Consecutive steps, excluding {@code to}. */
    record Span(int from, int to) {
        IntStream indexes() {
            return IntStream.range(from, to);
        }
    }

    /**
     * A directory that is deleted or moved.
     *
     * @param delete has the revision of the preview
     * @param spans the steps, in key order, that the one delete replaces; empty if it cannot replace them
     */
    record Directory(Write.DeletePrefix delete, List<Span> spans) implements LogRecord {
        IntStream steps() {
            return spans.stream().flatMapToInt(Span::indexes);
        }

        int stepCount() {
            return spans.stream().mapToInt(span -> span.to() - span.from()).sum();
        }

        long revision() {
            return delete.maxRevision().orElseThrow();
        }

        /** Returns the directory's own key, and then the keys below it. */
        List<KeyRange> ranges() {
            KeyRange below = KeyRange.withPrefix(delete.prefix());
            return delete.prefix().isEmpty() ? List.of(below) : List.of(KeyRange.of(delete.key()), below);
        }
    }

    /** Ends the steps and directories. The count is that of the keys that were skipped before the first write. */
    record Prepared(int skippedCount) implements LogRecord {}

    record Begun(Pass pass, Instant at) implements LogRecord {}

    /**
     * A transaction without a response.
     *
     * @param units the indexes of its steps; a negative number is the complement of a directory's index
     * @param guards the mod revisions that replace those of the steps; 0 for a key that must not exist
     * @param isChecked whether it was found not to be applied, although it could still arrive
     */
    record Transaction(
            Pass pass,
            long sinceRevision,
            List<Integer> units,
            Map<Key, Long> guards,
            Map<Key, Long> leases,
            boolean isChecked) {
        Transaction checked() {
            return new Transaction(pass, sinceRevision, units, guards, leases, true);
        }
    }

    /** Replaces the list of all transactions without a response. */
    record Open(List<Transaction> transactions) implements LogRecord {}

    /** New states of steps. The revision counts only for a step that is now done or undone. */
    record Marked(List<Span> spans, StepState state, long revision) implements LogRecord {}

    /** The lease that was granted for a step. */
    record Granted(int step, long lease) implements LogRecord {}
}
