package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.browser.ChildTable;
import io.e3fx.app.keys.browser.DirectoryView;
import io.e3fx.app.keys.browser.KeyTreeView;
import io.e3fx.app.keys.browser.TreeDrops;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.Hit;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/**
 * The context menu and keyboard shortcuts of the tree, the directory table and the search results. These and the menu
 * bar handle the shortcuts. The context menu only
 * displays them, because it is not attached to a control. Confined to the FX thread.
 */
final class TreeMenu {

    private static final KeyCombination COPY = new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);
    private static final KeyCombination CUT = new KeyCodeCombination(KeyCode.X, KeyCombination.SHORTCUT_DOWN);
    private static final KeyCombination PASTE = new KeyCodeCombination(KeyCode.V, KeyCombination.SHORTCUT_DOWN);

    private final ShownCluster cluster;
    private final OperationCommands operations;
    private final KeyTreeViewModel model;
    private final CommandTable commands;
    private final MenuItems factory;
    private final TreeClipboard clipboard;
    private final Texts texts;
    private final ContextMenu popup;
    private final MenuItem open;
    private final MenuItem paste;
    private final MenuItem openAll;
    private final MenuItem closeAll;
    private final MenuItem cut;
    private Runnable copyRows = () -> {};

    /** The row on which the mouse opened the menu. It may be any one of several selected rows. */
    private Optional<TreePath> clicked = Optional.empty();

    TreeMenu(
            KeyTreeView tree,
            ShownCluster cluster,
            CommandTable commands,
            OperationCommands operations,
            TreeClipboard clipboard,
            Texts texts) {
        this.cluster = cluster;
        this.model = cluster.keys();
        this.operations = operations;
        this.commands = commands;
        this.texts = texts;
        factory = new MenuItems(texts, commands);
        this.clipboard = clipboard;
        open = item("tree.menu.open", this::open);
        paste = item("tree.menu.paste", PASTE, this::paste);
        openAll = item("tree.menu.openAll", () -> selectedDirectory().ifPresent(model::openLoaded));
        closeAll = item("tree.menu.closeAll", () -> selectedDirectory().ifPresent(model::closeAll));
        cut = item("tree.menu.cut", CUT, this::cut);
        popup = cluster.session().isSnapshot() ? snapshotMenu() : clusterMenu();
        popup.setOnShowing(_ -> {
            update();
            MenuItems.hideRedundantItems(popup.getItems());
        });
        tree.setMenu(popup);
        noteClicks(tree.control(), request -> tree.control().keyAt(request.getY()));
        tree.control().addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    /** Offers the tree's context menu for the selected search results. */
    void attachTo(ListView<Hit> results) {
        noteClicks(results, TreeMenu::resultAt);
        results.setOnContextMenuRequested(request -> {
            if (!results.getSelectionModel().isEmpty()) {
                popup.show(results, request.getScreenX(), request.getScreenY());
            }
        });
        results.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> popup.hide());
        results.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (!results.getSelectionModel().isEmpty()) {
                pressed(press);
            }
        });
    }

    /** Offers the tree's context menu in a directory's table. Its shortcuts act only on rows, never on the directory. */
    void attachTo(DirectoryView directory) {
        copyRows = directory::copyRows;
        ChildTable table = directory.table();
        noteClicks(table, request -> table.keyAt(request.getY()));
        table.setOnContextMenuRequested(request -> {
            popup.show(table, request.getScreenX(), request.getScreenY());
            request.consume();
        });
        table.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> popup.hide());
        table.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (model.selection().isInTable() || PASTE.match(press)) {
                pressed(press);
            }
        });
    }

    /** Lets the user paste into the placeholder of an empty cluster. */
    void pasteIn(Node placeholder) {
        placeholder.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (PASTE.match(press)) {
                pressed(press);
            }
        });
    }

    private void noteClicks(Node list, Function<ContextMenuEvent, Optional<TreePath>> rowAt) {
        list.addEventFilter(
                ContextMenuEvent.CONTEXT_MENU_REQUESTED,
                request -> clicked = request.isKeyboardTrigger() ? Optional.empty() : rowAt.apply(request));
    }

    private static Optional<TreePath> resultAt(ContextMenuEvent request) {
        for (Node node = request.getPickResult().getIntersectedNode(); node != null; node = node.getParent()) {
            if (node instanceof ListCell<?> cell && cell.getItem() instanceof Hit hit) {
                return Optional.of(hit.key());
            }
        }
        return Optional.empty();
    }

    private void cut() {
        if (commands.enabledProperty(AppCommand.MOVE_TO).get()) {
            clipboard.hold(cluster.selection(), TreeDrops.Kind.MOVE);
        }
    }

    private void paste() {
        TreePath directory = KeyScope.of(cluster.selection()).directory();
        clipboard.takeFor(cluster).ifPresent(keys -> operations.paste(keys, directory));
    }

    /** Other programs get the rows of a table, and otherwise the paths. */
    private void copy() {
        clipboard.hold(cluster.selection(), TreeDrops.Kind.COPY);
        if (model.selection().isInTable()) {
            copyRows.run();
        }
    }

    private ContextMenu clusterMenu() {
        MenuItem delete = item(AppCommand.DELETE);
        delete.setAccelerator(Shortcuts.DELETE);
        ContextMenu menu = new ContextMenu();
        menu.getItems()
                .addAll(
                        open,
                        item(AppCommand.OPEN_IN_TAB),
                        item(AppCommand.EDIT),
                        new SeparatorMenuItem(),
                        menu("tree.menu.find", items(AppCommand.Place.FIND)),
                        menu(
                                "tree.menu.new",
                                item(AppCommand.NEW_KEY),
                                item(AppCommand.NEW_DIRECTORY),
                                item(AppCommand.NEW_IN_ORDER),
                                item(AppCommand.FILES)),
                        new SeparatorMenuItem(),
                        cut,
                        item("tree.menu.copy", COPY, this::copy),
                        paste,
                        copyAs(),
                        new SeparatorMenuItem(),
                        item(AppCommand.RENAME),
                        item(AppCommand.DUPLICATE),
                        item(AppCommand.TTL),
                        item(AppCommand.EXPORT),
                        history(),
                        more(),
                        new SeparatorMenuItem(),
                        delete);
        return menu;
    }

    private ContextMenu snapshotMenu() {
        return new ContextMenu(
                open,
                item(AppCommand.OPEN_IN_TAB),
                item(SearchTool.BELOW),
                new SeparatorMenuItem(),
                item(AppCommand.RESTORE_KEYS),
                item(AppCommand.COMPARE_WITH),
                item(AppCommand.EXPORT),
                new SeparatorMenuItem(),
                item(AppCommand.COPY_PATH),
                item(AppCommand.COPY_VALUE),
                new SeparatorMenuItem(),
                item(AppCommand.HISTORY),
                item(AppCommand.DELETED),
                item(AppCommand.BROWSE_REVISION),
                new SeparatorMenuItem(),
                openAll,
                closeAll);
    }

    private Menu copyAs() {
        Menu copyAs = menu("menu.copyAs");
        copyAs.getItems().setAll(MenuItems.copyAs(this::item));
        copyAs.getItems()
                .addAll(
                        new SeparatorMenuItem(),
                        item(AppCommand.COPY_PATH),
                        item("tree.menu.copyName", () -> TreeClipboard.copyNames(cluster.selection())),
                        item(AppCommand.COPY_VALUE));
        return copyAs;
    }

    private Menu history() {
        Menu history = menu(
                "menu.past",
                item(AppCommand.HISTORY),
                item(AppCommand.DELETED),
                item(AppCommand.BROWSE_REVISION),
                item(AppCommand.RESTORE_KEYS));
        history.getItems().addAll(items(AppCommand.Place.PAST));
        return history;
    }

    private Menu more() {
        Menu more = menu("tree.menu.more", items(AppCommand.Place.MARK));
        more.getItems()
                .addAll(
                        new SeparatorMenuItem(),
                        item(AppCommand.MOVE_TO),
                        item(AppCommand.COPY_TO),
                        item(AppCommand.COPY_TO_OTHER_API),
                        item(AppCommand.WRITE),
                        new SeparatorMenuItem(),
                        item("tree.menu.refresh", this::refresh),
                        openAll,
                        closeAll);
        return more;
    }

    private void update() {
        cut.setDisable(!commands.enabledProperty(AppCommand.MOVE_TO).get());
        boolean isDirectory = selectedDirectory().isPresent();

        openAll.setDisable(!isDirectory);
        closeAll.setDisable(!isDirectory);
        paste.setDisable(clipboard.isEmpty()
                || !commands.enabledProperty(AppCommand.NEW_KEY).get());
    }

    private void pressed(KeyEvent press) {
        if (Shortcuts.isDelete(press)) {
            commands.run(AppCommand.DELETE);
        } else if (COPY.match(press)) {
            copy();
        } else if (CUT.match(press)) {
            cut();
        } else if (PASTE.match(press)) {
            paste();
        } else {
            return;
        }
        press.consume();
    }

    private void open() {
        if (clicked.isPresent() && cluster.selection().paths().size() > 1) {
            model.reveal(clicked.get());
        } else if (model.selection().isInTable()) {
            model.selectedProperty().get().ifPresent(model::reveal);
        }
        Optional<TreePath> directory = selectedDirectory();
        directory.ifPresent(model::expand);
        if (directory.isEmpty()) {
            commands.run(AppCommand.FOCUS_EDITOR);
        }
    }

    private void refresh() {
        TreePath path = model.selectedProperty().get().orElse(TreePath.ROOT);
        model.loader().reload(model.isDirectory(path) ? path : path.parent());
    }

    private Optional<TreePath> selectedDirectory() {
        return model.selectedProperty().get().filter(model::isDirectory);
    }

    private MenuItem[] items(AppCommand.Place place) {
        return Tools.commands(place).stream().map(this::item).toArray(MenuItem[]::new);
    }

    private MenuItem item(AppCommand command) {
        MenuItem item = factory.item(command);
        command.shortcut().map(Shortcuts::of).ifPresent(item::setAccelerator);

        return item;
    }

    private MenuItem item(String name, KeyCombination keys, Runnable action) {
        MenuItem item = item(name, action);
        item.setAccelerator(keys);
        return item;
    }

    private Menu menu(String name, MenuItem... items) {
        Menu menu = new Menu(texts.get(name), null, items);
        menu.setMnemonicParsing(false);
        return menu;
    }

    private MenuItem item(String name, Runnable action) {
        return Nodes.menuItem(texts.get(name), action);
    }
}
