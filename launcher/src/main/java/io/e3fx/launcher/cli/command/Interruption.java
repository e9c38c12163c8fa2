package io.e3fx.launcher.cli.command;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command clean up after Ctrl+C. While this object is open, Ctrl+C interrupts the thread that created the
 * object. The JVM then waits up to 30 seconds for the object to be closed before it exits.
 */
public final class Interruption implements AutoCloseable {
    private static final int MAX_SECONDS = 30;

    private final Thread command = Thread.currentThread();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = new Thread(() -> {
        command.interrupt();
        try {
            var _ = closed.await(MAX_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    });

    public Interruption() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down.
        }
    }
}
