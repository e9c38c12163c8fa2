package io.e3fx.app.keys.editor;

import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;

/** Actions that the editor delegates to the enclosing window. */
public interface EditorActions {

    void open(TreePath path);

    /** Deletes the key or directory after confirmation. */
    void delete(KeyNode node);

    /** Copies the text to the clipboard and notifies the user. */
    void copy(String text, String what);
}
