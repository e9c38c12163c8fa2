package io.e3fx.app.cluster.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A value over time, as a bounded sequence of spans. The value is unknown wherever there is no span. */
final class Track<T> {

    /** The maximum number of retained spans, which is enough for an hour of polls. */
    static final int MAX_SPANS = 7_500;

    record Span<T>(Instant from, Instant to, T value) {}

    private final Deque<Span<T>> spans = new ArrayDeque<>();
    private final Supplier<Duration> maxSilence;
    private boolean isOpen;

    /** Creates a track. The value is unknown between two observations that are more than {@code maxSilence} apart. */
    Track(Duration maxSilence) {
        this(() -> maxSilence);
    }

    /** Creates a track whose sampling interval varies. */
    Track(Supplier<Duration> maxSilence) {
        this.maxSilence = maxSilence;
    }

    /** Records an observation. The previous value is taken to have lasted until now. */
    void observe(Instant at, T value) {
        Span<T> last = spans.peekLast();
        if (last != null && at.isBefore(last.to())) {
            // The clock was set back, so drop the spans that now end in the future.
            spans.removeIf(span -> span.to().isAfter(at));
        } else if (last != null && isOpen && !at.isAfter(last.to().plus(maxSilence.get()))) {
            spans.removeLast();
            spans.addLast(new Span<>(last.from(), at, last.value()));
            if (last.value().equals(value)) {
                return;
            }
        }
        isOpen = true;
        spans.addLast(new Span<>(at, at, value));
        if (spans.size() > MAX_SPANS) {
            spans.removeFirst();
        }
    }

    /**
     * Records that the value changed at a past time, {@code at}. Observations after that time are discarded as stale.
     */
    void backdate(Instant at, T value) {
        spans.removeIf(span -> span.from().isAfter(at));
        Span<T> last = spans.peekLast();
        if (last != null && last.to().isAfter(at)) {
            spans.removeLast();
            spans.addLast(new Span<>(last.from(), at, last.value()));
        }
        observe(at, value);
    }

    /** Records that the value is unknown until the next observation. */
    void interrupt() {
        isOpen = false;
    }

    void dropBefore(Instant oldest) {
        while (!spans.isEmpty() && spans.getFirst().to().isBefore(oldest)) {
            spans.removeFirst();
        }
    }

    /** The newest observation, unless the value has since become unknown. */
    Optional<T> current() {
        return Optional.ofNullable(isOpen ? spans.peekLast() : null).map(Span::value);
    }

    Optional<T> at(Instant time) {
        return spans.reversed().stream()
                .dropWhile(span -> span.from().isAfter(time))
                .findFirst()
                .filter(span -> !span.to().isBefore(time))
                .map(Span::value);
    }

    /** The spans that end at or after this time, oldest first. */
    List<Span<T>> since(Instant time) {
        return spans.reversed().stream()
                .takeWhile(span -> !span.to().isBefore(time))
                .toList()
                .reversed();
    }

    boolean isEmpty() {
        return spans.isEmpty();
    }
}
