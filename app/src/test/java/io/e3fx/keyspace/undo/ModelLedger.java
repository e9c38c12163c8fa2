package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.run.StepState;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.undo.JournalEntry.State;
import io.e3fx.keyspace.undo.ModelOracle.Edit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Follows the cluster's history to know which steps of a task are in effect, and compares the app's claims with that. A
 * step is a group of edits, and is named after its first key.
 */
final class ModelLedger {

    /** What the second client has done. */
    record Foreign(Set<Long> revisions, Set<String> touched, Set<String> deleted) {}

    private final ModelOperation operation;
    private final ModelOracle oracle;
    private final Foreign foreign;
    private final Map<String, List<Edit>> steps = new TreeMap<>();
    private final Set<String> inEffect = new HashSet<>();
    private final Set<String> everApplied = new HashSet<>();

    /** The steps whose outcome the cluster no longer shows, so that the app may be wrong about them. */
    private final Set<String> ambiguous = new HashSet<>();

    private boolean hasLostHistory;

    ModelLedger(ModelOperation operation, ModelOracle oracle, Foreign foreign) {
        this.operation = operation;
        this.oracle = oracle;
        this.foreign = foreign;
        operation.requested().forEach(step -> steps.put(step.getFirst().key(), step));
    }

    ModelOperation operation() {
        return operation;
    }

    void historyCompacted() {
        hasLostHistory = true;
    }

    /** Nothing shows who has deleted a key, or what a key was before another client's compacted write. */
    void findAmbiguous() {
        steps.forEach((name, step) -> {
            if ((step.size() == 1 && foreign.deleted().contains(name))
                    || (hasLostHistory && touches(step, foreign.touched()))) {
                ambiguous.add(name);
            }
        });
    }

    /** Checks that the app's revisions only apply or revert whole steps, and returns how many. */
    int follow(long sinceRevision) {
        List<List<Edit>> allowed = new ArrayList<>();
        steps.forEach((name, step) -> {
            if (ambiguous.contains(name) || !inEffect.contains(name)) {
                allowed.add(step);
            }
            if (ambiguous.contains(name) || inEffect.contains(name)) {
                allowed.add(step.stream().map(Edit::inverse).toList());
            }
        });
        List<List<Edit>> applied =
                oracle.judge(allowed, sinceRevision, foreign.revisions()).applied();
        for (List<Edit> step : applied) {
            String name = step.getFirst().key();
            if (Objects.requireNonNull(steps.get(name)).getLast().allows(step.getLast())) {
                steps.put(name, step);
                inEffect.add(name);
                everApplied.add(name);
            } else {
                inEffect.remove(name);
            }
        }
        return applied.size();
    }

    /** Checks the report of a pass during which this many steps were written. */
    void checkReport(TaskReport report, int writtenCount) {
        int claimed = Math.max(report.doneCount(), report.applied().count(KeyTally.Effect.DELETE));
        assertThat(writtenCount).as("written steps").isLessThanOrEqualTo(claimed + report.unknownCount());
        if (ambiguous.isEmpty()) {
            assertThat(writtenCount).as("written steps").isGreaterThanOrEqualTo(claimed);
        }
    }

    /** Checks that no step that a pass has written is counted as failed. Keys that were added count as failed too. */
    void checkFailures(TaskReport report, Pass pass) {
        int reached = pass == Pass.UNDO ? everApplied.size() - inEffect.size() : inEffect.size();
        assertThat(report.left().count())
                .as("failed keys")
                .isLessThanOrEqualTo(steps.size() - reached + foreign.touched().size() + ambiguous.size());
    }

    /** Checks the state of each step, and the totals. */
    void checkSettled(Optional<LoggedEntry> entry) {
        Set<String> claimed = new HashSet<>();
        Set<Long> seen = new HashSet<>();
        for (JournalEntry.Item item : entry.map(LoggedEntry::items).orElse(List.of())) {
            String name = item.change().key().bytes().text();
            if (seen.add(item.group()) && !ambiguous.contains(name)) {
                assertThat(item.state()).as(name).isNotEqualTo(State.UNKNOWN);
                if (item.state() == State.DONE || item.state() == State.REJECTED) {
                    claimed.add(name);
                }
            }
        }
        assertThat(claimed)
                .as("the steps that the journal has as applied")
                .containsExactlyInAnyOrderElementsOf(inEffect.stream()
                        .filter(name -> !ambiguous.contains(name))
                        .toList());
        entry.map(LoggedEntry::summary).ifPresent(this::checkTotals);
    }

    private void checkTotals(RunSummary summary) {
        int expected = summary.pass() == Pass.UNDO
                ? everApplied.size() - inEffect.size()
                : inEffect.size() - summary.count(StepState.NOT_UNDONE::equals);
        assertThat(summary.report().doneCount())
                .as("the corrected report")
                .isBetween(expected - ambiguous.size(), expected + ambiguous.size());
        assertThat(summary.report().unknownCount()).isLessThanOrEqualTo(ambiguous.size());
        checkFailures(summary.report(), summary.pass());
    }

    /** Checks that a complete first pass or redo has left out only steps with one of these keys. */
    void checkComplete(Pass pass, Set<String> blocked) {
        steps.forEach((name, step) -> {
            if (!touches(step, blocked) && (pass == Pass.APPLY || everApplied.contains(name))) {
                assertThat(inEffect).as("the steps in effect").contains(name);
            }
        });
    }

    /** Adds the keys that share a step with one of the given keys, and returns whether there were any. */
    boolean spread(Set<String> keys) {
        return keys.addAll(steps.values().stream()
                .filter(step -> touches(step, keys))
                .flatMap(List::stream)
                .map(Edit::key)
                .toList());
    }

    private static boolean touches(List<Edit> step, Set<String> keys) {
        return step.stream().map(Edit::key).anyMatch(keys::contains);
    }
}
