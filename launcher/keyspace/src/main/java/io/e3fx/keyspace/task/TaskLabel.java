package io.e3fx.keyspace.task;

/**
 * Describes a task or journal entry. Immutable.
 *
 * @param subject the affected keys, as text for display
 */
public record TaskLabel(Activity activity, String subject) {

    public enum Activity {
        /** A single write request. */
        WRITE,
        /** A raw request that the user typed. */
        REQUEST,
        MOVE,
        COPY,
        /** Applies the differences that the user selected in a comparison. This may delete keys. */
        COMPARE,
        DELETE,
        /** Local files are imported as values. */
        FILES,
        TTL,
        /** Earlier values are restored. */
        RESTORE,
        /** Text is replaced in values. */
        REPLACE,
        UNDO,
        REDO
    }

    /** Whether the subject says where the keys come from. */
    public boolean hasSource() {
        return activity == Activity.MOVE || activity == Activity.COPY || activity == Activity.COMPARE;
    }
}
