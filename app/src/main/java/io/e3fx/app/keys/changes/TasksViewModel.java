package io.e3fx.app.keys.changes;

import io.e3fx.app.keys.changes.Task.State;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Background;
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
    private final Map<Long, Watcher> watchers = new HashMap<>();
    private long lastNumber;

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
     * @param entry the number of the journal entry that the job fills; 0 for an undo or redo
     * @param result says what the job has written; called on its thread
     * @param whenDone receives the report on the FX thread
     * @return false if the task was not started because too many are running
     */
    public boolean start(
            TaskLabel label,
            long entry,
            Job job,
            Function<TaskReport, ChangeResult> result,
            Consumer<? super TaskReport> whenDone) {
        if (watchers.size() >= MAX_RUNNING) {
            return false;
        }
        long number = ++lastNumber;
        Watcher watcher = new Watcher(number);
        watchers.put(number, watcher);
        tasks.addFirst(new Task(number, entry, label, new State.Running(0, 0, false)));
        runningCount.set(watchers.size());
        Consumer<TaskReport> finish = report -> {
            watchers.remove(number);
            change(number, new State.Finished(report));
            runningCount.set(watchers.size());
            forgetOldest();
            whenDone.accept(report);
        };
        background.change(
                new ChangeIntent<TaskReport>(
                        ChangeKind.of(label.activity()),
                        label.subject(),
                        report -> logged(label, result.apply(report).ofTask(number))),
                () -> job.run(watcher),
                finish,
                _ -> finish.accept(TaskReport.UNKNOWN));
        return true;
    }

    /** The keys alone say neither where they came from, nor what an unfinished task was meant to change. */
    private static ChangeResult logged(TaskLabel label, ChangeResult result) {
        // An undo or redo of a move names both ends of each key.
        boolean hasSource = label.hasSource() || result.keys().count() > result.keyCount();
        boolean needsLabel = hasSource || result.outcome() != ChangeResult.Outcome.APPLIED;
        return needsLabel ? result.naming(label.subject()) : result;
    }

    /** Cancels a task. Steps in flight still complete. */
    public void cancel(long number) {
        Watcher watcher = watchers.get(number);
        if (watcher != null) {
            watcher.cancelled.set(true);
            watcher.show();
        }
    }

    /** Corrects the report of the newest task with this label whose outcome was partly unknown. */
    void correct(TaskLabel label, TaskReport totals) {
        for (Task task : tasks) {
            if (task.label().equals(label)
                    && task.state() instanceof State.Finished(var report)
                    && report.isUncertain()) {
                change(task.number(), new State.Finished(report.settledAs(totals)));
                return;
            }
        }
    }

    /** Returns why the newest task with this label stopped, if that was for lack of space. */
    Optional<TaskFailure> quotaStop(TaskLabel label) {
        for (Task task : tasks) {
            if (task.label().equals(label) && task.state() instanceof State.Finished(var report)) {
                return report.failures().stream()
                        .filter(TaskFailure.NearQuota.class::isInstance)
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    /** The number of tasks so far, including those that have been discarded. */
    public long startedCount() {
        return lastNumber;
    }

    Optional<Task> task(long number) {
        return tasks.stream().filter(task -> task.number() == number).findFirst();
    }

    @Override
    public void close() {
        watchers.values().forEach(watcher -> watcher.cancelled.set(true));
    }

    private void change(long number, State state) {
        for (int i = 0; i < tasks.size(); i++) {
            if (tasks.get(i).number() == number) {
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
        private final long number;
        private final AtomicBoolean cancelled = new AtomicBoolean();
        private final AtomicBoolean isPosted = new AtomicBoolean();
        private volatile int done;
        private volatile int total;

        Watcher(long number) {
            this.number = number;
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
            if (watchers.containsKey(number)) {
                change(number, new State.Running(done, total, cancelled.get()));
            }
        }
    }
}
