package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * An entry of the flat keyspace. In an entry that was read through the v2 API, invalid UTF-8 has been replaced with
 * U+FFFD. Immutable.
 *
 * @param version the number of writes to the v3 key since its creation; 0 if unknown
 */
public record KeyEntry(
        Key key,
        Optional<Bytes> value,
        Optional<Instant> expiration,
        Optional<Duration> ttl,
        long modRevision,
        long createRevision,
        long lease,
        long version)
        implements Stored {

    /** The value of the placeholder keys that e3w, a web UI for etcd, uses to represent directories. */
    public static final Bytes MARKER = Bytes.of("etcdv3_dir_$2H#%gRe3*t");

    /** An entry without a lease. */
    public KeyEntry(
            Key key,
            Optional<Bytes> value,
            Optional<Instant> expiration,
            Optional<Duration> ttl,
            long modRevision,
            long createRevision) {
        this(key, value, expiration, ttl, modRevision, createRevision, 0, 0);
    }

    /** Whether the key is a {@linkplain #MARKER directory placeholder} of e3w, a web UI for etcd. */
    public static boolean isMarker(Versioned node) {
        return node.value().filter(MARKER::equals).isPresent();
    }

    /** Returns a guard that holds until this entry is modified or deleted. */
    public Guard unchangedGuard() {
        return Guard.modRevision(modRevision);
    }

    public Write deleteIfUnchanged() {
        return new Write.Delete(key, unchangedGuard());
    }

    public KeyEntry withValue(Bytes other) {
        return new KeyEntry(key, Optional.of(other), expiration, ttl, modRevision, createRevision, lease, version);
    }

    public KeyEntry withKey(Key other) {
        return new KeyEntry(other, value, expiration, ttl, modRevision, createRevision, lease, version);
    }

    /** Returns a copy with the remaining TTL that was read at the given time, or without a TTL. */
    public KeyEntry withTtl(Optional<Duration> remaining, Instant readAt) {
        return new KeyEntry(
                key, value, remaining.map(readAt::plus), remaining, modRevision, createRevision, lease, version);
    }
}
