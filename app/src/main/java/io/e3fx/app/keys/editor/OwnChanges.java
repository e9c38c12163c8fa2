package io.e3fx.app.keys.editor;

import io.e3fx.client.tree.TreePath;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** Identifies the key changes that were made in this app. Confined to the FX thread. */
public interface OwnChanges {

    /**
     * Returns a phrase that describes how this app made a change. The phrase completes the message "You have set it…".
     * Returns empty for another client's change, and also for this app's change while the write's response is still
     * pending.
     *
     * @param key the key, which may have been removed along with a parent directory
     */
    Optional<String> changeSource(TreePath key, long modRevision);

    /** Whether this app removed the key at this revision by renaming or moving it. */
    boolean isMove(TreePath key, long modRevision);

    /** Whether the removal at this revision may be a move by this app, so that the key must not be called deleted. */
    boolean mayHaveMoved(TreePath key, long modRevision);

    /** An observable that fires whenever this app records another change. */
    ObservableValue<?> recordedChanges();
}
