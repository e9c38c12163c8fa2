package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.time.Duration;
import java.util.List;

/** Waits for the members that a previous owner has left running. */
final class Orphans {

    /** How long orphaned members may take to exit and release their ports. */
    static final Duration DEADLINE = Duration.ofSeconds(6);

    private static final Duration PAUSE = Duration.ofMillis(10);

    private Orphans() {}

    /**
     * Ensures that no member is running. Members that have lost their owner exit automatically unless the cluster is
     * detached, so this method waits for them.
     *
     * @throws ClusterException if detached members are running
     */
    static void requireStopped(ClusterFiles files, String name) throws ClusterException, InterruptedException {
        List<ProcessHandle> running = files.runningProcesses();
        if (files.isDetached() && !running.isEmpty()) {
            throw new ClusterException("cluster '" + name + "' is running: stop it with 'e3fx down " + name + "'");
        }
        awaitExit(running);
    }

    /** Waits for orphaned members to exit. Kills those that are paused or miss the deadline. */
    static void awaitExit(Iterable<ProcessHandle> orphans) throws InterruptedException {
        long end = System.nanoTime() + DEADLINE.toNanos();
        for (ProcessHandle orphan : orphans) {
            boolean isPaused = Signals.isPaused(orphan.pid());
            while (!Signals.hasExited(orphan)) {
                if (isPaused || System.nanoTime() - end >= 0) {
                    orphan.destroyForcibly();
                }
                Thread.sleep(PAUSE);
            }
        }
    }
}
