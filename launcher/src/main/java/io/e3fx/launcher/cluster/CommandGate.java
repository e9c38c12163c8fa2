package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.spec.OwnerLeavingException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Counts an owner's commands in flight, so that it releases its cluster only between commands. Thread-safe. */
final class CommandGate {

    private int inFlight;
    private boolean isClosed;

    /** Admits a command, which must call {@link #leave} when it has completed. */
    synchronized void enter() throws OwnerLeavingException {
        if (isClosed) {
            throw new OwnerLeavingException();
        }
        inFlight++;
    }

    synchronized void leave() {
        inFlight--;
        notifyAll();
    }

    /** Closes the gate if no command is in flight and the condition holds. Returns whether the gate is closed. */
    synchronized boolean closeIf(BooleanSupplier condition) {
        if (inFlight == 0 && condition.getAsBoolean()) {
            isClosed = true;
        }
        return isClosed;
    }

    /**
     * Closes the gate once no command is in flight, after the timeout, or on interruption. Commands are admitted until
     * then, because one in flight may depend on them: a member that starts needs the others for a quorum.
     */
    synchronized void drain(Duration timeout) {
        long endNanos = System.nanoTime() + timeout.toNanos();
        try {
            while (inFlight > 0 && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        isClosed = true;
    }
}
