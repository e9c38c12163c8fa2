package io.e3fx.client.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A key or directory in a v2 response. The components other than {@code nodes} are described in {@link KeyNode}.
 * Immutable.
 *
 * @param nodes the listed children, which exclude hidden ones (names beginning with {@code _})
 */
public record V2Node(
        TreePath key,
        Optional<Bytes> value,
        boolean isDirectory,
        Optional<Instant> expiration,
        Optional<Duration> ttl,
        List<V2Node> nodes,
        long modRevision,
        long createRevision) {

    public V2Node {
        nodes = List.copyOf(nodes);
    }

    /** Converts this node to the model that both APIs share, dropping its children. */
    public KeyNode entry() {
        return isDirectory
                ? new DirectoryNode(key, expiration, ttl, modRevision, createRevision)
                : new KeyRow(key, value, expiration, ttl, modRevision, createRevision);
    }
}
