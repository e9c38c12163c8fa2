package io.e3fx.app.keys.changes;

import io.e3fx.app.keys.changes.Task.State;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Background;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/** The tasks of one cluster, newest first. Confined to the FX thread. */
public final class TasksViewModel implements AutoCloseable {

    /** The maximum number of concurrent tasks. More would slow each other down and be hard to follow. */
    static final int MAX_RUNNING = 8;

    /**
     * The number of finished tasks to retain. Older ones are discarded, because each report may hold thousands of
     * lines.
     */
    static final int MAX_FINISHED = 50;

    private final Background background;
    private final Supplier<Optional<QuotaGuard>> quotaGuards;
    private final ObservableList<Task> tasks = FXCollections.observableArrayList();
    private final ObservableList<Task> readOnlyTasks = FXCollections.unmodifiableObservableList(tasks);
    private final ReadOnlyIntegerWrapper runningCount = new ReadOnlyIntegerWrapper();
    private final Map<ChangeId, Watcher> watchers = new HashMap<>();
    private long startedCount;

    public TasksViewModel(Background background, Supplier<Optional<QuotaGuard>> quotaGuards) {
        this.quotaGuards = quotaGuards;
        this.background = background;
    }

    /** The running and finished tasks, newest first. */
    public ObservableList<Task> tasks() {
        return readOnlyTasks;
    }

    public ReadOnlyIntegerProperty runningCountProperty() {
        return runningCount.getReadOnlyProperty();
    }

    /**
     * Starts a task.
     *
     * @param result says what the job has written; called on its thread
     * @param whenDone receives the report on the FX thread
     * @return false if the task was not started because too many are running
     */
    public boolean start(
            TaskLabel label,
            Job job,
            Function<TaskReport, ChangeResult> result,
            Consumer<? super TaskReport> whenDone) {
        ChangeId id = background.gate().newChange();
        return start(id, id, label, job, result, whenDone);
    }

    /** Starts a task that works on the entry of a change. One that continues that change has its ID, and replaces its task. */
    boolean start(
            ChangeId id,
            ChangeId entry,
            TaskLabel label,
            Job job,
            Function<TaskReport, ChangeResult> result,
            Consumer<? super TaskReport> whenDone) {
        if (watchers.size() >= MAX_RUNNING) {
            return false;
        }
        startedCount++;
        Watcher watcher = new Watcher(id);
        watchers.put(id, watcher);
        tasks.removeIf(task -> task.id().equals(id));
        tasks.addFirst(new Task(id, entry, label, new State.Running(0, 0, false)));
        runningCount.set(watchers.size());
        Consumer<TaskReport> finish = report -> {
            watchers.remove(id);
            change(id, new State.Finished(report));
            runningCount.set(watchers.size());
            forgetOldest();
            whenDone.accept(report);
        };
        background.change(
                id,
                new ChangeIntent<>(ChangeKind.of(label.activity()), label.subject(), result),
                () -> job.run(watcher),
                finish,
                _ -> finish.accept(TaskReport.UNKNOWN));
        return true;
    }

    /** Cancels a task. Steps in flight still complete. */
    public void cancel(ChangeId id) {
        Watcher watcher = watchers.get(id);
        if (watcher != null) {
            watcher.cancelled.set(true);
            watcher.show();
        }
    }

    /** Corrects the report of the latest task on this entry, if its outcome was partly unknown. */
    void correct(ChangeId entry, TaskReport totals) {
        latestOn(entry)
                .ifPresent(task -> task.report()
                        .filter(TaskReport::isUncertain)
                        .ifPresent(report -> change(task.id(), new State.Finished(report.settledAs(totals)))));
    }

    /** Returns why the latest task on this entry stopped, if that was for lack of space. */
    Optional<TaskFailure> quotaStop(ChangeId entry) {
        return latestOn(entry).flatMap(Task::report).stream()
                .flatMap(report -> report.failures().stream())
                .filter(TaskFailure.NearQuota.class::isInstance)
                .findFirst();
    }

    private Optional<Task> latestOn(ChangeId entry) {
        return tasks.stream().filter(task -> task.entry().equals(entry)).findFirst();
    }

    /** The number of tasks so far, including those that have been discarded. */
    public long startedCount() {
        return startedCount;
    }

    Optional<Task> task(ChangeId id) {
        return tasks.stream().filter(task -> task.id().equals(id)).findFirst();
    }

    @Override
    public void close() {
        watchers.values().forEach(watcher -> watcher.cancelled.set(true));
    }

    private void change(ChangeId id, State state) {
        for (int i = 0; i < tasks.size(); i++) {
            if (tasks.get(i).id().equals(id)) {
                tasks.set(i, tasks.get(i).with(state));
                return;
            }
        }
    }

    private void forgetOldest() {
        int finished = 0;
        for (int i = 0; i < tasks.size(); i++) {
            if (!tasks.get(i).isRunning() && ++finished > MAX_FINISHED) {
                tasks.remove(i--);
            }
        }
    }

    /** Forwards progress to the FX thread, at most once per pulse. */
    private final class Watcher implements Job.Monitor {
        private final ChangeId id;
        private final AtomicBoolean cancelled = new AtomicBoolean();
        private final AtomicBoolean isPosted = new AtomicBoolean();
        private volatile int done;
        private volatile int total;

        Watcher(ChangeId id) {
            this.id = id;
        }

        @Override
        public boolean isCancelled() {
            return cancelled.get();
        }

        @Override
        public void progress(int doneCount, int totalCount) {
            done = doneCount;
            total = totalCount;
            if (isPosted.compareAndSet(false, true)) {
                background.mailbox().post(() -> {
                    isPosted.set(false);
                    show();
                });
            }
        }

        @Override
        public void logged(int keyCount) {
            progress(keyCount, 0);
        }

        @Override
        public Optional<QuotaGuard> newQuotaGuard() {
            return quotaGuards.get();
        }

        void show() {
            if (watchers.containsKey(id)) {
                change(id, new State.Running(done, total, cancelled.get()));
            }
        }
    }
}
