package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;

/** The entries of one directory in the order in which they are shown. Immutable. */
public interface EntryList {
    int size();

    TreeEntry get(int index);

    /** Returns the index of the entry with this full path, or a negative number if there is none. */
    int indexOf(TreePath key);
}
