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
     * @param status for an expanded directory that is only partly listed, the placeholder row shown after its children
     */
    record Node(TreeEntry entry, Optional<TreeRow> status) implements TreeRow {

        @Override
        public TreePath path() {
            return entry.key();
        }
    }

    /**
     * The placeholder row of a directory that is being read.
     *
     * @param children the number of children received so far
     * @param bytes the number of bytes received so far
     */
    record Loading(TreePath path, int children, long bytes) implements TreeRow {}

    /** The placeholder row of a directory that has no children to show. */
    record Nothing(TreePath path, Reason reason) implements TreeRow {}

    /** The placeholder row of a directory that could not be read. Activating the row retries the read. */
    record Unreadable(TreePath path, String problem) implements TreeRow {}

    /** The reason why a directory shows no children. */
    enum Reason {
        /** There are no visible children. */
        EMPTY,

        /** Loading was cancelled. Activating the row loads the directory again. */
        CANCELLED,
        /** The directory has more than {@link DirectoryLoads#MAX_CHILDREN} children. */
        TOO_MANY
    }
}
