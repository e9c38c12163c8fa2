package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.timeline.TimelineEvent.Elected;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds the longest time between two acknowledged probes, from an injected fault to the election that follows it. This
 * bounds an outage that is too short for the {@link GapDetector}. Not thread-safe.
 */
final class PauseDetector {

    /** A period of uninterrupted probing, which begins and ends with an acknowledgement. */
    record Measured(Instant from, Instant until, Instant pausedAt, Duration longestPause) {

        Measured extendedTo(Instant acknowledged) {
            Duration pause = Duration.between(until, acknowledged);
            return pause.compareTo(longestPause) > 0
                    ? new Measured(from, acknowledged, until, pause)
                    : new Measured(from, acknowledged, pausedAt, longestPause);
        }
    }

    private Optional<Instant> electedAt = Optional.empty();
    private Optional<Measured> running = Optional.empty();

    void accept(Elected election) {
        electedAt = Optional.of(election.at());
    }

    /** Returns the measurement if this is the first acknowledgement after the election. */
    Optional<Measured> accept(ProbeEvent event) {
        switch (event) {
            case ProbeEvent.BeforeFault(Instant at) ->
                running = running.or(() -> Optional.of(new Measured(at, at, at, Duration.ZERO)));
            case ProbeEvent.Acknowledged(Instant at, Duration _) -> {
                running = running.map(measured -> measured.extendedTo(at));
                if (running.filter(this::coversElection).isPresent()) {
                    Optional<Measured> result = running;
                    running = Optional.empty();
                    return result;
                }
            }
            case ProbeEvent.Interrupted _ -> running = Optional.empty();
            case ProbeEvent.Sent _, ProbeEvent.NoQuorum _ -> {}
        }
        return Optional.empty();
    }

    private boolean coversElection(Measured measured) {
        return electedAt
                .filter(at -> !at.isBefore(measured.from()) && at.isBefore(measured.until()))
                .isPresent();
    }
}
