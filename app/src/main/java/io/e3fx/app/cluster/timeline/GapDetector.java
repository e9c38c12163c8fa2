package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.timeline.TimelineEvent.WriteGap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds write outages (gaps): the periods in which no write probe was acknowledged. Nothing is reported before the
 * first acknowledgement or a poll without a quorum, because until then the probe itself may not work.
 *
 * <p>An outage has a lower bound, from the last full round of unacknowledged probes, and an upper bound, the time
 * between two acknowledgements. One that began before the first probe has only the lower bound.
 */
final class GapDetector {

    /** The shortest write outage that is reported. A shorter one counts as latency. */
    static final Duration MIN_GAP = Duration.ofMillis(300);

    /** The send times of the last unacknowledged probes, one for each endpoint. */
    private final Deque<Instant> lastRound = new ArrayDeque<>();

    private @Nullable Instant lastWrite;
    private @Nullable Instant noQuorumAt;
    private @Nullable Instant firstUnacknowledged;
    private Optional<WriteGap> open = Optional.empty();

    /** Processes a probe event. If the event ends a gap, returns that gap. */
    Optional<WriteGap> accept(ProbeEvent event) {
        return switch (event) {
            case ProbeEvent.Sent sent -> {
                extend(sent);
                yield Optional.empty();
            }
            case ProbeEvent.Acknowledged(Instant at, Duration _) -> {
                boolean hasUpperBound = lastWrite != null;
                yield restart(at).map(gap -> new WriteGap(gap.at(), gap.atLeast(), gap.lastWrite(), at, hasUpperBound));
            }
            case ProbeEvent.NoQuorum(Instant at) -> {
                noQuorumAt = noQuorumAt == null ? at : noQuorumAt;
                yield Optional.empty();
            }
            case ProbeEvent.BeforeFault _ -> Optional.empty();
            case ProbeEvent.Interrupted _ -> restart(null);
        };
    }

    /** Returns the ongoing write outage, if any. */
    Optional<WriteGap> open() {
        return open;
    }

    private void extend(ProbeEvent.Sent sent) {
        Instant since = lastWrite == null ? noQuorumAt : lastWrite;
        if (since == null) {
            return;
        }
        if (firstUnacknowledged == null) {
            firstUnacknowledged = sent.at();
        }
        // Report a write gap only after every member has failed to acknowledge a probe. The current probe is not
        // counted, because it has only just been sent.
        if (lastRound.size() >= sent.endpointCount()) {
            Duration atLeast = Duration.between(firstUnacknowledged, lastRound.getFirst());
            if (atLeast.compareTo(MIN_GAP) >= 0) {
                open = Optional.of(new WriteGap(firstUnacknowledged, atLeast, since, sent.at(), false));
            }
        }
        lastRound.addLast(sent.at());
        while (lastRound.size() > sent.endpointCount()) {
            lastRound.removeFirst();
        }
    }

    private Optional<WriteGap> restart(@Nullable Instant acknowledged) {
        Optional<WriteGap> gap = open;
        open = Optional.empty();
        lastWrite = acknowledged;
        noQuorumAt = null;
        firstUnacknowledged = null;
        lastRound.clear();
        return gap;
    }
}
