package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cluster.LocalCluster;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The shutdown hook of {@code e3fx up}, which stops the members unless the cluster is detached. Thread-safe.
 *
 * <p>A signal is the normal way to stop a cluster that is ready, so the exit status is then 0. During startup, the
 * signal determines the status: 130 after Ctrl+C, 143 after SIGTERM.
 */
final class UpShutdown {

    private enum Stage {
        STARTING,
        SERVING,
        /** The command has returned or failed, and has set its own exit status. */
        FINISHED
    }

    private final UpReport report;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.STARTING);
    private volatile boolean inProgress;

    UpShutdown(UpReport report) {
        this.report = report;
    }

    /** Registers a shutdown hook that closes the cluster. */
    void closeOnExit(LocalCluster cluster) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(cluster)));
    }

    /** Registers a shutdown hook for a cluster that another process owns. It only sets the exit status. */
    void leaveOnExit() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (stage.get() == Stage.SERVING) {
                Runtime.getRuntime().halt(ExitCode.OK);
            }
        }));
    }

    /** Records that the members are ready and the startup report is printed. */
    void serving() {
        stage.set(Stage.SERVING);
    }

    /** Records that {@code e3fx up} has finished, so that the shutdown hook does not override its exit status. */
    void finished() {
        stage.set(Stage.FINISHED);
    }

    /**
     * Returns whether the shutdown hook has started. From then on, operations on the cluster may fail simply because it
     * is being closed.
     */
    boolean isInProgress() {
        return inProgress;
    }

    private void close(LocalCluster cluster) {
        Stage reached = stage.get();
        inProgress = true;
        if (cluster.isDetached()) {
            cluster.close();
            report.leftRunning(cluster.layout(), reached != Stage.FINISHED);
        } else {
            report.stopping(reached != Stage.FINISHED);
            cluster.close();
            report.stopped();
        }
        if (reached == Stage.SERVING) {
            Runtime.getRuntime().halt(ExitCode.OK);
        }
    }
}
