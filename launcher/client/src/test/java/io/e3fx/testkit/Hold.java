package io.e3fx.testkit;

import java.util.ArrayDeque;
import java.util.Queue;

/** Queues messages in order until {@link #release} is called. Thread-safe. */
public final class Hold {

    private final Queue<Runnable> held = new ArrayDeque<>();
    private boolean isReleased;

    Hold() {}

    static Hold released() {
        Hold hold = new Hold();
        hold.release();
        return hold;
    }

    /** Whether a message is waiting to be released. */
    public synchronized boolean isHolding() {
        return !held.isEmpty();
    }

    /** Delivers the waiting messages and all later ones. */
    public void release() {
        for (Runnable delivery = next(); delivery != null; delivery = next()) {
            delivery.run();
        }
    }

    private synchronized Runnable next() {
        isReleased = held.isEmpty();
        return held.poll();
    }

    void pass(Runnable delivery) {
        synchronized (this) {
            if (!isReleased) {
                held.add(delivery);
                return;
            }
        }
        delivery.run();
    }
}
