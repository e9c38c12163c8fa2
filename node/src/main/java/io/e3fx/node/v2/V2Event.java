package io.e3fx.node.v2;

import java.util.Optional;

/**
 * A successful keyspace change, as reported to the writer and to watchers.
 *
 * @param visibility whether watchers are notified
 * @param node the node after the change
 * @param prevNode the node before the change, if any
 */
public record V2Event(Action action, Visibility visibility, NodeImage node, Optional<NodeImage> prevNode) {

    public long etcdIndex() {
        return node.modifiedIndex();
    }

    /** Whether a node was removed, in which case watchers of its descendants are also notified. */
    public boolean isRemoval() {
        return switch (action) {
            case DELETE, COMPARE_AND_DELETE, EXPIRE -> true;
            case SET, CREATE, UPDATE, COMPARE_AND_SWAP -> false;
        };
    }

    public enum Action {
        SET("set"),
        CREATE("create"),
        UPDATE("update"),
        COMPARE_AND_SWAP("compareAndSwap"),
        DELETE("delete"),
        COMPARE_AND_DELETE("compareAndDelete"),
        EXPIRE("expire");

        private final String text;

        Action(String text) {
            this.text = text;
        }

        /** Returns the action's name in JSON. */
        public String text() {
            return text;
        }
    }

    /** Whether watchers are notified; a refresh ({@code refresh=true}) is only recorded in the history. */
    public enum Visibility {
        NOTIFIED,
        REFRESH
    }
}
