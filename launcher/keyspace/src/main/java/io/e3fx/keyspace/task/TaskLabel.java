package io.e3fx.keyspace.task;

import io.e3fx.client.Key;
import java.util.Optional;

/**
 * Describes a task or journal entry. Immutable.
 *
 * @param subject the affected keys, as text for display
 * @param file the name of the imported file; otherwise empty
 * @param destination where the subject says that a key or directory is moved or copied to
 */
public record TaskLabel(Activity activity, String subject, String file, Optional<Key> destination) {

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
        /** A TTL is set or extended. */
        TTL,
        REMOVE_TTL,
        /** Earlier values are restored. */
        RESTORE,
        /** Text is replaced in values. */
        REPLACE,
        UNDO,
        REDO
    }

    public TaskLabel(Activity activity, String subject) {
        this(activity, subject, "", Optional.empty());
    }

    /** Returns the label of another activity on the same keys, such as the undo. */
    public TaskLabel as(Activity other) {
        return new TaskLabel(other, subject, file, destination);
    }

    /** Whether the subject says where the keys come from. */
    public boolean hasSource() {
        return activity == Activity.MOVE || activity == Activity.COPY || activity == Activity.COMPARE;
    }
}
