package io.e3fx.app.keys.editor;

import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;

final class NoActions implements EditorActions {
    @Override
    public void open(TreePath path) {}

    @Override
    public void delete(KeyNode node) {}

    @Override
    public void copy(String text, String what) {}
}
