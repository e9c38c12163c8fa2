package io.e3fx.app.page;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.List;
import java.util.Optional;

/**
 * A place in the app to navigate to. Links let one feature open another without depending on its classes.
 * {@link ToolPanes#follow} opens a link.
 */
public sealed interface Link {

    record SignIn() implements Link {}

    record Lease(long id) implements Link {}

    /** A link to the latest changes of a key or subtree. */
    record Events(Watch watch) implements Link {}

    /** A link to the changes of one revision. */
    record RevisionEvents(long revision) implements Link {}

    /** A link to the preview of the keys in a text. Its format is detected, unless it is a script. Relative names go into the directory. */
    record ImportText(String text, boolean isScript, TreePath directory) implements Link {}

    /** A link to an import whose destination is a directory. */
    record ImportInto(TreePath directory) implements Link {}

    /** Copies a put command for each key, or else offers their export. */
    record CopyPuts(SelectedKeys selection) implements Link {}

    record MemberLog(String member) implements Link {}

    /** A link to the preview that precedes restoring keys from a snapshot. */
    record Restore(ShownCluster snapshot, List<TreePath> paths) implements Link {}

    /**
     * A link to the preview that restores the keys of an earlier change, which has this name.
     *
     * @param snapshot has the old values if the history has been compacted
     */
    record RestoreChange(WrittenKeys keys, String name, Optional<ShownCluster> snapshot) implements Link {}

    /**
     * A link to a comparison that can change the cluster which opens it. The directories are as typed.
     *
     * @param isRestore whether the user has asked for that change, so that its rows are selected
     */
    record Compare(ShownCluster source, String sourceDirectory, String targetDirectory, boolean isRestore)
            implements Link {
        public Compare(ShownCluster source, String sourceDirectory, String targetDirectory) {
            this(source, sourceDirectory, targetDirectory, false);
        }
    }

    /** A link to the Keys page at an earlier revision, with a directory or a key selected. */
    record TimeTravel(TreePath directory, long revision) implements Link {

        /** Goes to the revision before the first known write of a change, and to the directory that is its prefix. */
        public static TimeTravel before(WrittenKeys keys, char separator) {
            long written = keys.firstRevision().orElse(keys.lastRevision().orElseThrow());
            Bytes prefix = keys.prefix();
            TreePath directory =
                    prefix.size() > 1 ? TreePath.of(prefix.slice(0, prefix.size() - 1), separator) : TreePath.ROOT;
            return new TimeTravel(directory, written - 1);
        }
    }
}
