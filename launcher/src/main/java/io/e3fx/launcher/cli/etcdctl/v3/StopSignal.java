package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.launcher.cli.terminal.Console;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command clean up after SIGINT or SIGTERM, and choose its exit status: the signal interrupts the command's
 * thread, and the process exits once that thread has called {@link #finish}.
 */
final class StopSignal {
    /** Enough to stop the user's program and then to send a request. */
    private static final int MAX_SECONDS = 60;

    private final Console console;
    private final Thread command = Thread.currentThread();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    StopSignal(Console console) {
        this.console = console;
    }

    /** Catches the signals from now on. Does nothing unless the command is the process's own. */
    void install() {
        if (console.isProcessConsole()) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop-signal"));
        }
    }

    private void stop() {
        if (!status.isDone()) {
            command.interrupt();
        }
        int code = status.completeOnTimeout(V3CommandException.FAILED, MAX_SECONDS, TimeUnit.SECONDS)
                .join();
        console.out().flush();
        Runtime.getRuntime().halt(code);
    }

    void finish(int exitStatus) {
        status.complete(exitStatus);
    }
}
