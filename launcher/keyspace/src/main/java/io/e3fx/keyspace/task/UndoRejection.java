package io.e3fx.keyspace.task;

/** The reason why a change cannot be undone or redone. */
public enum UndoRejection {
    /** The contents of the deleted directory were too large to capture. */
    TOO_LARGE,
    /** The contents of the deleted directory could not be read. */
    UNREAD,
    /** A v2 directory replaced a key or the reverse, which no single request can undo. */
    OTHER_KIND,
    /** The key would have expired by now. */
    EXPIRED,
    /**
     * The key may hold the only copy of a moved value, because the outcome of the other write of the move is unknown.
     */
    ONLY_COPY,
    /** The request was sent, but no response arrived. */
    OUTCOME_UNKNOWN
}
