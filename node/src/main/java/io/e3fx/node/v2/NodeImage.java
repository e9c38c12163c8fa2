package io.e3fx.node.v2;

import java.time.Instant;
import java.util.Optional;

/**
 * A v2 node as shown in an event or response, without its children.
 *
 * @param isDirectory omitted from the JSON if false
 * @param value the file's value; empty for a directory, and in the {@code node} field of a removal event
 * @param expiry omitted from the JSON if the node does not expire
 * @param ttlSeconds the remaining TTL when this image was created; omitted from the JSON if 0
 */
public record NodeImage(
        KeyPath key,
        boolean isDirectory,
        Optional<Bytes> value,
        Expiry expiry,
        long ttlSeconds,
        long modifiedIndex,
        long createdIndex) {

    /** Captures a node for an event or response, with the TTL that remains at {@code now}. */
    public static NodeImage of(KeyPath key, TreeNode node, Instant now) {
        Optional<Bytes> value = node instanceof TreeNode.File file ? Optional.of(file.value()) : Optional.empty();
        boolean isDirectory = node instanceof TreeNode.Directory;
        long ttlSeconds = node.expiry().ttlSecondsAt(now);
        return new NodeImage(
                key, isDirectory, value, node.expiry(), ttlSeconds, node.modifiedIndex(), node.createdIndex());
    }

    /** Captures a removed node for its removal event. {@code modifiedIndex} is the index of the removal. */
    static NodeImage removed(KeyPath key, TreeNode node, long modifiedIndex) {
        boolean isDirectory = node instanceof TreeNode.Directory;
        return new NodeImage(key, isDirectory, Optional.empty(), Expiry.NEVER, 0, modifiedIndex, node.createdIndex());
    }

    NodeImage modifiedAt(long newModifiedIndex) {
        return new NodeImage(key, isDirectory, value, expiry, ttlSeconds, newModifiedIndex, createdIndex);
    }
}
