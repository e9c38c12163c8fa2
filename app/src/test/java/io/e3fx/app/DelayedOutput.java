package io.e3fx.app;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Writes to a stream after a fixed delay, without blocking the writer. Confined to one thread. */
final class DelayedOutput implements AutoCloseable {

    private final OutputStream out;
    private final Duration delay;
    private final ExecutorService sender =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

    DelayedOutput(OutputStream out, Duration delay) {
        this.out = out;
        this.delay = delay;
    }

    /** Takes ownership of the bytes. Without a delay, writes them at once. */
    void write(byte[] bytes) throws IOException {
        if (delay.isZero()) {
            out.write(bytes);
            return;
        }
        long dueNanos = System.nanoTime() + delay.toNanos();
        sender.execute(() -> {
            try {
                TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
                out.write(bytes);
            } catch (IOException | InterruptedException _) {
                // The connection is closed, so the bytes are lost.
            }
        });
    }

    /** Waits until the delayed bytes are written. The stream stays open. */
    @Override
    public void close() {
        sender.close();
    }
}
