package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;

/**
 * Holds cut or copied keys until they are pasted. The system clipboard receives their paths. Confined to the FX thread.
 */
public final class TreeClipboard {

    private final KeyTreeViewModel model;
    private final TreeDrops drops;
    private Optional<ClipboardKeys> held = Optional.empty();

    public TreeClipboard(KeyTreeViewModel model, TreeDrops drops) {
        this.model = model;
        this.drops = drops;
    }

    public boolean isEmpty() {
        return held.isEmpty();
    }

    /** Marks the selected keys to be copied on paste. */
    public void copy() {
        take(TreeDrops.Kind.COPY);
    }

    /** Marks the selected keys to be moved on paste. */
    public void cut() {
        take(TreeDrops.Kind.MOVE);
    }

    /** Pastes into the selected directory, or the selected key's parent. Cut keys can be pasted only once. */
    public void paste() {
        TreePath selected =
                model.selectedProperty().get().or(model.shownProperty()::get).orElse(TreePath.ROOT);
        TreePath directory = model.isDirectory(selected) ? selected : selected.parent();
        held.ifPresent(keys -> {
            if (keys.kind() == TreeDrops.Kind.MOVE) {
                held = Optional.empty();
            }
            drops.transfer(keys.keys(), directory, keys.kind());
        });
    }

    /** Copies the names of the selected keys to the system clipboard. */
    public void copyNames() {
        put(
                model.selectedKeys(),
                key -> TreePath.of(key.name(), key.separator()).text());
    }

    private void take(TreeDrops.Kind kind) {
        ClipboardKeys next = new ClipboardKeys(model.selectedKeys(), kind);
        if (!next.keys().isEmpty()) {
            held = Optional.of(next);
            put(next.keys(), TreePath::text);
        }
    }

    private static void put(List<TreePath> keys, Function<TreePath, String> text) {
        ClipboardContent content = new ClipboardContent();
        content.putString(keys.stream().map(text).collect(Collectors.joining("\n")));
        Clipboard.getSystemClipboard().setContent(content);
    }
}
