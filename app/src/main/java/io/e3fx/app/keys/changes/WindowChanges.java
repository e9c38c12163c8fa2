package io.e3fx.app.keys.changes;

import io.e3fx.app.keys.editor.OwnChanges;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** Lets the editor distinguish changes made in this app from changes made by other clients. */
public record WindowChanges(UndoViewModel changes, Texts texts) implements OwnChanges {

    @Override
    public Optional<String> changeSource(TreePath key, long modRevision) {
        return changes.ownActivity(key, modRevision).map(activity -> texts.get("activity." + activity + ".way"));
    }

    @Override
    public boolean isMove(TreePath key, long modRevision) {
        return changes.ownActivity(key, modRevision).equals(Optional.of(Activity.MOVE));
    }

    @Override
    public boolean mayHaveMoved(TreePath key, long modRevision) {
        return changes.mayHaveMoved(key, modRevision);
    }

    @Override
    public ObservableValue<?> recordedChanges() {
        return changes.journalProperty();
    }
}
