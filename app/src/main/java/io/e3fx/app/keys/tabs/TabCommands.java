package io.e3fx.app.keys.tabs;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** Commands for key tabs. Confined to the FX thread. */
public final class TabCommands implements KeyTabsView.Host, AutoCloseable {

    private static final KeyCombination NEXT = new KeyCodeCombination(KeyCode.TAB, KeyCombination.CONTROL_DOWN);
    private static final KeyCombination PREVIOUS =
            new KeyCodeCombination(KeyCode.TAB, KeyCombination.CONTROL_DOWN, KeyCombination.SHIFT_DOWN);

    private final ShownCluster cluster;
    private final KeyTreeViewModel keys;
    private final KeyTabsViewModel tabs;
    private final Texts texts;
    private final PageHost host;
    private final KeyTabsView view;
    private Runnable focusContent = () -> {};
    private boolean isDraftNoticeShown;

    public TabCommands(Page page, KeyTreeViewModel keys, KeyTabsViewModel tabs) {
        this.keys = keys;
        this.cluster = page.cluster();
        this.tabs = tabs;
        this.texts = page.context().texts();
        this.host = page.host();
        view = new KeyTabsView(tabs, cluster.editor().draftKeysProperty(), this, texts);
        view.followTree(keys.treeProperty());
    }

    public KeyTabsView view() {
        return view;
    }

    /**
     * Registers the menu commands and keyboard shortcuts.
     *
     * @param page the node that receives key presses
     * @param focusContent focuses the content of the active tab
     */
    public void register(CommandTable table, Node page, Runnable focusContent) {
        this.focusContent = focusContent;
        table.on(AppCommand.OPEN_IN_TAB, this::openSelected)
                .on(AppCommand.NEXT_TAB, tabs::next)
                .on(AppCommand.PREVIOUS_TAB, tabs::previous);
        page.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        view.getChildren().addAll(0, new KeyNavigation(keys).register(table, page, texts));
    }

    /** Closes the active tab; returns false if there is none. */
    public boolean closeShown() {
        Optional<TreePath> shown = tabs.tabsProperty().get().shown();
        shown.ifPresent(path -> close(path::equals));
        return shown.isPresent();
    }

    @Override
    public boolean isDirectory(TreePath path) {
        return cluster.isDirectory(path);
    }

    @Override
    public void close(Predicate<TreePath> isClosed) {
        Set<TreePath> keys = cluster.editor().draftKeys();
        List<TreePath> withDrafts =
                tabs.paths().stream().filter(isClosed).filter(keys::contains).toList();
        tabs.close(isClosed);
        if (!withDrafts.isEmpty() && !isDraftNoticeShown) {
            isDraftNoticeShown = true;
            host.toast(
                    withDrafts.size() == 1
                            ? texts.get("tabs.draftKept", withDrafts.getFirst())
                            : texts.get("tabs.draftsKept", withDrafts.size()));
        }
    }

    @Override
    public void copyPath(TreePath path) {
        host.copy(path.text(), texts.get("copied.path"));
    }

    @Override
    public void focusContent() {
        focusContent.run();
    }

    @Override
    public void close() {
        view.close();
    }

    private void open(TreePath path) {
        tabs.open(path);
        focusContent.run();
    }

    private void openSelected() {
        keys.selectedProperty().get().ifPresent(this::open);
    }

    private void pressed(KeyEvent press) {
        if (NEXT.match(press)) {
            tabs.next();
        } else if (PREVIOUS.match(press)) {
            tabs.previous();
        } else {
            return;
        }
        press.consume();
    }
}
