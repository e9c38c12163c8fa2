package io.e3fx.app.shell;

import io.e3fx.app.diagnostics.Diagnostics;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.AppCommand.Place;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.shell.workspace.MenuItems;
import io.e3fx.app.shell.workspace.Tools;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/**
 * The menu bar. It lists the commands with their shortcuts, and hides those that the selected tab does not offer. On
 * macOS it disables them instead, because JavaFX rebuilds the whole native menu bar for each hidden item, and leaks
 * listeners.
 *
 * <p>On macOS, the menu bar stays active during a modal dialog, so its items are disabled here. The command tables do
 * not change, because a dialog may itself run a command.
 */
final class MenuModel {

    private static final List<AppCommand> INTERCEPTED = List.of(
            AppCommand.EDIT,
            AppCommand.NEXT_TAB,
            AppCommand.PREVIOUS_TAB,
            AppCommand.FOCUS_TREE,
            AppCommand.FOCUS_EDITOR,
            AppCommand.FOCUS_MEMBERS,
            AppCommand.FOCUS_TOOLS,
            AppCommand.FOCUS_BANNER);

    private final Texts texts;
    private final ObservableValue<Boolean> hasDialog;
    private final Map<AppCommand, MenuItem> items = new HashMap<>();
    private final Map<KeyCombination, AppCommand> secondShortcuts = new HashMap<>();
    private final MenuItems window;
    private final MenuItems page;
    private final MenuBar bar = new MenuBar();

    MenuModel(
            Texts texts,
            Theme theme,
            ObservableValue<Boolean> hasDialog,
            CommandTable windowTable,
            ObservableValue<CommandTable> pageTable) {
        this.texts = texts;
        this.hasDialog = hasDialog;
        window = new MenuItems(texts, new SimpleObjectProperty<>(windowTable), hasDialog);
        page = new MenuItems(texts, pageTable, hasDialog);
        new FocusCommands().register(windowTable);
        bar.setUseSystemMenuBar(true);
        bar.getMenus()
                .addAll(
                        fileMenu(),
                        editMenu(),
                        viewMenu(theme),
                        goMenu(),
                        clusterMenu(),
                        keyMenu(),
                        menu(
                                "help",
                                items(Diagnostics.MANUAL, AppCommand.PALETTE, AppCommand.SHORTCUTS),
                                List.of(menu("support", items(Diagnostics.OPEN_LOG, Diagnostics.COPY))),
                                items(Diagnostics.WHATS_NEW, AppCommand.ABOUT)));
        if (!Shortcuts.IS_MAC) {
            bar.getMenus().forEach(MenuModel::keepTidy);
        }
    }

    private static void keepTidy(Menu menu) {
        Runnable tidy = () -> MenuItems.hideRedundantItems(menu.getItems());
        tidy.run();
        commandItems(menu).forEach(item -> item.visibleProperty().subscribe((_, _) -> tidy.run()));
    }

    private static Stream<MenuItem> commandItems(MenuItem item) {
        return switch (item) {
            case Menu menu -> menu.getItems().stream().flatMap(MenuModel::commandItems);
            case SeparatorMenuItem _ -> Stream.empty();
            default -> Stream.of(item);
        };
    }

    /**
     * Handles navigation shortcuts before the focused control can consume them. For example, a text area would treat
     * them as input, and even a read-only tree or table consumes F2.
     */
    void press(KeyEvent press) {
        zoom(press).ifPresent(command -> {
            press.consume();
            window.run(command);
        });
        for (AppCommand command : INTERCEPTED) {
            if (matches(command, press) && page.run(command)) {
                press.consume();
            }
        }
        secondShortcuts.forEach((keys, command) -> {
            if (keys.match(press) && page.run(command)) {
                press.consume();
            }
        });
    }

    /**
     * If the key press is the shortcut of a denied command, shows the reason for the denial. JavaFX itself ignores the
     * shortcut, because the command's menu item is disabled.
     */
    void explainDisabledShortcut(KeyEvent press) {
        items.forEach((command, item) -> {
            if (item.isDisable() && matches(command, press)) {
                page.run(command);
            }
        });
    }

    private boolean matches(AppCommand command, KeyEvent press) {
        return Optional.ofNullable(items.get(command))
                .map(MenuItem::getAccelerator)
                .filter(keys -> keys.match(press))
                .isPresent();
    }

    /**
     * Returns the zoom command for a key press. The equals key also zooms in, because many keyboards have the plus sign
     * on that key.
     */
    private static Optional<AppCommand> zoom(KeyEvent press) {
        if (!press.isShortcutDown() || press.isAltDown()) {
            return Optional.empty();
        }
        return switch (press.getCode()) {
            case PLUS, EQUALS, ADD -> Optional.of(AppCommand.ZOOM_IN);
            case MINUS, SUBTRACT -> Optional.of(AppCommand.ZOOM_OUT);
            case DIGIT0, NUMPAD0 -> Optional.of(AppCommand.ZOOM_RESET);
            default -> Optional.empty();
        };
    }

    /** All commands in the menu bar. */
    Set<AppCommand> commands() {
        return Set.copyOf(items.keySet());
    }

    MenuBar bar() {
        return bar;
    }

    private Menu fileMenu() {
        return menu(
                "file",
                items(AppCommand.NEW_KEY, AppCommand.NEW_DIRECTORY, AppCommand.NEW_IN_ORDER),
                items(Place.KEYS),
                items(AppCommand.LOAD_SAMPLES, AppCommand.LOCAL_COPY),
                items(AppCommand.CONNECT, AppCommand.OPEN_SNAPSHOT, AppCommand.CLOSE_TAB),
                items(AppCommand.PREFERENCES, AppCommand.QUIT));
    }

    private Menu editMenu() {
        return menu(
                "editMenu",
                items(AppCommand.UNDO, AppCommand.REDO),
                items(Place.EDIT),
                items(AppCommand.CUT, AppCommand.COPY, AppCommand.PASTE),
                List.of(item(AppCommand.COPY_VALUE), item(AppCommand.COPY_PATH), menu("copyAs", items(Place.COPY_AS))),
                List.of(menu(
                        "findMenu",
                        items(
                                AppCommand.FIND,
                                AppCommand.REPLACE,
                                AppCommand.FIND_NEXT,
                                AppCommand.FIND_PREVIOUS,
                                AppCommand.GO_TO_LINE))),
                items(Place.FIND));
    }

    private Menu viewMenu(Theme theme) {
        return menu(
                "view",
                items(AppCommand.REFRESH, AppCommand.OTHER_API),
                List.of(
                        item(AppCommand.MAXIMIZE_VALUE),
                        item(AppCommand.WRAP),
                        menu(
                                "folding",
                                items(AppCommand.FOLD, AppCommand.UNFOLD, AppCommand.FOLD_ALL, AppCommand.UNFOLD_ALL)),
                        menu("columns", items(AppCommand.FIT_COLUMNS, AppCommand.RESET_COLUMNS))),
                List.of(
                        menu("zoom", items(AppCommand.ZOOM_IN, AppCommand.ZOOM_OUT, AppCommand.ZOOM_RESET)),
                        themeMenu(theme)));
    }

    private Menu themeMenu(Theme theme) {
        Menu menu = Nodes.choiceMenu(
                texts.get("menu.theme"),
                List.of(Settings.Appearance.values()),
                theme.appearanceProperty(),
                appearance -> texts.get("appearance." + appearance));
        menu.getItems().forEach(item -> item.disableProperty().bind(hasDialog));
        return menu;
    }

    private Menu goMenu() {
        return menu(
                "go",
                items(AppCommand.BACK, AppCommand.FORWARD, AppCommand.GO_TO, AppCommand.SHOW_ONLY),
                Stream.concat(items(AppCommand.KEYS_PAGE, AppCommand.CLUSTER_PAGE).stream(), items(Place.RAIL).stream())
                        .toList(),
                items(AppCommand.OPEN_IN_TAB, AppCommand.NEXT_TAB, AppCommand.PREVIOUS_TAB),
                List.of(menu(
                        "focus",
                        items(
                                AppCommand.FOCUS_TREE,
                                AppCommand.FOCUS_EDITOR,
                                AppCommand.FOCUS_MEMBERS,
                                AppCommand.FOCUS_TOOLS,
                                AppCommand.FOCUS_BANNER))));
    }

    private Menu clusterMenu() {
        return menu(
                "cluster",
                items(
                        AppCommand.START_LOCAL,
                        AppCommand.NEW_LOCAL,
                        AppCommand.STOP_LOCAL,
                        AppCommand.RESET_LOCAL,
                        AppCommand.KEEP_RUNNING),
                List.of(
                        item(AppCommand.LOCAL_SETTINGS),
                        item(AppCommand.SHARE_LOCAL),
                        item(AppCommand.UNSHARE_LOCAL),
                        menu("addresses", items(AppCommand.COPY_ENDPOINTS, AppCommand.TERMINAL))),
                Stream.concat(items(Place.CLUSTER).stream(), Stream.of(menu("faults", items(Place.FAULTS))))
                        .toList(),
                items(AppCommand.RECONNECT, AppCommand.ALLOW_CHANGES, AppCommand.PRODUCTION));
    }

    private Menu keyMenu() {
        Menu value = menu(
                "value",
                items(AppCommand.COMPARE, AppCommand.COPY_SETTING_PATH, AppCommand.DECODE),
                items(AppCommand.FORMAT, AppCommand.MINIFY),
                items(
                        AppCommand.COMMENT_LINES,
                        AppCommand.DUPLICATE_LINES,
                        AppCommand.DELETE_LINES,
                        AppCommand.MOVE_LINES_UP,
                        AppCommand.MOVE_LINES_DOWN),
                items(AppCommand.WRITE));
        Menu history = menu(
                "past",
                items(AppCommand.HISTORY, AppCommand.DELETED),
                items(
                        AppCommand.BROWSE_REVISION,
                        AppCommand.PREVIOUS_CHANGE,
                        AppCommand.NEXT_CHANGE,
                        AppCommand.RESTORE_KEYS),
                items(Place.PAST));
        return menu(
                "keyMenu",
                List.of(
                        item(AppCommand.EDIT),
                        item(AppCommand.SAVE),
                        item(AppCommand.SAVE_ALL),
                        item(AppCommand.REVERT),
                        menu("valueFile", items(AppCommand.LOAD_VALUE, AppCommand.SAVE_VALUE)),
                        value),
                List.of(
                        item(AppCommand.RENAME),
                        item(AppCommand.DUPLICATE),
                        item(AppCommand.COPY_TO),
                        item(AppCommand.TTL),
                        history),
                items(Place.MARK),
                items(AppCommand.PROTECT_KEYS, AppCommand.DELETE));
    }

    /** A menu with separators between the groups. */
    @SafeVarargs
    private Menu menu(String name, List<MenuItem>... groups) {
        List<List<MenuItem>> all = new ArrayList<>();
        for (List<MenuItem> group : groups) {
            all.add(group);
        }
        String title = texts.get("menu." + name);
        Menu menu = new Menu(Shortcuts.IS_MAC ? PaletteEntry.withoutMnemonic(title) : title);
        menu.getItems().setAll(MenuItems.separated(all));
        return menu;
    }

    private List<MenuItem> items(Place place) {
        return Tools.commands(place).stream().map(this::item).toList();
    }

    private List<MenuItem> items(AppCommand... commands) {
        return Stream.of(commands).map(this::item).toList();
    }

    private MenuItem item(AppCommand command) {
        MenuItems factory = command.needsCluster() ? page : window;
        MenuItem item = Shortcuts.IS_MAC ? factory.permanentItem(command) : factory.item(command);
        command.shortcut().map(Shortcuts::of).ifPresent(item::setAccelerator);
        command.shortcut().flatMap(Shortcuts::second).ifPresent(keys -> secondShortcuts.put(keys, command));
        items.put(command, item);
        return item;
    }
}
