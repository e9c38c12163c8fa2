package io.e3fx.app.keys.changes;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.UndoRejection;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.JournalEntry;
import java.util.Comparator;
import java.util.Optional;

/** Localized descriptions of changes, tasks and failures. Immutable. */
public final class ChangeTexts {

    private final Texts texts;
    private final FailureMessages failureMessages;
    private final char separator;

    public ChangeTexts(PageContext context, KeyspaceSession session) {
        texts = context.texts();
        failureMessages = context.failureMessages();
        separator = session.access().separator();
    }

    /** Describes one key of a journal entry. May be slow. */
    String item(JournalEntry.Item item) {
        String kind = texts.get("change." + item.change().kind());
        String state = switch (item.state()) {
            case DONE -> kind;
            case UNDONE -> kind + ", " + texts.get("changes.state.undone");
            case REJECTED -> kind + ", " + texts.get("changes.state.rejected");
            case NOT_APPLIED -> texts.get("changes.state.notApplied");
            case UNKNOWN -> texts.get("changeLog.outcome.UNKNOWN");
        };
        String summary = EntryPane.values(item.change())
                .filter(_ -> item.change().kind() == Change.Kind.VALUE_CHANGED)
                .map(both -> "   " + ChangeText.between(both, texts))
                .orElse("");
        return key(item.change().key()) + "   " + state + summary;
    }

    /** Names the TTL before and after a change; empty if neither is known. */
    String ttls(Change change) {
        Optional<String> before = change.before().flatMap(Stored::ttl).map(texts::duration);
        Optional<String> after = change.after().flatMap(Stored::ttl).map(texts::duration);
        if (before.isPresent() && after.isPresent()) {
            return texts.get("changes.ttl", before.get() + " \u2192 " + after.get());
        }
        return after.map(ttl -> texts.get("changes.ttl", ttl))
                .or(() -> before.map(ttl -> texts.get("changes.ttl.before", ttl)))
                .orElse("");
    }

    /** Says whether the entry was undone, was partly undone or had its undo rejected; empty if none of these applies. */
    String undoState(JournalEntry entry) {
        boolean isUndone = entry.hasAny(JournalEntry.State.UNDONE);
        boolean isDone = entry.hasAny(JournalEntry.State.DONE) || entry.hasAny(JournalEntry.State.REJECTED);
        if (isUndone) {
            return texts.get(isDone ? "changes.state.partly" : "changes.state.undone");
        }
        return entry.hasAny(JournalEntry.State.REJECTED) ? texts.get("changes.state.rejected") : "";
    }

    /** Says how many of a task's steps are done. */
    String part(TaskReport report) {
        return part(report.doneCount(), report.totalCount());
    }

    String part(int doneCount, int totalCount) {
        return texts.get("changes.state.part", doneCount, totalCount);
    }

    String kept(int keyCount) {
        return texts.get("changes.state.kept", keyCount);
    }

    String progress(Task.State.Running task) {
        if (task.isCancelling()) {
            return texts.get("tasks.ending");
        }
        boolean isLogging = task.totalCount() == 0 && task.doneCount() > 0;
        return texts.get(isLogging ? "tasks.logging" : "tasks.progress", task.doneCount(), task.totalCount());
    }

    String rejection(UndoRejection reason) {
        return texts.get("undoRejection." + reason);
    }

    /** Returns the title of a running task. */
    public String task(TaskLabel label) {
        return texts.get(ofSubject("activity.", label), label.subject());
    }

    /** The root is not named as a path. */
    private String ofSubject(String prefix, TaskLabel label) {
        String name = prefix + label.activity();
        boolean isRoot = label.subject().equals(TreePath.ROOT.toString());
        return isRoot && texts.has(name + ".root") ? name + ".root" : name;
    }

    /** Returns the title of a journal entry. The journal labels the delete of a single key as a write. */
    String title(JournalEntry entry) {
        TaskLabel label = entry.label();
        boolean isDelete = label.activity() == TaskLabel.Activity.WRITE
                && entry.items().getLast().change().kind() == Change.Kind.KEY_DELETED;
        return task(isDelete ? new TaskLabel(TaskLabel.Activity.DELETE, label.subject()) : label);
    }

    /** Describes the planned changes of a task for a confirmation dialog. */
    public String confirmation(TaskLabel label, KeyTally planned) {
        return texts.get("tasks.summary", task(label), texts.get("report.done", planned.plannedText(texts)));
    }

    /** Names a task and its result. The verb is omitted from the name if the result has it. */
    public String result(TaskLabel label, TaskReport report) {
        String sentence = ofSubject("result.", label);
        if (report.isAllDone() && report.doneCount() > 0 && texts.has(sentence)) {
            return texts.get(sentence, report.applied().doneText(texts), label.subject());
        }
        boolean repeatsVerb =
                label.activity() == TaskLabel.Activity.DELETE || label.activity() == TaskLabel.Activity.MOVE;
        return repeatsVerb && report.doneCount() > 0
                ? texts.get("tasks.result", label.subject(), report(report))
                : texts.get("tasks.summary", task(label), report(report));
    }

    /** Summarizes the result of a task. */
    public String report(TaskReport report) {
        return texts.join(
                counts(report),
                switch (report.end()) {
                    case COMPLETE -> "";
                    case CANCELLED -> texts.get("report.cancelled");
                    case STOPPED -> texts.get("report.stopped");
                    case UNKNOWN -> texts.get("report.unknown");
                });
    }

    /** Says how many keys were changed, may have been changed, and were left. */
    String counts(TaskReport report) {
        LeftKeys left = report.left();
        int unknownCount = report.unknownCount();
        boolean isOnlyUnknown = report.end() == TaskReport.End.UNKNOWN
                || (unknownCount > 0 && report.applied().equals(KeyTally.NONE));
        return texts.join(
                isOnlyUnknown ? "" : texts.get("report.done", report.applied().doneText(texts)),
                unknownCount == 0 ? "" : texts.get("report.unconfirmed", unknownCount),
                texts.ifAny("report.kept", left.keptCount()),
                texts.ifAny("report.skipped", left.skippedCount()),
                texts.ifAny("report.failed", left.failedCount()));
    }

    /**
     * Appends one of the task's failures to the summary. Prefers an unknown outcome, then the failure that stopped the
     * task, then an error, and then the first key that was left.
     */
    public String withReason(String summary, TaskReport report) {
        return report.failures().stream()
                .max(Comparator.comparing(TaskFailure::isUnknown)
                        .thenComparing(TaskFailure::isFatal)
                        .thenComparing(failure -> failure.leftAs() == LeftKeys.Reason.FAILED))
                .map(failure -> failure instanceof TaskFailure.LogFailed || failure instanceof TaskFailure.NearQuota
                        ? reason(failure)
                        : texts.get("changes.notApplied", key(failure.key()), reason(failure)))
                .map(reason -> summary + "\n" + reason)
                .orElse(summary);
    }

    /** Like {@link #withReason}. Only a delete advises removing hidden keys: after a move, they have no copy. */
    public String withAdvice(String summary, TaskLabel label, TaskReport report) {
        boolean keepsOnlyHidden = !report.failures().isEmpty()
                && report.failures().stream().allMatch(TaskFailure.HiddenKeysRemain.class::isInstance);
        boolean advises = keepsOnlyHidden && label.activity() == TaskLabel.Activity.DELETE;
        return texts.join(withReason(summary, report), advises ? texts.get("taskFailure.hidden.delete") : "");
    }

    /** Shows the result of a task that has not done everything: as an error only if it has failed. */
    public void showIncomplete(String summary, TaskReport report, WindowHost host) {
        if (report.hasFailed()) {
            host.warn(withReason(summary, report));
        } else {
            host.advise(withReason(summary, report));
        }
    }

    /** Says that a key was left unchanged, and why. */
    public String describeFailure(TaskFailure failure) {
        return switch (failure.leftAs()) {
            case KEPT -> texts.join(texts.get("taskFailure.kept"), reason(failure));
            case SKIPPED -> texts.join(texts.get("taskFailure.skipped"), reason(failure));
            case FAILED -> reason(failure);
        };
    }

    private String reason(TaskFailure failure) {
        ShownErrors.logCause(failure instanceof TaskFailure.LogFailed log ? log.cause() : failure);
        return switch (failure) {
            case TaskFailure.Unsuccessful(var _, WriteOutcome.Rejected(var cause), var wanted)
            when wanted.isEmpty() && cause.is(EtcdException.Reason.NO_SPACE) -> texts.get("delete.full");
            case TaskFailure.Unsuccessful write -> describe(write.outcome());
            case TaskFailure.Added _ -> texts.get("taskFailure.added");
            case TaskFailure.NotSelected _ -> texts.get("taskFailure.notSelected");
            case TaskFailure.LogFailed failed -> texts.get("taskFailure.log." + failed.cause(), failed.details());
            case TaskFailure.ListChanged _ -> texts.get("taskFailure.listChanged");
            case TaskFailure.OtherHistory _ -> texts.get("taskFailure.otherHistory");
            case TaskFailure.NearQuota full -> full.describe(texts);
            case TaskFailure.Exists _ -> texts.get("taskFailure.exists");
            case TaskFailure.Blocked blocked -> blocked(blocked, separator, texts);
            case TaskFailure.HiddenKeysRemain _ -> texts.get("taskFailure.hidden");
            case TaskFailure.Expired _ -> texts.get("taskFailure.expired");
            case TaskFailure.UnknownTtl _ -> texts.get("taskFailure.unknownTtl");
            case TaskFailure.Permanent _ -> texts.get("taskFailure.permanent");
            case TaskFailure.LostBytes _ -> texts.get("ttl.lost");
            case TaskFailure.Impossible(var _, UndoRejection blocker) -> rejection(blocker);
        };
    }

    private String describe(WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Applied _ -> throw new IllegalArgumentException("not a failure");
            case WriteOutcome.Conflict(var _, var current) ->
                texts.get(current.isPresent() ? "taskFailure.changed" : "taskFailure.gone");
            case WriteOutcome.Rejected(var failure) -> failureMessages.apply(failure);
            case WriteOutcome.Unknown _ -> texts.get("taskFailure.unknown");
        };
    }

    /** Explains why a plan excludes a key. */
    public static String blocked(TaskFailure.Blocked blocked, char separator, Texts texts) {
        return texts.get("blocked." + blocked.reason(), blocked.cause().toString(separator));
    }

    static Icon icon(Change.Kind kind) {
        return switch (kind) {
            case KEY_CREATED -> Icon.ADD_KEY;
            case DIRECTORY_CREATED -> Icon.ADD_DIRECTORY;
            case VALUE_CHANGED -> Icon.EDIT;
            case TTL_CHANGED -> Icon.CLOCK;
            case KEY_DELETED, DIRECTORY_DELETED -> Icon.DELETE;
            case NO_RESPONSE -> Icon.WARNING;
        };
    }

    String key(Key key) {
        return key.toString(separator);
    }
}
