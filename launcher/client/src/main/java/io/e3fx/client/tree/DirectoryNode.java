package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A directory that v2 stores, or a v3 prefix in the key tree. A prefix and the root have create revision 0. Immutable. */
public record DirectoryNode(
        TreePath path, Optional<Instant> expiration, Optional<Duration> ttl, long modRevision, long createRevision)
        implements KeyNode, Stored {

    public DirectoryNode(TreePath path) {
        this(path, 0);
    }

    /** Creates the node of a v3 prefix that appeared or disappeared at the given revision. */
    public DirectoryNode(TreePath path, long revision) {
        this(path, Optional.empty(), Optional.empty(), revision, 0);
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
    public DirectoryNode withPath(TreePath other) {
        return new DirectoryNode(other, expiration, ttl, modRevision, createRevision);
    }

    @Override
    public Key key() {
        return path.key();
    }

    @Override
    public Stored stored() {
        return this;
    }
}
