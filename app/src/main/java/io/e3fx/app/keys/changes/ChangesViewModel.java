package io.e3fx.app.keys.changes;

import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeLogId;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.LoggedChange;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * Adds a page's writes to the log of its connection, and joins that log with the page's tasks and journal. Confined to
 * the FX thread.
 */
final class ChangesViewModel {

    /** As many as the journal has entries. Older rows are still in the log. */
    private static final int MAX_OWN_ROWS = 1000;

    private final Page page;
    private final TasksViewModel tasks;
    private final ObservableValue<Journal> journal;
    private final ChangeLogs logs;
    private final FxMailbox mailbox;
    private final ObservableList<ChangeRow> own = FXCollections.observableArrayList();
    private final ObjectProperty<ChangeLogs.Content> stored =
            new SimpleObjectProperty<>(new ChangeLogs.Content(List.of(), Optional.empty()));
    private long lastTask;
    private boolean isShown;

    ChangesViewModel(Page page, TasksViewModel tasks, ObservableValue<Journal> journal) {
        this.page = page;
        this.tasks = tasks;
        this.journal = journal;
        logs = page.context().changeLogs();
        mailbox = page.context().background().mailbox();
    }

    /** Follows the page's gate, its tasks and the log, until the page closes. */
    void start() {
        page.gate().setLog(this::begin);
        page.scope().onChange(this::addNewTask, tasks.runningCountProperty());
        page.scope().add(logs.onChange(changed -> mailbox.post(() -> follow(changed)))::run);
        // The first response tells which cluster's log an unsaved connection has.
        page.scope()
                .add(page.cluster()
                        .statusProperty()
                        .map(ConnectionStatus::isConnected)
                        .subscribe((_, _) -> mailbox.post(() -> follow(id()))));
    }

    /** Runs the action now, and whenever a row, its task or its entry has changed. */
    void onChange(Runnable action) {
        page.scope().onChange(action, own, stored, journal, tasks.tasks());
    }

    /** The log is read only while it is shown. */
    void setShown(boolean isShownNow) {
        isShown = isShownNow;
        if (isShown) {
            follow(id());
        }
    }

    Optional<ChangeLogs.Problem> problem() {
        return stored.get().problem();
    }

    /** Returns all rows, newest first. */
    List<ChangeRow> rows() {
        Set<LoggedChange> ownLines = own.stream().map(ChangeRow::line).collect(Collectors.toSet());
        List<ChangeRow> rows = stored.get().changes().stream()
                .filter(line -> !ownLines.contains(line))
                .map(line -> new ChangeRow(line, 0, 0))
                .collect(Collectors.toCollection(ArrayList::new));
        for (LoggedEntry entry : journal.getValue().logged()) {
            if (own.stream().noneMatch(row -> row.entry() == entry.number())) {
                addRecovered(entry, rows);
            }
        }
        rows.addAll(own);
        rows.sort(Comparator.comparing(row -> row.line().at()));
        return rows.reversed();
    }

    /** A task of an earlier tab has a line, unless the app has crashed. */
    private void addRecovered(LoggedEntry entry, List<ChangeRow> rows) {
        LoggedChange made = line(
                entry.at(), entry.label(), ChangeResult.outcome(entry.summary().report()));
        for (int i = rows.size() - 1; i >= 0; i--) {
            LoggedChange line = rows.get(i).line();
            boolean isSameTask = line.kind() == made.kind() && line.subject().equals(made.subject());
            if (isSameTask && line.revision() == entry.revision()) {
                rows.set(i, new ChangeRow(line, 0, entry.number()));
                return;
            }
        }
        rows.add(new ChangeRow(made, 0, entry.number()));
    }

    Optional<JournalEntry> entry(ChangeRow row) {
        return row.entry() == 0 ? Optional.empty() : journal.getValue().entry(row.entry());
    }

    /** Returns the row's entry if that has changed one key. */
    Optional<JournalEntry> edit(ChangeRow row) {
        return entry(row).filter(entry -> !entry.isBusy() && entry.items().size() == 1);
    }

    boolean canUndo(ChangeRow row) {
        return entry(row)
                .filter(entry -> entry.isUndoable() && !entry.isBusy() && entry.hasAny(JournalEntry.State.DONE))
                .isPresent();
    }

    boolean isToday(ChangeRow row) {
        ZoneId zone = ZoneId.systemDefault();
        return !LocalDate.ofInstant(row.line().at(), zone)
                .isBefore(LocalDate.ofInstant(page.context().clock().instant(), zone));
    }

    boolean isPending(ChangeRow row) {
        return progress(row).isPresent() || resumable(row).isPresent();
    }

    /** Returns the row's entry if its task was interrupted or cancelled, and has keys left. */
    Optional<LoggedEntry> resumable(ChangeRow row) {
        return entry(row).orElse(null) instanceof LoggedEntry run
                        && run.summary().canContinue()
                ? Optional.of(run)
                : Optional.empty();
    }

    Optional<Task.State.Running> progress(ChangeRow row) {
        return state(row) instanceof Task.State.Running running ? Optional.of(running) : Optional.empty();
    }

    /** Only the latest tasks still have their reports. */
    Optional<TaskReport> report(ChangeRow row) {
        return state(row) instanceof Task.State.Finished(var report) ? Optional.of(report) : Optional.empty();
    }

    ChangeResult.Outcome outcome(ChangeRow row) {
        return report(row).map(ChangeResult::outcome).orElse(row.line().outcome());
    }

    /** Returns the report of a task that has keys left, or was only partly applied. */
    Optional<TaskReport> partialReport(ChangeRow row) {
        return resumable(row)
                .map(run -> run.summary().report())
                .or(() -> report(row).filter(_ -> outcome(row) == ChangeResult.Outcome.PARTIAL));
    }

    private Task.@Nullable State state(ChangeRow row) {
        return tasks.task(row.task()).map(Task::state).orElse(null);
    }

    /** Returns why the row's keys cannot be restored from the cluster's history; empty if that can be tried. */
    Optional<NoRestore> whyNoRestore(ChangeRow row) {
        LoggedChange line = row.line();
        if (line.revision() == 0 && line.keyCount() == 0) {
            return Optional.of(
                    line.outcome() == ChangeResult.Outcome.UNKNOWN ? NoRestore.UNKNOWN : NoRestore.NO_CHANGED_KEY);
        }
        if (line.isV2()) {
            return Optional.of(page.session().past().isEmpty() ? NoRestore.V2 : NoRestore.V3_SHOWN);
        }
        if (line.keys().count() == 0 || line.keys().firstRevision() == 0) {
            return Optional.of(NoRestore.NO_KEYS);
        }
        if (page.session().past().isEmpty()) {
            return Optional.of(NoRestore.V2_SHOWN);
        }
        boolean isOtherCluster = page.session()
                .etcdClusterId()
                .filter(id -> !id.equals(line.clusterId()))
                .isPresent();
        return isOtherCluster ? Optional.of(NoRestore.OTHER_CLUSTER) : Optional.empty();
    }

    enum NoRestore {
        UNKNOWN,
        NO_CHANGED_KEY,
        V2,
        V3_SHOWN,
        NO_KEYS,
        V2_SHOWN,
        OTHER_CLUSTER
    }

    private void follow(ChangeLogId changed) {
        if (isShown && changed.equals(id())) {
            logs.read(changed, found -> mailbox.post(() -> stored.set(found)));
        }
    }

    /** A task has a row from its start, and gets its line when it ends. */
    private void addNewTask() {
        tasks.task(tasks.startedCount())
                .filter(task -> task.number() > lastTask)
                .ifPresent(task -> {
                    lastTask = task.number();
                    LoggedChange line =
                            line(page.context().clock().instant(), task.label(), ChangeResult.Outcome.UNKNOWN);
                    // The row of a continued task stands for all of it, and the earlier one is only a line of the log.
                    own.removeIf(row -> task.entry() != 0 && row.entry() == task.entry());
                    add(new ChangeRow(line, task.number(), task.entry()));
                });
    }

    private LoggedChange line(Instant at, TaskLabel label, ChangeResult.Outcome outcome) {
        ChangeKind kind = ChangeKind.of(label.activity());
        return LoggedChange.of(at, page.session().access(), "", kind, label.subject(), ChangeResult.of(outcome));
    }

    private Consumer<ChangeResult> begin(ChangeKind kind, String subject) {
        KeyspaceSession session = page.session();
        ConnectionSettings access = session.access();
        Instant at = page.context().clock().instant();
        Consumer<LoggedChange> log =
                logs.begin(id(), () -> mailbox.post(() -> page.host().warn(page.text("changeLog.notSaved"))));
        return result -> {
            LoggedChange line =
                    LoggedChange.of(at, access, session.etcdClusterId().orElse(""), kind, subject, result);
            mailbox.post(() -> ended(line, result.task()));
            log.accept(line);
        };
    }

    private void ended(LoggedChange line, long task) {
        if (task != 0) {
            own.replaceAll(row -> row.task() == task ? new ChangeRow(line, task, row.entry()) : row);
            return;
        }
        long entry = journal.getValue().entries().reversed().stream()
                .filter(found -> line.revision() != 0 && found.revision() == line.revision())
                .mapToLong(JournalEntry::number)
                .findFirst()
                .orElse(0);
        add(new ChangeRow(line, 0, entry));
    }

    private void add(ChangeRow row) {
        own.add(row);
        if (own.size() > MAX_OWN_ROWS) {
            own.removeFirst();
        }
    }

    private ChangeLogId id() {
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
