package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.browser.ChildTable;
import io.e3fx.app.keys.browser.DirectoryView;
import io.e3fx.app.keys.browser.KeyTreeView;
import io.e3fx.app.keys.browser.TreeDrops;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.Hit;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.shell.workspace.KeyMenus.Subject;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Bounds;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuItem;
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
    private static final KeyCombination MENU = new KeyCodeCombination(KeyCode.F10, KeyCombination.SHIFT_DOWN);

    private final ClusterViewModel cluster;
    private final OperationCommands operations;
    private final KeyTreeViewModel model;
    private final CommandTable commands;
    private final TreeClipboard clipboard;
    private final Texts texts;
    private final Map<Subject, ContextMenu> popups = new EnumMap<>(Subject.class);
    private final BooleanProperty hasNothingToCopy = new SimpleBooleanProperty();
    private final BooleanProperty hasNothingToPaste = new SimpleBooleanProperty();
    private Runnable copyRows = () -> {};

    /** The row on which the mouse opened the menu. It may be any one of several selected rows. */
    private Optional<TreePath> clicked = Optional.empty();

    TreeMenu(
            KeyTreeView tree,
            ClusterViewModel cluster,
            CommandTable commands,
            OperationCommands operations,
            TreeClipboard clipboard,
            Texts texts) {
        this.cluster = cluster;
        this.model = cluster.keys();
        this.operations = operations;
        this.commands = commands;
        this.texts = texts;
        this.clipboard = clipboard;
        offerIn(tree.control(), request -> tree.control().keyAt(request.getY()), () -> true);
        tree.control().addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    /** Offers the tree's context menu for the selected search results. */
    void attachTo(ListView<Hit> results) {
        offerIn(results, TreeMenu::resultAt, () -> !results.getSelectionModel().isEmpty());
        results.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (!results.getSelectionModel().isEmpty()) {
                pressed(press);
            }
        });
    }

    /** Offers the tree's context menu in a directory's table. Its shortcuts act only on rows, never on the directory. */
    void attachTo(DirectoryView directory) {
        copyRows = () -> directory.copyRows(clipboard::rememberText);
        ChildTable table = directory.table();
        offerIn(table, request -> table.keyAt(request.getY()), () -> true);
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

    private void offerIn(Node list, Function<ContextMenuEvent, Optional<TreePath>> rowAt, BooleanSupplier applies) {
        list.setOnContextMenuRequested(request -> {
            request.consume();
            if (!applies.getAsBoolean()) {
                return;
            }
            if (request.isKeyboardTrigger()) {
                showAtCursor(list);
            } else {
                clicked = rowAt.apply(request);
                show(list, request.getScreenX(), request.getScreenY());
            }
        });
        // JavaFX does not turn these keys into a request on every system.
        list.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            boolean isMenuKey = press.getCode() == KeyCode.CONTEXT_MENU || MENU.match(press);
            if (isMenuKey && applies.getAsBoolean()) {
                press.consume();
                showAtCursor(list);
            }
        });
        list.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> popups.values().forEach(ContextMenu::hide));
    }

    /** Opens the menu below the focused row, or at the top of the list if that row is not in view. */
    private void showAtCursor(Node list) {
        Bounds area = list.localToScreen(list.getLayoutBounds());
        double y = area.getMinY();
        if (list.queryAccessibleAttribute(AccessibleAttribute.FOCUS_ITEM) instanceof Node row
                && row.getScene() != null) {
            y = Math.clamp(row.localToScreen(row.getLayoutBounds()).getMaxY(), y, area.getMaxY());
        }
        clicked = Optional.empty();
        show(list, area.getMinX() + area.getWidth() / 4, y);
    }

    private void show(Node list, double screenX, double screenY) {
        ContextMenu popup = popups.computeIfAbsent(
                subject(),
                subject -> new KeyMenus(cluster, new MenuItems(texts, commands), actions(), texts).of(subject));
        hasNothingToCopy.set(cluster.selection().paths().stream().allMatch(TreePath::isRoot));
        hasNothingToPaste.set(clipboard.isEmpty());
        MenuItems.hideRedundantItems(popup.getItems());
        popup.show(list, screenX, screenY);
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
        if (commands.enabledProperty(AppCommand.RENAME).get()) {
            clipboard.hold(cluster.selection(), TreeDrops.Kind.MOVE);
        }
    }

    private void paste() {
        TreePath directory = KeyScope.of(cluster.selection()).directory();
        clipboard
                .takeFor(cluster)
                .ifPresentOrElse(
                        keys -> operations.paste(keys, directory),
                        () -> operations.paste(ClipboardText.read(), directory));
    }

    /** Other programs get the rows of a table, and otherwise the paths. */
    private void copy() {
        clipboard.hold(cluster.selection(), TreeDrops.Kind.COPY);
        if (model.selection().isInTable()) {
            copyRows.run();
        }
    }

    private Subject subject() {
        if (model.selection().count() > 1) {
            return Subject.SEVERAL;
        }
        return selectedDirectory().isPresent() || cluster.selection().paths().isEmpty()
                ? Subject.DIRECTORY
                : Subject.KEY;
    }

    private KeyMenus.Actions actions() {
        MenuItem cut = item("tree.menu.cut", CUT, this::cut);
        cut.disableProperty().bind(commands.enabledProperty(AppCommand.RENAME).not());
        MenuItem copy = item("tree.menu.copy", COPY, this::copy);
        copy.disableProperty().bind(hasNothingToCopy);
        MenuItem paste = item("tree.menu.paste", PASTE, this::paste);
        paste.disableProperty()
                .bind(hasNothingToPaste.or(
                        commands.enabledProperty(AppCommand.NEW_KEY).not()));
        return new KeyMenus.Actions(cut, copy, paste, this::open, operations::importIntoSelection);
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

    private Optional<TreePath> selectedDirectory() {
        return model.selectedProperty().get().filter(model::isDirectory);
    }

    private MenuItem item(String name, KeyCombination keys, Runnable action) {
        MenuItem item = Nodes.menuItem(texts.get(name), action);
        item.setAccelerator(keys);
        return item;
    }
}
