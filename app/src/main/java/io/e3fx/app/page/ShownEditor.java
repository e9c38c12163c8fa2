package io.e3fx.app.page;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;

/** What any feature may ask of a page's editor. Confined to the FX thread. */
public interface ShownEditor {

    /** What the editor has open. Immutable. */
    interface State {
        /** The key that this state refers to. */
        Optional<TreePath> path();

        /** The draft's value, if there is a draft. */
        Optional<Bytes> typed();

        /** The key or directory as it was read from the server, if any. */
        Optional<KeyNode> shown();

        /** The newest known version on the server, which differs from {@link #shown} during a conflict. */
        Optional<KeyNode> latest();
    }

    ReadOnlyObjectProperty<? extends State> stateProperty();

    ReadOnlyObjectProperty<Set<TreePath>> draftKeysProperty();

    Set<TreePath> draftKeys();

    /** Whether this page or another page of the cluster has a draft of the key. */
    boolean isDrafted(TreePath key);

    /** Makes the bytes the draft of the displayed key. Returns false if it is another key, or cannot be edited. */
    boolean replaceDraft(TreePath key, Bytes draft);

    /** Gives the displayed key's cursor and undo history to its new path. */
    void keepPlace(TreePath from, TreePath to);

    /** Gives a renamed key's draft to its new path, and then runs the action. */
    void moveDraft(TreePath from, TreePath to, Runnable then);

    void reload();
}
