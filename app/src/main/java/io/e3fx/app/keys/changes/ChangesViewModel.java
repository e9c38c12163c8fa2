package io.e3fx.app.keys.changes;

import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeLogId;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.changes.ChangeRecord;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.OpenChange;
import io.e3fx.app.session.changes.TaskOutcome;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Key;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * Adds a page's changes to the log of its connection, and lists that log. A change has the same ID in the log, the tasks
 * and the journal. Confined to the FX thread.
 */
final class ChangesViewModel {

    /** As many as the journal has entries. Older records are still in the log. */
    private static final int MAX_OWN_RECORDS = 1000;

    private final Page page;
    private final TasksViewModel tasks;
    private final ObservableValue<Journal> journal;
    private final ChangeTexts texts;
    private final LineTexts lines;
    private final ChangeLogs logs;
    private final FxMailbox mailbox;

    /** The records of this page, which have their rows before the log has been read again. */
    private final ObservableList<ChangeRecord> own = FXCollections.observableArrayList();

    private final ObjectProperty<ChangeLogs.Content> stored =
            new SimpleObjectProperty<>(new ChangeLogs.Content(List.of(), Set.of(), Optional.empty()));
    private final Map<ChangeId, JournalEntry> entries = new HashMap<>();
    private @Nullable Journal indexed;
    private boolean isShown;

    ChangesViewModel(
            Page page, TasksViewModel tasks, ObservableValue<Journal> journal, ChangeTexts texts, LineTexts lines) {
        this.page = page;
        this.tasks = tasks;
        this.journal = journal;
        this.texts = texts;
        this.lines = lines;
        logs = page.context().changeLogs();
        mailbox = page.context().background().mailbox();
    }

    /** Follows the page's gate and the log, until the page closes. */
    void start() {
        page.gate().setLog(this::begin);
        page.scope().add(logs.onChange(changed -> mailbox.post(() -> follow(changed)))::run);
        // The first response tells which cluster's log an unsaved connection has.
        page.scope()
                .add(page.cluster()
                        .statusProperty()
                        .map(ConnectionStatus::isConnected)
                        .subscribe((_, _) -> mailbox.post(() -> follow(logId()))));
    }

    /** Runs the action now, and whenever a record, its task or its entry has changed. */
    void onChange(Runnable action) {
        page.scope().onChange(action, own, stored, journal, tasks.tasks());
    }

    /** The log is read only while it is shown. */
    void setShown(boolean isShownNow) {
        isShown = isShownNow;
        if (isShown) {
            follow(logId());
        }
    }

    Optional<ChangeLogs.Problem> problem() {
        return stored.get().problem();
    }

    /** Returns all rows, newest first. A running change has one only if it is a task of this page. */
    List<ChangeRow> rows() {
        ChangeLogs.Content log = stored.get();
        List<ChangeRecord> records = new ArrayList<>(log.changes());
        records.removeIf(change ->
                log.running().contains(change.id()) && entry(change.id()).isEmpty());
        records.addAll(own);
        // The log lacks a task of release 1.10.0 that was killed, and one from before the tab got other addresses.
        for (LoggedEntry entry : journal.getValue().logged()) {
            if (records.stream().noneMatch(change -> change.id().equals(entry.change()))) {
                records.add(unrecorded(entry));
            }
        }
        return ChangeRecord.latest(records).reversed().stream().map(this::row).toList();
    }

    private ChangeRecord unrecorded(LoggedEntry entry) {
        TaskLabel label = entry.label();
        ChangeResult result = ChangeResult.of(TaskOutcome.of(entry.summary()));
        return begun(entry.change(), entry.at(), ChangeKind.of(label.activity()), label.subject())
                .completed(result, Optional.empty(), page.session().access().separator());
    }

    private ChangeRow row(ChangeRecord change) {
        if (progress(change.id()).isPresent()) {
            return new ChangeRow(change, true, false, "", Optional.empty());
        }
        boolean canUndo = entry(change.id())
                .filter(entry -> entry.isUndoable() && !entry.isBusy() && entry.hasAny(JournalEntry.State.DONE))
                .isPresent();
        return new ChangeRow(
                change,
                false,
                canUndo,
                state(change),
                resumable(change.id()).map(run -> run.summary().pass()));
    }

    private String state(ChangeRecord change) {
        Optional<LoggedEntry> resumable = resumable(change.id());
        if (resumable.isPresent()) {
            return texts.part(resumable.get().summary().report());
        }
        String undone = entry(change.id()).map(texts::undoState).orElse("");
        if (!undone.isEmpty()) {
            return undone;
        }
        if (change.outcome() == ChangeResult.Outcome.APPLIED && change.left().keptCount() > 0) {
            return texts.kept(change.left().keptCount());
        }
        Optional<TaskReport> report = report(change.id());
        ChangeResult.Outcome outcome =
                report.map(found -> TaskOutcome.of(change.kind(), found)).orElse(change.outcome());
        // The report of a continued task has only its last pass.
        boolean isComplete =
                report.filter(found -> found.end() == TaskReport.End.COMPLETE).isPresent();
        if (isComplete && change.outcome() == ChangeResult.Outcome.PARTIAL) {
            return texts.part(
                    change.keyCount(), change.keyCount() + change.left().count());
        }
        if (outcome == ChangeResult.Outcome.PARTIAL && report.isPresent()) {
            return texts.part(report.get());
        }
        return outcome == ChangeResult.Outcome.APPLIED ? "" : lines.outcome(outcome);
    }

    Optional<JournalEntry> entry(ChangeId id) {
        Journal now = journal.getValue();
        if (!now.equals(indexed)) {
            indexed = now;
            entries.clear();
            now.entries().forEach(entry -> entries.put(entry.change(), entry));
        }
        return Optional.ofNullable(entries.get(id));
    }

    /** Returns the change's entry if that has changed one key. */
    Optional<JournalEntry> edit(ChangeId id) {
        return entry(id).filter(entry -> !entry.isBusy() && entry.items().size() == 1);
    }

    /** Returns the entries of the rows that have something to undo, newest first, or to redo, oldest first. */
    List<JournalEntry> targets(List<ChangeRow> rows, Direction direction) {
        List<JournalEntry> oldestFirst = rows.stream()
                .flatMap(row -> entry(row.id()).stream())
                .filter(entry -> hasWork(entry, direction))
                .sorted(Comparator.comparingLong(JournalEntry::number))
                .toList();
        return direction == Direction.UNDO ? oldestFirst.reversed() : oldestFirst;
    }

    private static boolean hasWork(JournalEntry entry, Direction direction) {
        if (direction == Direction.REDO) {
            return entry.hasAny(JournalEntry.State.UNDONE);
        }
        return entry.hasAny(JournalEntry.State.DONE) || entry.hasAny(JournalEntry.State.REJECTED);
    }

    boolean isToday(ChangeRow row) {
        ZoneId zone = ZoneId.systemDefault();
        return !LocalDate.ofInstant(row.change().at(), zone)
                .isBefore(LocalDate.ofInstant(page.context().clock().instant(), zone));
    }

    /** Returns the change's entry if its task was interrupted or cancelled, and has keys left. */
    Optional<LoggedEntry> resumable(ChangeId id) {
        return entry(id).orElse(null) instanceof LoggedEntry run
                        && run.summary().canContinue()
                ? Optional.of(run)
                : Optional.empty();
    }

    Optional<Task.State.Running> progress(ChangeId id) {
        return tasks.task(id).flatMap(Task::progress);
    }

    /** Only the latest tasks still have their reports. */
    Optional<TaskReport> report(ChangeId id) {
        return tasks.task(id).flatMap(Task::report);
    }

    /** Returns how a change can be taken back without this tab's journal; empty if the journal has it. */
    Optional<WayBack> wayBack(ChangeRow row) {
        boolean isInJournal = entry(row.id())
                .filter(entry -> entry.isUndoable() || entry.isBusy())
                .isPresent();
        if (isInJournal || row.isRunning()) {
            return Optional.empty();
        }
        KeyspaceSession session = page.session();
        return Optional.of(WayBack.of(row.change(), session.past().isPresent(), session.etcdClusterId()));
    }

    /** Reads all keys of a change, of which its record may name only the first. */
    void readKeys(ChangeRecord change, Consumer<List<Key>> done) {
        logs.readKeys(change, keys -> {
            List<Key> known = keys.known();
            mailbox.post(() -> done.accept(known));
        });
    }

    /** Passes on the link that restores a change, once its writes have been read. */
    void restore(ChangeRecord change, Consumer<Link> follow) {
        String name = lines.action(change) + ", " + lines.time(change, true);
        logs.readKeys(change, keys -> mailbox.post(() -> openRestore(keys, name, follow)));
    }

    private void openRestore(WrittenKeys keys, String name, Consumer<Link> follow) {
        if (isShown) {
            follow.accept(new Link.RestoreChange(keys, name, Optional.empty()));
        }
    }

    private void follow(ChangeLogId changed) {
        if (isShown && changed.equals(logId())) {
            logs.read(changed, found -> mailbox.post(() -> stored.set(found)));
        }
    }

    private ChangeRecord begun(ChangeId id, Instant at, ChangeKind kind, String subject) {

        return ChangeRecord.begun(id, at, page.session().access(), kind, subject);
    }

    private OpenChange begin(ChangeId id, ChangeKind kind, String subject) {
        KeyspaceSession session = page.session();
        Instant at = entry(id).map(JournalEntry::at).orElseGet(page.context().clock()::instant);
        ChangeRecord begun = begun(id, at, kind, subject);
        if (progress(id).isPresent()) {
            addOwn(begun);
        }
        return logs.begin(
                logId(),
                begun,
                result -> {
                    ChangeRecord completed = begun.completed(
                            result, session.etcdClusterId(), session.access().separator());
                    mailbox.post(() -> addOwn(completed));
                    return completed;
                },
                () -> mailbox.post(() -> page.host().warn(page.text("changeLog.notSaved"))));
    }

    private void addOwn(ChangeRecord change) {
        for (int i = own.size() - 1; i >= 0; i--) {
            if (own.get(i).id().equals(change.id())) {
                own.set(i, change.after(own.get(i)));
                return;
            }
        }
        own.add(change);
        if (own.size() > MAX_OWN_RECORDS) {
            own.removeFirst();
        }
    }

    private ChangeLogId logId() {
        Ownership ownership = page.host().ownership(page.cluster());
        String name = ownership.own().name();
        // The tab of a deleted connection keeps its name, which another connection may get.
        boolean isSaved =
                ownership.saved().stream().anyMatch(saved -> saved.name().equals(name));
        return isSaved
                ? ChangeLogId.ofSaved(name)
                : ChangeLogId.of(page.session().access());
    }
}
