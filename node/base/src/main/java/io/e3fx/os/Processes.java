package io.e3fx.os;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Ends processes. A killed process keeps its files open until it has exited, and Windows cannot delete those. */
public final class Processes {
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private Processes() {}

    /** Kills the processes, and waits up to ten seconds for their exit, even if the thread is interrupted. */
    public static void kill(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroyForcibly);
        awaitExit(processes, KILL_TIMEOUT);
    }

    /** Returns when all processes have exited or the timeout has elapsed. Ignores interruption. */
    public static void awaitExit(List<ProcessHandle> processes, Duration timeout) {
        CompletableFuture.allOf(processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null)
                .join();
    }
}
