package io.e3fx.client.v3.rpc;

import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;

/** Keeps one connection within the server's limit of concurrent streams, which Jetty does only in its pool. Thread-safe. */
final class StreamSlots {
    private final IntSupplier maxStreams;
    private final Lock lock = new ReentrantLock(true);
    private final Condition released = lock.newCondition();
    private int used;

    /** Creates the slots for a limit that the server may change, and that is negative if there is none. */
    StreamSlots(IntSupplier maxStreams) {
        this.maxStreams = maxStreams;
    }

    /** Waits for a free stream. Fails only if no stream at all has ended within the timeout. */
    void acquire(Duration timeout) throws NotSentException, InterruptedException {
        lock.lockInterruptibly();
        try {
            while (isFull()) {
                if (!released.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                    throw new NotSentException(
                            "no free stream within " + timeout.toMillis() + " ms",
                            new NoResponseException(timeout, new TimeoutException()));
                }
            }
            used++;
        } finally {
            lock.unlock();
        }
    }

    private boolean isFull() {
        int max = maxStreams.getAsInt();
        return max >= 0 && used >= max;
    }

    void release() {
        lock.lock();
        try {
            used--;
            released.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
