package io.e3fx.node.v2;

import java.time.Instant;
import java.util.Optional;

/**
 * A node as shown in an event or response, without its children.
 *
 * @param isDirectory rendered only if true
 * @param value present for files, except in the {@code node} of a removal
 * @param expiry rendered only if the node expires
 * @param ttlSeconds the remaining TTL when the image was created; rendered unless 0
 */
public record NodeImage(
        KeyPath key,
        boolean isDirectory,
        Optional<Bytes> value,
        Expiry expiry,
        long ttlSeconds,
        long modifiedIndex,
        long createdIndex) {

    /** Returns the image of a node at the time {@code now}. */
    public static NodeImage of(KeyPath key, TreeNode node, Instant now) {
        Optional<Bytes> value = node instanceof TreeNode.File file ? Optional.of(file.value()) : Optional.empty();
        boolean isDirectory = node instanceof TreeNode.Directory;
        long ttlSeconds = node.expiry().ttlSecondsAt(now);
        return new NodeImage(
                key, isDirectory, value, node.expiry(), ttlSeconds, node.modifiedIndex(), node.createdIndex());
    }

    /** The image of a node that was removed at {@code modifiedIndex}. */
    static NodeImage removed(KeyPath key, TreeNode node, long modifiedIndex) {
        boolean isDirectory = node instanceof TreeNode.Directory;
        return new NodeImage(key, isDirectory, Optional.empty(), Expiry.NEVER, 0, modifiedIndex, node.createdIndex());
    }

    NodeImage modifiedAt(long newModifiedIndex) {
        return new NodeImage(key, isDirectory, value, expiry, ttlSeconds, newModifiedIndex, createdIndex);
    }
}
