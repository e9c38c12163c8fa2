package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/** The content of one line of the tree. Immutable. */
public sealed interface TreeRow {

    /** The line's identity, which is stable when its content changes. */
    default LineId id() {
        return new LineId(path(), !(this instanceof Node));
    }

    /** The path of the key or directory. For a placeholder row, the directory that it belongs to. */
    TreePath path();

    /**
     * A key or directory.
     *
     * @param status the placeholder that ends the partial listing of an expanded directory
     */
    record Node(TreeEntry entry, Optional<TreeRow> status) implements TreeRow {

        @Override
        public TreePath path() {
            return entry.key();
        }
    }

    /**
     * A directory is being read.
     *
     * @param children the number of children received so far
     * @param bytes the number of bytes received so far
     */
    record Loading(TreePath path, int children, long bytes) implements TreeRow {}

    /** A directory has nothing to show. */
    record Nothing(TreePath path, Reason reason) implements TreeRow {}

    /** A directory could not be read. Activating the line retries. */
    record Unreadable(TreePath path, String problem) implements TreeRow {}

    /** Why nothing is shown. */
    enum Reason {
        /** There are no visible children. */
        EMPTY,

        /** Loading was cancelled. Activating the line retries. */
        CANCELLED,
        /** The directory has more than {@link DirectoryLoads#MAX_CHILDREN} children. */
        TOO_MANY
    }
}
