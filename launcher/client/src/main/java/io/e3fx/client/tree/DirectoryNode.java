package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A directory that v2 stores, or a v3 prefix in the key tree. A prefix and the root have create revision 0. Immutable. */
public record DirectoryNode(
        TreePath key, Optional<Instant> expiration, Optional<Duration> ttl, long modRevision, long createRevision)
        implements KeyNode {

    public DirectoryNode(TreePath key) {
        this(key, 0);
    }

    /** Creates the node of a v3 prefix that appeared or disappeared at the given revision. */
    public DirectoryNode(TreePath key, long revision) {
        this(key, Optional.empty(), Optional.empty(), revision, 0);
    }

    @Override
    public Optional<Bytes> value() {
        return Optional.empty();
    }

    @Override
    public long lease() {
        return 0;
    }

    @Override
    public DirectoryNode at(TreePath other) {
        return new DirectoryNode(other, expiration, ttl, modRevision, createRevision);
    }
}
