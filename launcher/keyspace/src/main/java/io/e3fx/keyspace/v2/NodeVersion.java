package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.DirectoryNode;
import java.time.Instant;
import java.util.Optional;

/**
 * Identifies one version of a key by its mod revision. A version of a v2 directory is identified by its expiration
 * instead, because updating a directory does not change its index.
 */
public record NodeVersion(Key key, long modRevision, Optional<Instant> expiration) {
    public static NodeVersion of(Stored node) {
        return node instanceof DirectoryNode
                ? new NodeVersion(node.key(), 0, node.expiration())
                : new NodeVersion(node.key(), node.modRevision(), Optional.empty());
    }
}
