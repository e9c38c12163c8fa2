package io.e3fx.keyspace.task;

/** The reason why a change cannot be undone or redone. */
public enum UndoRejection {
    /** The contents of the deleted directory were too large to save for undo. */
    TOO_LARGE,
    /** The contents of the deleted directory could not be read. */
    UNREAD,
    /** The change replaced a v2 key with a directory, or a directory with a key. No single request can undo that. */
    OTHER_KIND,
    /** The key would have expired by now. */
    EXPIRED,
    /**
     * The change is part of a move in which another write has an unknown outcome. Reverting the change could destroy
     * the only copy of the moved value.
     */
    ONLY_COPY,
    /** The request was sent, but no response arrived. */
    OUTCOME_UNKNOWN
}
