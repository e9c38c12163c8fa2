package io.e3fx.launcher.experiment;

import io.e3fx.launcher.cluster.spec.ClusterLayout;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Repeatedly commits an empty Raft entry through one member and tallies the results. Runs on its own thread.
 * Thread-safe.
 */
final class WriteLoop implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final Thread thread =
            Thread.ofPlatform().daemon().name("experiment-writes").unstarted(this::loop);

    /** Held during a write; guards the fields below. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Probes probes;
    private Optional<String> member = Optional.empty();
    private WriteTally tally = WriteTally.EMPTY;

    WriteLoop(ClusterLayout layout) {
        probes = new Probes(layout, Probes.SHORT_TIMEOUT);
    }

    /** Directs further writes to the given member. Returns once no write to the previous member is in flight. */
    void switchTo(String next) {
        lock.lock();
        try {
            if (member.isEmpty()) {
                thread.start();
            }
            probes.disconnect(next);
            member = Optional.of(next);
        } finally {
            lock.unlock();
        }
    }

    /** Performs one more write and returns the up-to-date tally. */
    WriteTally write() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long sentNanos = System.nanoTime();
            boolean isAcknowledged = probes.write(member.orElseThrow());
            tally = tally.withWrite(sentNanos, System.nanoTime(), isAcknowledged);
            return tally;
        } finally {
            lock.unlock();
        }
    }

    private void loop() {
        try {
            while (true) {
                var _ = write();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException _) {
            // The loop was closed.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        lock.lock();
        try {
            probes.close();
        } finally {
            lock.unlock();
        }
    }
}
