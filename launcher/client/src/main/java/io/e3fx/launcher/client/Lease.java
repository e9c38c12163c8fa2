package io.e3fx.launcher.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A lease: a time to live that keys share. The cluster removes them when it ends. Immutable.
 *
 * @param id never 0
 * @param granted its whole time, which begins anew with each renewal
 * @param expiration when it ends by this machine's clock, unless it is renewed; the cluster alone ends it
 * @param keyCount how many keys have it
 * @param keys their paths in order, the first {@link #MOST_KEYS} of them
 */
public record Lease(long id, Duration granted, Instant expiration, int keyCount, List<Key> keys) {

    /** The most keys that are named. */
    public static final int MOST_KEYS = 1000;

    public Lease {
        keys = List.copyOf(keys);
    }

    /** An ID as etcdctl writes it: 16 digits in hex. */
    public static String name(long id) {
        return String.format("%016x", id);
    }

    /** The ID in this text; absent when it is none. */
    public static Optional<Long> id(String name) {
        return name.matches("[0-9a-f]{16}") ? Optional.of(Long.parseUnsignedLong(name, 16)) : Optional.empty();
    }

    /** The ID as etcdctl writes it. */
    public String name() {
        return name(id);
    }
}
