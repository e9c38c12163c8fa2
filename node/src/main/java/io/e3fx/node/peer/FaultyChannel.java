package io.e3fx.node.peer;

import io.e3fx.node.faults.Effect;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Applies injected faults to the calls in one direction of a connection, preserving their order. Thread-safe. */
final class FaultyChannel {
    private static final Effect NONE = new Effect.Delay(Duration.ZERO);
    private static final long POLL_MILLIS = 100;

    private final Supplier<Optional<Effect>> faults;
    private final PeerConnection wire;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean hasDropped;
    private long lastDueNanos;

    /**
     * Creates a channel.
     *
     * @param faults supplies the active fault, if any
     * @param wire the underlying connection, which this channel closes to make calls fail
     */
    FaultyChannel(Supplier<Optional<Effect>> faults, PeerConnection wire) {
        this.faults = faults;
        this.wire = wire;
    }

    /** Forwards, delays or drops a call, depending on the active fault. */
    void pass(Runnable step) {
        Optional<Effect> effect = faults.get();
        synchronized (this) {
            if (effect.isPresent() || hasDropped || !waiting.isEmpty()) {
                applyFault(step, effect.orElse(NONE));
                return;
            }
        }
        step.run();
    }

    private void applyFault(Runnable step, Effect effect) {
        switch (effect) {
            case Effect.Drop() -> {
                if (!hasDropped) {
                    hasDropped = true;
                    closeAfterDrop();
                }
            }
            case Effect.Refuse() -> wire.close();
            case Effect.Delay(Duration by) -> {
                if (hasDropped) {
                    // An earlier fault has dropped data on this connection. Reset the connection, as happens after a
                    // real partition.
                    wire.close();
                } else {
                    passLater(step, by);
                }
            }
        }
    }

    /**
     * Closes the connection once the fault that drops messages is cleared, so that the dropped calls fail. This method
     * polls for that moment. It cannot rely on the next call, because a caller that awaits a response may never make
     * one.
     */
    private void closeAfterDrop() {
        CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS).execute(() -> {
            if (wire.isOpen() && faults.get().orElse(NONE) instanceof Effect.Drop) {
                closeAfterDrop();
            } else {
                wire.close();
            }
        });
    }

    private void passLater(Runnable step, Duration delay) {
        long now = System.nanoTime();
        long due = now + delay.toNanos();
        lastDueNanos = waiting.isEmpty() || due - lastDueNanos > 0 ? due : lastDueNanos;
        waiting.add(step);
        CompletableFuture.delayedExecutor(lastDueNanos - now, TimeUnit.NANOSECONDS)
                .execute(this::deliverNext);
    }

    private synchronized void deliverNext() {
        waiting.remove().run();
    }
}
