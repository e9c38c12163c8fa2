package io.e3fx.launcher.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Stops several members concurrently. */
final class MembersShutdown {

    /** The grace period after which a stopping member is killed. */
    static final Duration DEADLINE = Duration.ofSeconds(8);

    private MembersShutdown() {}

    /** Stops the processes and waits for them to exit. */
    static void stop(List<NodeProcess> processes) throws InterruptedException {
        List<Thread> stopping = new ArrayList<>();
        for (NodeProcess process : processes) {
            stopping.add(Thread.ofPlatform().daemon().start(() -> stop(process)));
        }
        for (Thread thread : stopping) {
            thread.join();
        }
    }

    /**
     * Stops all processes even if this thread is interrupted, because a leaked process is worse than a late exit.
     * Returns whether the thread was interrupted.
     */
    static boolean stopUninterruptibly(List<NodeProcess> processes) {
        boolean interrupted = false;
        while (true) {
            try {
                stop(processes);
                return interrupted;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
    }

    private static void stop(NodeProcess process) {
        try {
            process.stop(DEADLINE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
