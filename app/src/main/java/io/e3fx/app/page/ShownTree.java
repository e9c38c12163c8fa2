package io.e3fx.app.page;

import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;

/** What any feature may ask of a page's key tree. Confined to the FX thread. */
public interface ShownTree {

    /** The connection's start directory, which the watch covers. */
    TreePath top();

    /** The directory in the tree's first line: {@link #top}, unless the user wants to see only a part of it. */
    ReadOnlyObjectProperty<TreePath> viewTopProperty();

    /** The path that is shown beside the tree. It need not be selected. */
    ReadOnlyObjectProperty<Optional<TreePath>> shownProperty();

    /** The most recently selected row of a table, or else the shown path. Commands such as History refer to it. */
    ReadOnlyObjectProperty<Optional<TreePath>> selectedProperty();

    /** Returns the selected paths that a command acts on. */
    List<TreePath> selectedKeys();

    /** Whether the path is a directory, according to the entries loaded so far. */
    boolean isDirectory(TreePath path);

    /** Shows and selects the path. */
    void reveal(TreePath key);

    /** Like {@link #reveal}, but never selects a directory. It is for navigation in which the user picks no row. */
    void display(TreePath path);
}
