package io.e3fx.node.faults;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The active faults in peer traffic. Each fault expires automatically, so that it cannot be left on by accident.
 * Thread-safe and non-blocking.
 */
public final class Faults {
    /** The maximum number of active faults. It is limited because every peer message is checked against each fault. */
    public static final int MAX_ACTIVE = 64;

    public static final Duration MAX_DURATION = Duration.ofHours(1);

    private record Timed(Fault fault, long endNanos) {}

    /** An active fault and the time until it expires. */
    public record Active(Fault fault, Duration remaining) {}

    private final LongSupplier nanoTime;
    private volatile List<Timed> faults = List.of();

    /** Starts without faults. {@code nanoTime} must be monotonic, such as {@link System#nanoTime}. */
    public Faults(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Activates a fault, or resets its duration if it is already active.
     *
     * @param duration positive, at most {@link #MAX_DURATION}
     * @return false if {@link #MAX_ACTIVE} faults are already active
     * @throws IllegalArgumentException if the duration is out of range
     */
    public synchronized boolean inject(Fault fault, Duration duration) {
        if (!duration.isPositive() || duration.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException("invalid fault duration: " + duration);
        }
        List<Timed> next = new ArrayList<>(unexpired());
        next.removeIf(timed -> timed.fault().equals(fault));
        if (next.size() == MAX_ACTIVE) {
            return false;
        }
        next.add(new Timed(fault, nanoTime.getAsLong() + duration.toNanos()));
        faults = List.copyOf(next);
        return true;
    }

    /** Clears all faults. */
    public synchronized void heal() {
        faults = List.of();
    }

    /** Returns the active faults, oldest first. */
    public List<Active> active() {
        long now = nanoTime.getAsLong();
        return unexpired().stream()
                .map(timed -> new Active(timed.fault(), Duration.ofNanos(timed.endNanos() - now)))
                .toList();
    }

    /**
     * Returns the combined effect of the active faults on a message. The order of precedence is refuse, drop, delay.
     * Several delays add up.
     *
     * @param peer the other member; if it is unknown (empty), only the faults that target all peers apply
     */
    public Optional<Effect> effectOn(Optional<MemberId> peer, Direction direction) {
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        List<Effect> effects = unexpired().stream()
                .map(Timed::fault)
                .filter(fault -> fault.appliesTo(peer, direction))
                .map(Fault::effect)
                .toList();
        Optional<Effect> refuse =
                effects.stream().filter(Effect.Refuse.class::isInstance).findFirst();
        Optional<Effect> drop =
                effects.stream().filter(Effect.Drop.class::isInstance).findFirst();
        return refuse.or(() -> drop).or(() -> delay(effects));
    }

    private static Optional<Effect> delay(List<Effect> effects) {
        Duration sum = Duration.ZERO;
        for (Effect effect : effects) {
            if (effect instanceof Effect.Delay(Duration by)) {
                sum = sum.plus(by);
            }
        }
        return sum.isZero() ? Optional.empty() : Optional.of(new Effect.Delay(sum));
    }

    private List<Timed> unexpired() {
        long now = nanoTime.getAsLong();
        return faults.stream().filter(timed -> timed.endNanos() - now > 0).toList();
    }
}
