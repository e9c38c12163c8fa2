package io.e3fx.app.keys.tree;

import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Caches lease expiration times, which v3 listings and watches do not report. Each lease is read once, and again at its
 * expiration time in case it was renewed. A token bucket limits the request rate. Confined to the FX thread.
 */
public final class LeaseExpirations {

    static final int MAX_BURST = 200;
    static final int READS_PER_TICK = 10;

    private static final int MAX_IN_FLIGHT = 4;
    private static final int MAX_CACHED = 5_000;
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A cached lease. Its expiration is absent if the user may not read the lease or the request failed. */
    private record Known(Optional<Instant> expiration, Instant nextRead) {
        Known(Optional<Instant> expiration) {
            this(expiration, expiration.orElse(Instant.MAX));
        }
    }

    /** Reads a lease's expiration time, as {@link KeyAccess#leaseExpiration} does. */
    @FunctionalInterface
    interface Source {
        Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException;
    }

    private final Source access;
    private final Background background;
    private final Runnable changed;
    private final SequencedMap<Long, Known> known = new LinkedHashMap<>();
    private final Set<Long> inFlight = new HashSet<>();
    private Instant now = Instant.EPOCH;
    private int tokens = MAX_BURST;

    /**
     * Creates an empty cache.
     *
     * @param changed called after each lease has been read; may call {@link #load} to read more leases
     */
    public LeaseExpirations(KeyAccess access, Background background, Runnable changed) {
        this(access::leaseExpiration, background, changed);
    }

    LeaseExpirations(Source access, Background background, Runnable changed) {
        this.access = access;
        this.background = background;
        this.changed = changed;
    }

    /** When the lease expires, if that is known. */
    public Optional<Instant> of(long lease) {
        return Optional.ofNullable(known.get(lease)).flatMap(Known::expiration);
    }

    /** Whether {@link #load} would read this lease. An ID of 0 means no lease. */
    boolean isDue(long lease) {
        Known last = known.get(lease);
        return lease != 0
                && tokens > 0
                && !inFlight.contains(lease)
                && (last == null || !now.isBefore(last.nextRead()));
    }

    /**
     * Starts reading the expiration of each given lease that is not cached or needs a refresh. Only a few requests run
     * at a time.
     */
    public void load(List<Long> leases) {
        for (long lease : leases) {
            if (inFlight.size() < MAX_IN_FLIGHT && isDue(lease)) {
                tokens--;
                inFlight.add(lease);
                var _ = background.request(
                        () -> access.leaseExpiration(lease),
                        end -> loaded(lease, new Known(end)),
                        _ -> loaded(lease, new Known(of(lease), now.plus(RETRY))));
            }
        }
    }

    private void loaded(long lease, Known next) {
        inFlight.remove(lease);
        store(lease, next);
        changed.run();
    }

    void put(long lease, Optional<Instant> expiration) {
        store(lease, new Known(expiration));
    }

    private void store(long lease, Known next) {
        known.putLast(lease, next);
        if (known.size() > MAX_CACHED) {
            known.pollFirstEntry();
        }
    }

    /** Updates the current time and refills the request budget. Call about once a second. */
    public void tick(Instant time) {
        now = time;
        tokens = Math.min(MAX_BURST, tokens + READS_PER_TICK);
    }

    /** Marks all leases for reloading. Each cached expiration remains available until it is reloaded. */
    void invalidateAll() {
        known.replaceAll((_, last) -> new Known(last.expiration(), Instant.MIN));
    }
}
