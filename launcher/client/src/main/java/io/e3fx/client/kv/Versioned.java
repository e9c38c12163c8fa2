package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The value, revisions and expiry of something that etcd stores, without its name. Immutable. */
public interface Versioned {

    /** Returns the value; empty for a directory, in a delete event, or if values were not requested. */
    Optional<Bytes> value();

    /** Returns the time of expiry; empty if the node does not expire. */
    Optional<Instant> expiration();

    /**
     * The remaining TTL at the time of the response, rounded up to seconds; absent if the node does not expire, or has
     * expired but is not deleted yet.
     */
    Optional<Duration> ttl();

    /** The revision of the last change, which v2 calls modifiedIndex. */
    long modRevision();

    /** The revision of the creation, which v2 calls createdIndex. */
    long createRevision();

    /** The v3 lease ID, or 0. A key with a lease expires even if its TTL was not read. */
    long lease();

    /** Whether the node has a lease or a TTL. */
    default boolean expires() {
        return lease() != 0 || expiration().isPresent();
    }

    /**
     * Returns the remaining TTL, which is at least one second even if the key is about to expire. Empty if the key has
     * no TTL or the TTL is unknown.
     */
    default Optional<Duration> remainingTtl() {
        return ttl().filter(Duration::isPositive).or(() -> expiration().map(_ -> Duration.ofSeconds(1)));
    }

    /**
     * Returns a {@link Ttl} that gives another key the same lease or remaining TTL as this one. The result may hold a
     * lease ID, so use it only in the same cluster.
     */
    default Ttl sameTtl() {
        return lease() != 0
                ? new Ttl.OnLease(lease())
                : remainingTtl().map(Ttl::of).orElse(Ttl.NONE);
    }

    /** Returns the size of the value; 0 if there is none. */
    default long valueBytes() {
        return value().map(Bytes::size).orElse(0);
    }
}
