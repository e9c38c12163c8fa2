package io.e3fx.app.keys.changes;

import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.LoggedChange;
import java.util.List;

/**
 * A row of My changes. It refers to what changes while a task runs, so that its controls stay in place. Immutable.
 *
 * @param task the number of its task in this tab; 0 if there is none
 * @param entry the number of its entry in this tab's journal; 0 if there is none
 */
record ChangeRow(LoggedChange line, long task, long entry) {

    /** Stays the same when a task ends. */
    Object id() {
        return task == 0 && entry == 0 ? line : List.of(task, entry);
    }

    boolean isUndoOrRedo() {
        return line.kind() == ChangeKind.UNDO || line.kind() == ChangeKind.REDO;
    }
}
