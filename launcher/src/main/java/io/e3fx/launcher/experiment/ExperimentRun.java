package io.e3fx.launcher.experiment;

import io.e3fx.client.DefectException;
import io.e3fx.client.transport.Defects;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.experiment.Outcome.Reason;
import io.e3fx.launcher.experiment.Progress.CancelledException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * One run of an experiment on a local cluster, which may be owned by another process. The run changes neither the keys
 * nor the revision. Thread-safe.
 */
public final class ExperimentRun {

    private final KnownCluster cluster;
    private final Experiment experiment;
    private final Duration holdDuration;
    private final Progress progress;
    private final FutureTask<Outcome> task = new FutureTask<>(this::execute);

    /**
     * Prepares a run.
     *
     * @param holdDuration the least time for which each fault stays in place; positive, up to {@link Experiment#MAX_HOLD}
     * @param listener receives the events in order, on the run's own thread
     */
    public ExperimentRun(
            KnownCluster cluster, Experiment experiment, Duration holdDuration, Consumer<ExperimentEvent> listener) {
        if (!holdDuration.isPositive() || holdDuration.compareTo(Experiment.MAX_HOLD) > 0) {
            throw new IllegalArgumentException("hold time out of range: " + holdDuration);
        }
        this.cluster = cluster;
        this.experiment = experiment;
        this.holdDuration = holdDuration;
        this.progress = new Progress(listener);
    }

    /**
     * Runs the experiment, and returns once its faults are healed. Interruption cancels the experiment, but healing
     * still completes.
     */
    public Outcome run() {
        Thread.ofPlatform().daemon().name("experiment").start(task);
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException _) {
                    isInterrupted = true;
                    cancel();
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the experiment failed: " + e.getCause(), e);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Asks the run to heal its faults and finish as soon as possible. A wipe in progress completes first. Does not
     * block.
     */
    public void cancel() {
        progress.cancel();
    }

    private Outcome execute() throws InterruptedException {
        try {
            Optional<ExperimentLock> lock = ExperimentLock.tryAcquire(cluster.folder());
            if (lock.isEmpty()) {
                return new Outcome.Rejected(Reason.ALREADY_RUNNING);
            }
            try (ExperimentLock _ = lock.get()) {
                return checkAndRun();
            }
        } catch (IOException | ClusterException e) {
            return new Outcome.Failed(e);
        }
    }

    private Outcome checkAndRun() throws ClusterException, InterruptedException {
        ClusterStatus seen = cluster.readStatus();
        Optional<Outcome.Rejected> blocker = Preflight.blocker(cluster, seen);
        if (blocker.isPresent()) {
            return blocker.get();
        }
        Baseline baseline = Preflight.baseline(experiment, seen.layout());
        blocker = baseline.blocker(experiment);
        return blocker.isPresent() ? blocker.get() : runAndHeal(seen.layout(), baseline);
    }

    private Outcome runAndHeal(ClusterLayout layout, Baseline baseline) throws ClusterException, InterruptedException {
        Injector injector = new Injector(cluster, NodeRuntime.find(), layout, progress, holdDuration);
        Outcome outcome;
        try (Procedure procedure = new Procedure(layout, baseline, injector, progress, holdDuration)) {
            procedure.run(experiment);
            outcome = new Outcome.Completed(progress.isAsExpected());
        } catch (CancelledException _) {
            outcome = new Outcome.Cancelled();
        } catch (ClusterException | RuntimeException e) {
            outcome = new Outcome.Failed(e);
        } catch (Error defect) {
            // Continue, so that the faults are healed.
            Defects.report(defect);
            outcome = new Outcome.Failed(DefectException.inWrite(defect));
        }
        // If the procedure completed normally, it has already tried to heal its faults.
        if (!(outcome instanceof Outcome.Completed)) {
            var _ = injector.heal();
        }
        if (!injector.isClusterRunning()) {
            return new Outcome.ClusterStopped();
        }
        return injector.affected().isEmpty() ? outcome : new Outcome.NotHealed(injector.affected());
    }
}
