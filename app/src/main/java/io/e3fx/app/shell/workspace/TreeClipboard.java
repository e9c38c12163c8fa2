package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.browser.TreeDrops;
import io.e3fx.app.keys.operations.CopiedKeys;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Holds cut or copied keys for all tabs of the window. The system clipboard receives their paths. Confined to the FX
 * thread.
 */
public final class TreeClipboard {

    private Optional<CopiedKeys> held = Optional.empty();

    private String heldText = "";

    boolean isEmpty() {
        return held.isEmpty() && !ClipboardText.isPresent();
    }

    /** Notes that the system clipboard now stands for the held keys. They are dropped once it has changed. */
    void rememberText() {
        heldText = ClipboardText.read();
    }

    void hold(SelectedKeys selection, TreeDrops.Kind kind) {
        CopiedKeys next = CopiedKeys.of(selection, kind);
        if (!next.paths().isEmpty()) {
            held = Optional.of(next);
            put(selection.paths().stream().filter(path -> !path.isRoot()).toList(), TreePath::text);
            rememberText();
        }
    }

    /** Returns the keys to paste into a cluster. Cut keys can be moved only once. */
    Optional<CopiedKeys> takeFor(ShownCluster target) {
        Optional<CopiedKeys> taken = held.filter(_ -> heldText.equals(ClipboardText.read()));
        held = taken.filter(keys -> !keys.movesWithin(target));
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
        ClipboardText.copy(keys.stream().map(text).collect(Collectors.joining("\n")));
    }
}
