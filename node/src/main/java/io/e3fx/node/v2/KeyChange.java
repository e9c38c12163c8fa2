package io.e3fx.node.v2;

/** The result of a write. */
public sealed interface KeyChange {
    /**
     * The write was carried out.
     *
     * @param next the keyspace from now on
     * @param applied the event for watchers and the writer
     */
    record Done(V2Store next, Applied applied) implements KeyChange {}

    /** The write was refused; the keyspace and its index are the same. */
    record Refused(StoreError error) implements KeyChange {}

    /**
     * An event and, for removals, the removed nodes: a watcher of a key below a removed directory hears of it only when that
     * key was there (case watch-delete-parent).
     *
     * @param event the event
     * @param removed the node that is gone, or an empty directory where nothing went
     */
    record Applied(V2Event event, TreeNode removed) {
        /** True when {@code key} was below the removed directory. */
        public boolean tookAway(KeyPath key) {
            KeyPath top = event.node().key();
            return event.isRemoval()
                    && key.depth() > top.depth()
                    && top.isAtOrAbove(key)
                    && existsBelow(removed, key, top.depth());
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
