package io.e3fx.keyspace.task;

/** The reason why a change cannot be undone or redone. */
public enum UndoRejection {
    /** The contents of the deleted directory were too large to capture. */
    TOO_LARGE,
    /** The contents of the deleted directory could not be read. */
    UNREAD,
    /** A key became a directory, which no single request can reverse. */
    OTHER_KIND,
    /** The key would have expired by now. */
    EXPIRED,
    /** The key holds the only copy of a moved value, because the value could not be written to the other path. */
    ONLY_COPY,
    /** The request was sent, but no response arrived. */
    OUTCOME_UNKNOWN
}
