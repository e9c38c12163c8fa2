package io.e3fx.app.shell;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RowClicks;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Menu;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * An overlay that lists menu items, the current page's actions and a link to Find, filtered as the user types. Enter or a
 * click runs an entry; Escape or a change of focus closes the list. Confined to the FX thread.
 */
final class CommandPalette extends VBox {

    /** The number of rows that Page Up and Page Down move. */
    private static final int PAGE = 8;

    private final List<Menu> menus;
    private final Supplier<List<PaletteAction>> windowActions;
    private final Supplier<Optional<Workspace>> page;

    private final TextField query = new TextField();
    private final ListView<PaletteEntry> list = new ListView<>();
    private final Texts texts;
    private List<PaletteEntry> commands = List.of();
    private Optional<Workspace> searched = Optional.empty();
    private Runnable returnFocus = () -> {};

    CommandPalette(
            List<Menu> menus,
            Supplier<List<PaletteAction>> windowActions,
            Supplier<Optional<Workspace>> page,
            Texts texts) {
        this.menus = menus;
        this.windowActions = windowActions;
        this.page = page;

        this.texts = texts;
        getStyleClass().add("palette");
        query.setId("palette-query");
        query.setAccessibleText(texts.get("palette.commands"));
        list.setId("palette-list");
        list.setFocusTraversable(false);
        list.setPlaceholder(Nodes.label(texts.get("palette.none"), "remark"));
        list.setCellFactory(_ -> new Line());
        RowClicks.<PaletteEntry>install(list, RowClicks::item, (entry, _) -> run(entry));
        StackPane.setAlignment(this, Pos.TOP_CENTER);
        Nodes.show(this, false);
        query.textProperty().subscribe(this::filter);
        sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe(owner -> {
            if (!query.equals(owner) && !list.equals(owner)) {
                Nodes.show(this, false);
            }
        });
        visibleProperty().subscribe((_, _) -> {
            if (!isVisible()) {

                searched = Optional.empty();
                commands = List.of();
                list.getItems().clear();
            }
        });
        addEventFilter(KeyEvent.KEY_PRESSED, this::press);
    }

    /** Lists the enabled commands. */
    void showCommands() {
        searched = page.get();
        open("palette.commands", PaletteEntry::isEnabled);
    }

    /** Lists all commands that have a shortcut, including disabled ones. */
    void showShortcuts() {
        if (Dialogs.isAnyOpen(getScene().getWindow())) {
            showShortcutsInDialog();
            return;
        }
        searched = Optional.empty();
        open("palette.shortcuts", command -> !command.shortcut().isEmpty());
    }

    /** The palette is part of the main window, where it could not be scrolled or closed behind a modal dialog. */
    private void showShortcutsInDialog() {
        String title = texts.get(AppCommand.SHORTCUTS.textKey());
        Node lines = FormArea.readOnly(PaletteEntry.of(menus, List.of()).stream()
                .filter(entry -> !entry.shortcut().isEmpty())
                .map(entry -> "%-16s %s".formatted(entry.shortcut(), entry.title()))
                .collect(Collectors.joining("\n")));
        lines.setAccessibleText(title);
        Dialogs.show(getScene().getWindow(), Icon.BOOK, title, lines);
    }

    private void open(String name, Predicate<PaletteEntry> isListed) {
        if (!isVisible()) {
            Node before = getScene().getFocusOwner();
            returnFocus = before == null ? () -> {} : before::requestFocus;
        }
        List<PaletteAction> actions = new ArrayList<>();
        searched.ifPresent(shown -> actions.addAll(shown.commands().paletteActions()));
        actions.addAll(windowActions.get());
        commands = PaletteEntry.of(menus, actions).stream().filter(isListed).toList();
        query.setPromptText(texts.get(name));
        query.setAccessibleText(texts.get(name));
        query.clear();
        filter("");
        // Hidden nodes are styled too, so these join the scene only now.
        Nodes.setChildren(this, List.of(query, list));
        Nodes.show(this, true);
        query.requestFocus();
    }

    private void filter(String typed) {
        list.getItems().setAll(PaletteEntry.matching(commands, typed));

        searched.filter(_ -> !typed.isBlank())
                .ifPresent(shown -> list.getItems()
                        .add(PaletteEntry.of(new PaletteAction(
                                texts.get("tree.title"), texts.get("palette.find", typed), () -> shown.find(typed)))));
        select(0);
    }

    private void press(KeyEvent press) {
        int selected = list.getSelectionModel().getSelectedIndex();
        switch (press.getCode()) {
            case DOWN -> select(selected + 1);
            case UP -> select(selected - 1);
            case PAGE_DOWN -> select(selected + PAGE);
            case PAGE_UP -> select(selected - PAGE);
            case ENTER -> run(list.getSelectionModel().getSelectedItem());
            case ESCAPE -> close();
            default -> {
                return;
            }
        }
        press.consume();
    }

    private void select(int line) {
        if (!list.getItems().isEmpty()) {
            int selected = Math.clamp(line, 0, list.getItems().size() - 1);
            list.getSelectionModel().select(selected);
            list.scrollTo(Math.max(0, selected - PAGE / 2));
        }
    }

    private void close() {
        Nodes.show(this, false);
        returnFocus.run();
    }

    /** Runs the command after restoring the focus, because the command may act on the focused control. */
    private void run(PaletteEntry command) {
        if (command != null && command.isEnabled()) {
            close();
            command.run().run();
        }
    }

    /** A list cell that shows a command's title, menu and shortcut. */
    private final class Line extends ListCell<PaletteEntry> {
        private final Label title = Nodes.label("", "palette-title");
        private final Label menu = Nodes.label("", "remark");
        private final Label shortcut = Nodes.hiddenWhenEmpty(Nodes.label("", "tag"));
        private final HBox line = Nodes.row("palette-line", title, Nodes.grow(menu), Nodes.unshrinkable(shortcut));

        Line() {
            // A long line shortens its group, instead of its title or widening the list.
            setPrefWidth(0);
            menu.setPrefWidth(0);
            menu.setMaxWidth(Double.MAX_VALUE);
        }

        @Override
        protected void updateItem(PaletteEntry command, boolean isEmpty) {
            super.updateItem(command, isEmpty);
            setGraphic(isEmpty ? null : line);
            setDisable(!isEmpty && !command.isEnabled());
            if (!isEmpty) {
                title.setText(command.title());
                title.setGraphic(command.isChecked() ? new IconView(Icon.CHECK) : null);
                menu.setText(command.group());
                shortcut.setText(command.shortcut());
                String state = command.isChecked() ? texts.get("palette.checked") : "";
                setAccessibleText(String.join(", ", command.title(), command.group(), command.shortcut(), state));
            }
        }
    }
}
