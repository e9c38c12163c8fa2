package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A key or directory as reported by a member. Immutable. The v2 API replaces invalid UTF-8 with U+FFFD.
 *
 * @param value absent for a directory and in a delete event
 * @param expiration absent if the node does not expire
 * @param ttl the remaining TTL at the time of the response, rounded up to seconds; absent if the node does not expire,
 *     or has expired but is not deleted yet
 * @param modRevision the revision of the last change, which v2 calls modifiedIndex; 0 for the root
 * @param createRevision the revision of the creation, which v2 calls createdIndex; 0 for the root
 * @param lease the v3 lease ID, or 0. A key with a lease expires even if its TTL was not read
 * @param version the number of writes to the v3 key since its creation; 0 if unknown
 */
public record KeyNode(
        Key key,
        Optional<Bytes> value,
        boolean isDirectory,
        Optional<Instant> expiration,
        Optional<Duration> ttl,

        long modRevision,
        long createRevision,
        long lease,
        long version) {

    /** The value of the keys by which e3w, a web tool, stores directories. */
    public static final Bytes DIRECTORY_MARKER = Bytes.of("etcdv3_dir_$2H#%gRe3*t");

    /** A node without a lease. */
    public KeyNode(
            Key key,
            Optional<Bytes> value,
            boolean isDirectory,
            Optional<Instant> expiration,
            Optional<Duration> ttl,
            long modRevision,
            long createRevision) {
        this(key, value, isDirectory, expiration, ttl, modRevision, createRevision, 0, 0);
    }

    /** A directory without a TTL or revisions. */
    public static KeyNode directory(Key path) {
        return new KeyNode(path, Optional.empty(), true, Optional.empty(), Optional.empty(), 0, 0);
    }

    /** Returns a copy with another key. */
    public KeyNode at(Key other) {
        return new KeyNode(other, value, isDirectory, expiration, ttl, modRevision, createRevision, lease, version);
    }

    /** Whether this is a marker key, which the tree displays as a directory. */
    public boolean isDirectoryMarker() {
        return value.filter(DIRECTORY_MARKER::equals).isPresent();
    }

    /** Whether the node has a lease or a TTL. */
    public boolean expires() {
        return lease != 0 || expiration.isPresent();
    }

    /** The remaining TTL, at least one second for a key that is about to expire; absent if it has none or is unknown. */
    public Optional<Duration> remainingTtl() {
        return ttl.filter(Duration::isPositive).or(() -> expiration.map(_ -> Duration.ofSeconds(1)));
    }

    /** Returns the TTL argument that gives a key in the same cluster this node's lease or remaining TTL. */
    public Ttl sameTtl() {
        return lease != 0 ? new Ttl.OnLease(lease) : remainingTtl().map(Ttl::of).orElse(Ttl.NONE);
    }
}
