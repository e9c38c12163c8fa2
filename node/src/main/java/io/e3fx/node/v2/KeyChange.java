package io.e3fx.node.v2;

import java.util.Optional;

/** The result of a write. */
public sealed interface KeyChange {
    /**
     * A successful write.
     *
     * @param applied the event for watchers and the response
     */
    record Done(V2Store next, Applied applied) implements KeyChange {}

    /** A rejected write, which leaves the keyspace and its index unchanged. */
    record Rejected(StoreError error) implements KeyChange {}

    /**
     * An event and the subtree that it removed. The subtree is needed because deleting a directory notifies a watcher
     * of a key inside it only if that key existed (recorded case watch-delete-parent).
     *
     * @param removed the removed node, or an empty directory if nothing was removed; absent for an event from the history
     */
    record Applied(V2Event event, Optional<TreeNode> removed) {
        public Applied(V2Event event, TreeNode removed) {
            this(event, Optional.of(removed));
        }

        /** Whether {@code key} existed below the removed directory, or may have. */
        public boolean removedDescendant(KeyPath key) {
            KeyPath top = event.node().key();
            return event.isRemoval()
                    && key.depth() > top.depth()
                    && top.isAtOrAbove(key)
                    && removed.map(node -> existsBelow(node, key, top.depth()))
                            .orElse(event.node().isDirectory());
        }

        private static boolean existsBelow(TreeNode top, KeyPath key, int depth) {
            TreeNode node = top;
            for (int i = depth; i < key.depth(); i++) {
                TreeNode child = node instanceof TreeNode.Directory directory
                        ? directory.children().get(key.names().get(i))
                        : null;
                if (child == null) {
                    return false;
                }
                node = child;
            }
            return true;
        }
    }
}
