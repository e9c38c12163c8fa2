package io.e3fx.app.ui;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.tree.KeyNode;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Reads the TTLs of the leases that a view shows, when {@link LeaseCountdown} asks for it. One batch is read at a time,
 * so rows that scroll past are skipped. Confined to the FX thread.
 */
public final class LeaseCountdowns {

    /** More than a screen has rows, but few enough that the next screen does not wait long. */
    private static final int MAX_BATCH = 256;

    /** More than a search has hits. */
    private static final int MAX_CACHED = 20_000;

    private static final Duration RETRY = Duration.ofSeconds(5);

    /** Reads TTLs, and omits the leases that do not exist or may not be read. */
    @FunctionalInterface
    public interface Source {
        Map<Long, LeaseTime> times(List<Long> leases) throws EtcdException, InterruptedException;
    }

    private record Known(Optional<LeaseCountdown> countdown, Instant nextRead) {}

    private final Source source;
    private final Background background;
    private final Runnable changed;
    private final SequencedMap<Long, Known> known = new LinkedHashMap<>();
    private boolean isReading;
    private int generation;

    /**
     * Creates an empty cache.
     *
     * @param changed called after each batch; may call {@link #load} to read the next one
     */
    public LeaseCountdowns(Source source, Background background, Runnable changed) {
        this.source = source;
        this.background = background;
        this.changed = changed;
    }

    /** What to show now; empty if the lease has not been read recently. */
    public Optional<TimeLeft> timeLeft(long lease) {
        return countdown(lease).flatMap(countdown -> countdown.at(now()));
    }

    /** When the lease expires according to its last reading, however old that is. */
    public Optional<Instant> expiration(long lease) {
        return countdown(lease).map(countdown -> countdown.last().expiration());
    }

    /** Whether {@link #load} would read this lease. An ID of 0 means no lease. */
    public boolean isDue(long lease) {
        Known last = known.get(lease);
        return lease != 0 && (last == null || !now().isBefore(last.nextRead()));
    }

    /** Reads those of the leases that are due, in their order. Call at least once a second. */
    public void load(List<Long> leases) {
        if (isReading) {
            return;
        }
        List<Long> due =
                leases.stream().filter(this::isDue).distinct().limit(MAX_BATCH).toList();
        if (due.isEmpty()) {
            return;
        }
        isReading = true;
        int started = generation;
        background.poll(
                () -> source.times(due),
                () -> isReading = false,
                times -> {
                    if (started == generation) {
                        due.forEach(lease -> store(lease, next(lease, Optional.ofNullable(times.get(lease)))));
                    }
                    changed.run();
                },
                _ -> due.forEach(lease -> store(lease, new Known(countdown(lease), now().plus(RETRY)))));
    }

    /** Shows the TTL that was read with a key, until its lease has been read. */
    public void seed(KeyNode key) {
        if (key.lease() != 0
                && key.ttl().isPresent()
                && key.expiration().isPresent()
                && timeLeft(key.lease()).isEmpty()) {
            Duration ttl = key.ttl().get();
            Instant readAt = key.expiration().get().minus(ttl);
            LeaseCountdown first = LeaseCountdown.of(new LeaseTime(ttl, ttl, readAt, readAt, 0));
            if (first.at(now()).isPresent()) {
                store(key.lease(), new Known(Optional.of(first), Instant.MIN));
            }
        }
    }

    /** Makes all leases due. Their readings are shown until they are replaced. */
    public void invalidateAll() {
        generation++;
        known.replaceAll((_, last) -> new Known(last.countdown(), Instant.MIN));
    }

    private Known next(long lease, Optional<LeaseTime> read) {
        if (read.isEmpty()) {
            return new Known(Optional.empty(), now().plus(RETRY));
        }
        LeaseCountdown next =
                countdown(lease).map(last -> last.after(read.get())).orElseGet(() -> LeaseCountdown.of(read.get()));
        // On a slow link a reading can be due when it arrives. Leave it for the next tick.
        Instant earliest = now().plusMillis(250);
        return new Known(Optional.of(next), next.nextRead().isBefore(earliest) ? earliest : next.nextRead());
    }

    private Optional<LeaseCountdown> countdown(long lease) {
        return Optional.ofNullable(known.get(lease)).flatMap(Known::countdown);
    }

    private void store(long lease, Known next) {
        known.putLast(lease, next);
        if (known.size() > MAX_CACHED) {
            known.pollFirstEntry();
        }
    }

    private Instant now() {
        return background.scheduler().instant();
    }
}
