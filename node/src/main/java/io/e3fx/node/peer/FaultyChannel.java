package io.e3fx.node.peer;

import io.e3fx.node.faults.Effect;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Carries out injected faults on the calls that go through one connection in one direction. Calls keep their order.
 * Thread-safe.
 */
final class FaultyChannel {
    private static final Effect NONE = new Effect.Delay(Duration.ZERO);
    private static final long POLL_MILLIS = 100;

    private final Supplier<Optional<Effect>> faults;
    private final PeerConnection wire;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean hasLost;
    private long lastDueNanos;

    /**
     * Creates it.
     *
     * @param faults the fault of this moment
     * @param wire is closed when a call breaks
     */
    FaultyChannel(Supplier<Optional<Effect>> faults, PeerConnection wire) {
        this.faults = faults;
        this.wire = wire;
    }

    /** Passes a call on, now or later or never. */
    void pass(Runnable step) {
        Optional<Effect> effect = faults.get();
        synchronized (this) {
            if (effect.isPresent() || hasLost || !waiting.isEmpty()) {
                hinder(step, effect.orElse(NONE));
                return;
            }
        }
        step.run();
    }

    private void hinder(Runnable step, Effect effect) {
        switch (effect) {
            case Effect.Drop() -> {
                if (!hasLost) {
                    hasLost = true;
                    closeAfterDrop();
                }
            }
            case Effect.Refuse() -> wire.close();
            case Effect.Delay(Duration by) -> {
                if (hasLost) {
                    // A network that comes back ends the connections that it has lost meanwhile.
                    wire.close();
                } else {
                    passLater(step, by);
                }
            }
        }
    }

    /** Fails the lost calls when the fault is over. No further call may come: their caller may be waiting for the response. */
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
                .execute(this::arrive);
    }

    private synchronized void arrive() {
        waiting.remove().run();
    }
}
