package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;
import java.util.OptionalInt;

/** What one line of the tree is about. Immutable. */
public sealed interface TreeRow {

    /** What stays the same while the line's content changes. */
    default LineId id() {
        return new LineId(path(), !(this instanceof Node));
    }

    /** The directory that a remark is about, or the path of a key or directory. */
    Key path();

    /**
     * A key or directory.
     *
     * @param count the children of a loaded directory
     */
    record Node(TreeEntry entry, OptionalInt count) implements TreeRow {

        @Override
        public Key path() {
            return entry.key();
        }
    }

    /**
     * A directory is being read.
     *
     * @param children how many of its children have come
     * @param bytes how much of the answer has come
     */
    record Loading(Key path, int children, long bytes) implements TreeRow {}

    /** A directory has nothing to show. */
    record Nothing(Key path, Reason reason) implements TreeRow {}

    /** A directory could not be read; choosing the line tries again. */
    record Unreadable(Key path, String problem) implements TreeRow {}

    /** Why nothing is shown. */
    enum Reason {
        /** There are no visible children. */
        EMPTY,
        /** The filter leaves none. */
        FILTERED,
        /** The filter leaves none of what was read, and there are directories that were not read. */
        FILTERED_SO_FAR,
        /** The reading was given up; choosing the line reads again. */
        CANCELLED,
        /** There are more than {@link DirectoryLoads#MOST_CHILDREN}. */
        TOO_MANY
    }
}
