package io.e3fx.launcher.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A key or a directory as a member reported it. Immutable. The v2 API replaces bytes that are not valid UTF-8 by U+FFFD.
 *
 * @param key the key, or the name of the directory
 * @param value the value of a key; absent for directories and for the node of a removal
 * @param isDirectory whether it is a directory
 * @param expiration when the cluster removes it; absent when it stays
 * @param ttl what was left of its time when this was answered, whole seconds rounded up; absent when it stays, and
 *     also in the moment between running out and being removed
 * @param nodes the children that were listed; hidden ones (names beginning with {@code _}) never are
 * @param modRevision the revision of its last change, which v2 calls modifiedIndex; 0 for the root
 * @param createRevision the revision that created it, which v2 calls createdIndex; 0 for the root
 * @param lease the ID of its v3 lease; 0: none. A key with a lease expires even if its TTL was not read
 * @param version how often the v3 key was written since it was created; 0: unknown
 */
public record KeyNode(
        Key key,
        Optional<Bytes> value,
        boolean isDirectory,
        Optional<Instant> expiration,
        Optional<Duration> ttl,
        List<KeyNode> nodes,
        long modRevision,
        long createRevision,
        long lease,
        long version) {

    /** The value of the keys by which e3w, a web tool, stores directories. */
    public static final Bytes DIRECTORY_MARKER = Bytes.of("etcdv3_dir_$2H#%gRe3*t");

    public KeyNode {
        nodes = List.copyOf(nodes);
    }

    /** A node without a lease. */
    public KeyNode(
            Key key,
            Optional<Bytes> value,
            boolean isDirectory,
            Optional<Instant> expiration,
            Optional<Duration> ttl,
            List<KeyNode> nodes,
            long modRevision,
            long createRevision) {
        this(key, value, isDirectory, expiration, ttl, nodes, modRevision, createRevision, 0, 0);
    }

    /** A directory without a TTL or revisions. */
    public static KeyNode directory(Key path) {
        return new KeyNode(path, Optional.empty(), true, Optional.empty(), Optional.empty(), List.of(), 0, 0);
    }

    /** The same entry at another place in the tree. */
    public KeyNode at(Key other) {
        return new KeyNode(
                other, value, isDirectory, expiration, ttl, nodes, modRevision, createRevision, lease, version);
    }

    /** Whether it is a key that the tree draws as a directory. */
    public boolean isDirectoryMarker() {
        return value.filter(DIRECTORY_MARKER::equals).isPresent();
    }

    /** Whether it has a lease or a TTL. */
    public boolean expires() {
        return lease != 0 || expiration.isPresent();
    }

    /** The remaining TTL, at least one second for a key that is about to expire; absent if it has none or is unknown. */
    public Optional<Duration> remainingTtl() {
        return ttl.filter(Duration::isPositive).or(() -> expiration.map(_ -> Duration.ofSeconds(1)));
    }

    /** What a write in the same cluster needs to give a key this node's lease or TTL. */
    public Ttl sameTtl() {
        return lease != 0 ? new Ttl.OnLease(lease) : remainingTtl().map(Ttl::of).orElse(Ttl.NONE);
    }
}
