package io.e3fx.app.keys.changes;

import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeRecord;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.task.ChangeId;
import java.util.Optional;

/**
 * A row of My changes, with all that its cells show apart from progress, so that its controls stay in place while its
 * task runs. Immutable.
 *
 * @param state empty for a plain success, and while the task runs
 * @param unfinished the pass that can be continued
 */
record ChangeRow(ChangeRecord change, boolean isRunning, boolean canUndo, String state, Optional<Pass> unfinished) {

    ChangeId id() {
        return change.id();
    }

    boolean isUndoOrRedo() {
        return change.kind() == ChangeKind.UNDO || change.kind() == ChangeKind.REDO;
    }

    /** Whether the row has Stop or Continue. */
    boolean isPending() {
        return isRunning || unfinished.isPresent();
    }
}
