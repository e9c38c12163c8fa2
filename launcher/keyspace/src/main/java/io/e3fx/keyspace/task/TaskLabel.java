package io.e3fx.keyspace.task;

/**
 * Describes a task or journal entry. Immutable.
 *
 * @param subject the affected keys, as text for display
 */
public record TaskLabel(Activity activity, String subject) {

    public enum Activity {
        /** A single request. */
        WRITE,
        /** A raw request that the user typed. */
        REQUEST,
        MOVE,
        COPY,
        /** Selected differences of a comparison are applied, which may delete keys. */
        COMPARE,
        DELETE,
        /** Local files are imported as values. */
        FILES,
        TTL,
        /** Earlier values are restored. */
        RESTORE,
        UNDO,
        REDO
    }
}
