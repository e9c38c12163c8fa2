package io.e3fx.app.shell;

import io.e3fx.app.fx.Texts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.AppCommand.Place;
import io.e3fx.icons.IconView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** The menu bar: every command with its shortcut, except those that the shown keyspace does not have. */
final class MenuModel {

    private static final List<AppCommand> FIRST = List.of(
            AppCommand.EDIT,
            AppCommand.NEXT_TAB,
            AppCommand.PREVIOUS_TAB,
            AppCommand.FOCUS_TREE,
            AppCommand.FOCUS_EDITOR,
            AppCommand.FOCUS_MEMBERS,
            AppCommand.FOCUS_TOOLS);

    private final Texts texts;
    private final Consumer<AppCommand> run;
    private final Map<AppCommand, MenuItem> items = new HashMap<>();
    private final MenuBar bar = new MenuBar();

    MenuModel(
            Texts texts,
            Theme theme,
            MenuItem keepRunning,
            ObservableValue<Optional<Set<AppCommand>>> pageCommands,
            Consumer<AppCommand> run) {
        this.texts = texts;
        this.run = run;
        bar.setUseSystemMenuBar(true);
        bar.getMenus()
                .addAll(
                        menu(
                                "file",
                                List.of(
                                        AppCommand.NEW_KEY,
                                        AppCommand.NEW_DIRECTORY,
                                        AppCommand.NEW_IN_ORDER,
                                        AppCommand.FILES),
                                List.of(AppCommand.START_LOCAL, AppCommand.NEW_LOCAL, AppCommand.CONNECT),
                                List.of(AppCommand.CLOSE_TAB, AppCommand.PREFERENCES, AppCommand.QUIT)),
                        menu(
                                "editMenu",
                                Tools.commands(Place.EDIT),
                                List.of(
                                        AppCommand.COPY_PATH,
                                        AppCommand.COPY_VALUE,
                                        AppCommand.COPY_CURL,
                                        AppCommand.COPY_ETCDCTL,
                                        AppCommand.COPY_HTTPIE),
                                join(
                                        List.of(
                                                AppCommand.FIND,
                                                AppCommand.REPLACE,
                                                AppCommand.FIND_NEXT,
                                                AppCommand.FIND_PREVIOUS,
                                                AppCommand.GO_TO_LINE),
                                        Tools.commands(Place.FIND)),
                                List.of(AppCommand.WRAP)),
                        viewMenu(theme),
                        clusterMenu(keepRunning),
                        menu(
                                "keyMenu",
                                List.of(AppCommand.EDIT, AppCommand.SAVE, AppCommand.COMPARE, AppCommand.REVERT),
                                List.of(AppCommand.LAY_OUT, AppCommand.MINIFY),
                                join(
                                        List.of(AppCommand.RENAME, AppCommand.DUPLICATE, AppCommand.TTL),
                                        Tools.commands(Place.KEYS),
                                        List.of(
                                                AppCommand.MOVE_TO,
                                                AppCommand.COPY_TO,
                                                AppCommand.COPY_TO_OTHER_API,
                                                AppCommand.COPY_TO_CLUSTER,
                                                AppCommand.WRITE)),
                                join(
                                        List.of(AppCommand.HISTORY, AppCommand.DELETED, AppCommand.BROWSE_REVISION),
                                        Tools.commands(Place.PAST)),
                                List.of(AppCommand.DELETE)),
                        menu("help", List.of(AppCommand.PALETTE, AppCommand.SHORTCUTS), List.of(AppCommand.ABOUT)));
        pageCommands.subscribe(offered -> items.forEach((command, item) -> {
            boolean isOfPage = command.needsCluster() && !command.equals(AppCommand.CLOSE_TAB);
            item.setDisable(command.needsCluster() && offered.isEmpty());
            item.setVisible(
                    !isOfPage || offered.map(all -> all.contains(command)).orElse(true));
        }));
    }

    /**
     * Takes the keys that move the focus before the control that has it: a text area would take them for letters, and a
     * tree or table takes F2 for itself even where its lines can't be edited.
     */
    void press(KeyEvent press) {
        zoom(press).ifPresent(command -> {
            press.consume();
            run.accept(command);
        });
        for (AppCommand command : FIRST) {
            boolean fits = command.shortcut()
                    .map(KeyCombination::valueOf)
                    .filter(keys -> keys.match(press))
                    .isPresent();
            if (fits && isPossible(command)) {
                press.consume();
                run.accept(command);
            }
        }
    }

    /** Plus is a key of its own on some keyboards, and above an equals sign on others. */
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

    private boolean isPossible(AppCommand command) {
        MenuItem item = items.get(command);
        return item != null && !item.isDisable();
    }

    /** What it has, each once. */
    Set<AppCommand> commands() {
        return Set.copyOf(items.keySet());
    }

    MenuBar bar() {
        return bar;
    }

    private Menu clusterMenu(MenuItem keepRunning) {
        Menu cluster = menu(
                "cluster",
                List.of(AppCommand.START_LOCAL, AppCommand.STOP_LOCAL),
                join(
                        List.of(AppCommand.RECONNECT),
                        Tools.commands(Place.CLUSTER),
                        List.of(AppCommand.PRODUCTION, AppCommand.LOAD_SAMPLES)));
        cluster.getItems().add(2, keepRunning);
        return cluster;
    }

    private Menu viewMenu(Theme theme) {
        Menu view = menu(
                "view",
                join(List.of(AppCommand.KEYS_PAGE, AppCommand.CLUSTER_PAGE), Tools.commands(Place.RAIL)),
                List.of(AppCommand.GO_TO, AppCommand.REFRESH, AppCommand.OTHER_API),
                List.of(
                        AppCommand.FOCUS_TREE,
                        AppCommand.FOCUS_EDITOR,
                        AppCommand.FOCUS_MEMBERS,
                        AppCommand.FOCUS_TOOLS),
                List.of(AppCommand.OPEN_IN_TAB, AppCommand.NEXT_TAB, AppCommand.PREVIOUS_TAB),
                List.of(AppCommand.FIT_COLUMNS, AppCommand.RESET_COLUMNS),
                List.of(AppCommand.ZOOM_IN, AppCommand.ZOOM_OUT, AppCommand.ZOOM_RESET),
                List.of());
        ToggleGroup group = new ToggleGroup();
        for (Settings.Appearance appearance : Settings.Appearance.values()) {
            RadioMenuItem item = new RadioMenuItem(texts.get("appearance." + appearance));
            item.setToggleGroup(group);
            item.setOnAction(_ -> theme.appearanceProperty().set(appearance));
            theme.appearanceProperty().subscribe(now -> item.setSelected(now == appearance));
            view.getItems().add(item);
        }
        return view;
    }

    /** With a line between the groups. */
    @SafeVarargs
    private Menu menu(String name, List<AppCommand>... groups) {
        Menu menu = new Menu(texts.get("menu." + name));
        for (List<AppCommand> group : groups) {
            if (!menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            group.forEach(command -> menu.getItems().add(item(command)));
        }
        return menu;
    }

    @SafeVarargs
    private static List<AppCommand> join(List<AppCommand>... parts) {
        List<AppCommand> all = new ArrayList<>();
        for (List<AppCommand> part : parts) {
            all.addAll(part);
        }
        return all;
    }

    private MenuItem item(AppCommand command) {
        MenuItem item = new MenuItem(texts.get(command.text()));
        command.icon().ifPresent(icon -> item.setGraphic(new IconView(icon)));
        if (!items.containsKey(command)) {
            command.shortcut().map(KeyCombination::valueOf).ifPresent(item::setAccelerator);
            items.put(command, item);
        }
        item.setOnAction(_ -> run.accept(command));
        return item;
    }
}
