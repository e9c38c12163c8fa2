package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.browser.TreeDrops;
import io.e3fx.app.keys.operations.CopiedKeys;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;

/**
 * Holds cut or copied keys for all tabs of the window. The system clipboard receives their paths. Confined to the FX
 * thread.
 */
public final class TreeClipboard {

    private Optional<CopiedKeys> held = Optional.empty();

    boolean isEmpty() {
        return held.isEmpty();
    }

    void hold(SelectedKeys selection, TreeDrops.Kind kind) {
        CopiedKeys next = CopiedKeys.of(selection, kind);
        if (!next.paths().isEmpty()) {
            held = Optional.of(next);
            put(selection.paths().stream().filter(path -> !path.isRoot()).toList(), TreePath::text);
        }
    }

    /** Returns the keys to paste into a cluster. Cut keys can be moved only once. */
    Optional<CopiedKeys> takeFor(ShownCluster target) {
        Optional<CopiedKeys> taken = held;
        held = held.filter(keys -> !keys.movesWithin(target));
        return taken;
    }

    /** Drops the keys of a cluster that has been closed, because they can no longer be read. */
    void release(ShownCluster closed) {
        held = held.filter(keys -> !keys.selection().cluster().equals(closed));
    }

    /** Copies the names of the keys to the system clipboard. */
    static void copyNames(SelectedKeys selection) {
        put(selection.paths(), key -> TreePath.of(key.name(), key.separator()).text());
    }

    private static void put(List<TreePath> keys, Function<TreePath, String> text) {
        ClipboardContent content = new ClipboardContent();
        content.putString(keys.stream().map(text).collect(Collectors.joining("\n")));
        Clipboard.getSystemClipboard().setContent(content);
    }
}
