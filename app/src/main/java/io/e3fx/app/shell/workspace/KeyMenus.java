package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CopyCommands.CopyAs;
import io.e3fx.app.page.CopyCommands.Menus;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;

/**
 * The content of one context menu of keys. It lists what is common for its subject; the menu bar has the rest. Commands
 * that the tab does not offer are hidden. Confined to the FX thread.
 */
record KeyMenus(ClusterViewModel cluster, MenuItems factory, Actions actions, Texts texts) {

    enum Subject {
        KEY,
        DIRECTORY,
        SEVERAL
    }

    /** What depends on the list in which the menu opens. */
    record Actions(MenuItem cut, MenuItem copy, MenuItem paste, Runnable openClicked, Runnable importIntoSelection) {}

    ContextMenu of(Subject subject) {
        List<List<MenuItem>> groups = switch (subject) {
            case KEY -> ofKey();
            case DIRECTORY -> ofDirectory();
            case SEVERAL -> ofSeveral();
        };
        return new ContextMenu(MenuItems.separated(groups).toArray(MenuItem[]::new));
    }

    private List<List<MenuItem>> ofKey() {
        Menu copyAs = copyAs(List.of(copyNames("tree.menu.copyName")), items(Menus.ONE_PATH));
        Menu more = menu(
                "tree.menu.more",
                List.of(
                        List.of(create(), item(AppCommand.WRITE), item(AppCommand.EXPORT)),
                        items(AppCommand.Place.MARK)));
        return List.of(
                items(AppCommand.OPEN_IN_TAB),
                List.of(item(AppCommand.COPY_VALUE), item(AppCommand.COPY_PATH), copyAs, item(AppCommand.SAVE_VALUE)),
                clipboard(List.of(actions.copy())),
                join(List.of(transfers(), List.of(item(AppCommand.TTL), history(), more))),
                delete());
    }

    private List<List<MenuItem>> ofDirectory() {
        actions.copy().setText(texts.get("tree.menu.copyForPaste"));
        actions.copy().setGraphic(null);
        Menu copyAs = copyAs(
                List.of(copyPaths("tree.menu.copyPath"), copyNames("tree.menu.copyName")), items(Menus.ONE_PATH));
        copyAs.getItems().add(1, actions.copy());
        MenuItem watch = item(EventsTool.OPEN);
        watch.setText(texts.get("tree.menu.watch"));
        MenuItem importHere = item(AppCommand.IMPORT);
        importHere.setOnAction(_ -> actions.importIntoSelection().run());
        Menu more = menu(
                "tree.menu.more",
                List.of(
                        items(AppCommand.OPEN_IN_TAB),
                        hasDirectories() ? items(AppCommand.TTL) : List.of(),
                        items(SearchTool.BOOKMARK, EventsTool.WATCH),
                        List.of(
                                Nodes.menuItem(texts.get("tree.menu.refresh"), this::refreshDirectory),
                                onDirectory("tree.menu.openAll", cluster.keys()::openLoaded),
                                onDirectory("tree.menu.closeAll", cluster.keys()::closeAll))));
        return List.of(
                List.of(create(), item(SearchTool.BELOW), item(AppCommand.SHOW_ONLY), watch),
                clipboard(List.of(copyAs)),
                transfers(),
                List.of(item(AppCommand.COMPARE_WITH), item(AppCommand.EXPORT), importHere),
                List.of(history(), more),
                delete());
    }

    private List<List<MenuItem>> ofSeveral() {
        Menu copyAs = copyAs(List.of(copyPaths("tree.menu.copyPaths"), copyNames("tree.menu.copyNames")), List.of());
        return List.of(
                List.of(
                        Nodes.menuItem(texts.get("tree.menu.open"), actions.openClicked()),
                        item(AppCommand.COMPARE_SELECTED)),
                clipboard(List.of(actions.copy(), copyAs)),
                join(List.of(transfers(), List.of(item(AppCommand.TTL), item(AppCommand.EXPORT), history()))),
                delete());
    }

    private MenuItem create() {
        if (!hasDirectories()) {
            return item(AppCommand.NEW_KEY);
        }
        return menu(
                "tree.menu.new", List.of(items(AppCommand.NEW_KEY, AppCommand.NEW_DIRECTORY, AppCommand.NEW_IN_ORDER)));
    }

    private List<MenuItem> clipboard(List<MenuItem> copies) {
        actions.cut().setVisible(!isSnapshot());
        actions.paste().setVisible(!isSnapshot());
        return join(List.of(List.of(actions.cut()), copies, List.of(actions.paste())));
    }

    private Menu copyAs(List<MenuItem> names, List<MenuItem> commands) {
        return menu("menu.copyAs", List.of(items(Menus.ANY_SELECTION), names, commands));
    }

    private MenuItem copyPaths(String name) {
        MenuItem item = item(AppCommand.COPY_PATH);
        item.setText(texts.get(name));
        item.setGraphic(null);
        return item;
    }

    private MenuItem copyNames(String name) {
        return Nodes.menuItem(texts.get(name), () -> TreeClipboard.copyNames(cluster.selection()));
    }

    /** Restoring is what a snapshot is opened for, so it is not in a submenu there. */
    private List<MenuItem> transfers() {
        return isSnapshot()
                ? items(AppCommand.RESTORE_KEYS, AppCommand.COPY_TO)
                : items(AppCommand.RENAME, AppCommand.DUPLICATE, AppCommand.COPY_TO);
    }

    private Menu history() {
        return menu(
                "menu.past",
                List.of(join(List.of(
                        items(AppCommand.HISTORY, AppCommand.DELETED, AppCommand.BROWSE_REVISION),
                        isSnapshot() ? List.of() : items(AppCommand.RESTORE_KEYS),
                        items(AppCommand.Place.PAST)))));
    }

    private List<MenuItem> delete() {
        MenuItem delete = item(AppCommand.DELETE);
        delete.setAccelerator(Shortcuts.DELETE);
        return List.of(delete);
    }

    private MenuItem onDirectory(String name, Consumer<TreePath> action) {
        return Nodes.menuItem(
                texts.get(name),
                () -> cluster.keys()
                        .selectedProperty()
                        .get()
                        .filter(cluster::isDirectory)
                        .ifPresent(action));
    }

    /** The page's Refresh reads every loaded directory, which costs a large cluster much more. */
    private void refreshDirectory() {
        cluster.keys().loader().reload(cluster.selectedDirectory());
    }

    private boolean hasDirectories() {
        return cluster.session().has(Trait.DIRECTORIES);
    }

    private boolean isSnapshot() {
        return cluster.session().isSnapshot();
    }

    private static List<MenuItem> join(List<List<MenuItem>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }

    private List<MenuItem> items(AppCommand.Place place) {
        return Tools.commands(place).stream().map(this::item).toList();
    }

    private List<MenuItem> items(Menus menus) {
        return CopyAs.commands(menus).stream().map(this::item).toList();
    }

    private List<MenuItem> items(AppCommand... group) {
        return Stream.of(group).map(this::item).toList();
    }

    private MenuItem item(AppCommand command) {
        MenuItem item = factory.item(command);
        command.shortcut().map(Shortcuts::of).ifPresent(item::setAccelerator);
        return item;
    }

    private Menu menu(String name, List<List<MenuItem>> groups) {
        Menu menu = new Menu(texts.get(name), null, MenuItems.separated(groups).toArray(MenuItem[]::new));
        menu.setMnemonicParsing(false);
        return menu;
    }
}
