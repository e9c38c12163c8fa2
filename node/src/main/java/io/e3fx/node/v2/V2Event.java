package io.e3fx.node.v2;

import java.util.Optional;

/**
 * One successful change of the keyspace, for the writer's answer and for watchers.
 *
 * @param action what was done
 * @param visibility whether watchers hear of it
 * @param node the node as it is now
 * @param prevNode the node as it was, if there was one
 */
public record V2Event(Action action, Visibility visibility, NodeImage node, Optional<NodeImage> prevNode) {

    /** The index that this change has made the current one. */
    public long etcdIndex() {
        return node.modifiedIndex();
    }

    /** Whether a node went away, so that watchers below it hear of it, too. */
    public boolean isRemoval() {
        return switch (action) {
            case DELETE, COMPARE_AND_DELETE, EXPIRE -> true;
            case SET, CREATE, UPDATE, COMPARE_AND_SWAP -> false;
        };
    }

    /** The v2 API's words. */
    public enum Action {
        SET("set"),
        CREATE("create"),
        UPDATE("update"),
        COMPARE_AND_SWAP("compareAndSwap"),
        DELETE("delete"),
        COMPARE_AND_DELETE("compareAndDelete"),
        EXPIRE("expire");

        private final String word;

        Action(String word) {
            this.word = word;
        }

        /** The word in the JSON. */
        public String word() {
            return word;
        }
    }

    /** A refresh ({@code refresh=true}) takes a place in the history and wakes nobody. */
    public enum Visibility {
        TOLD,
        REFRESH
    }
}
