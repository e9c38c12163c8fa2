package io.e3fx.app.editor;

import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;

/** What the editor asks of the window around it. */
public interface EditorActions {

    /** Shows another place. */
    void open(Key path);

    /** Removes the key or directory, after asking. */
    void delete(KeyNode node);

    /** Whether the cluster tells what its keys were, so that they can be brought back. */
    boolean keepsHistory();

    /** Makes this key and those below it again, after asking. */
    void bringBack(Key path);

    /** Puts a text on the clipboard and says so. */
    void copy(String text, String what);
}
