package io.e3fx.app.keys.editor;

import io.e3fx.client.tree.TreePath;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** Identifies the key changes that were made in this app. Confined to the FX thread. */
public interface OwnChanges {

    /**
     * Returns a phrase that describes how this app made a change, to complete the message "You have set it…". Empty if
     * the change is not known to be this app's, as when its watch event arrives before the write's response.
     *
     * @param key the key, which may have been removed along with a parent directory
     */
    Optional<String> changeSource(TreePath key, long modRevision);

    /** An observable that fires whenever this app records another change. */
    ObservableValue<?> recordedChanges();
}
