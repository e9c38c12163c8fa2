package io.e3fx.app.shell;

import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Texts;
import java.util.List;
import java.util.function.Predicate;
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
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * The commands of the menu in one list over the window, filtered while typing: Enter or a click runs one, Escape or
 * another focus closes it. Confined to the FX thread.
 */
final class CommandPalette extends VBox {

    /** How many lines Page Down goes on. */
    private static final int PAGE = 8;

    private final List<Menu> menus;
    private final TextField query = new TextField();
    private final ListView<MenuCommand> list = new ListView<>();
    private final Texts texts;
    private List<MenuCommand> commands = List.of();
    private Runnable returnFocus = () -> {};

    CommandPalette(List<Menu> menus, Texts texts) {
        this.menus = menus;
        this.texts = texts;
        getStyleClass().add("palette");
        query.setId("palette-query");
        query.setAccessibleText(texts.get("palette.commands"));
        list.setId("palette-list");
        list.setFocusTraversable(false);
        list.setPlaceholder(Nodes.label(texts.get("palette.none"), "remark"));
        list.setCellFactory(_ -> new Line());
        getChildren().setAll(query, list);
        StackPane.setAlignment(this, Pos.TOP_CENTER);
        Nodes.show(this, false);
        query.textProperty().subscribe(this::filter);
        sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe(owner -> {
            if (!query.equals(owner) && !list.equals(owner)) {
                Nodes.show(this, false);
            }
        });
        addEventFilter(KeyEvent.KEY_PRESSED, this::press);
    }

    /** Offers what can be run now. */
    void showCommands() {
        open("palette.commands", command -> !command.item().isDisable());
    }

    /** Lists what has a shortcut, also what can't be run now. */
    void showShortcuts() {
        open("palette.shortcuts", command -> !command.keys().isEmpty());
    }

    private void open(String name, Predicate<MenuCommand> isListed) {
        if (!isVisible()) {
            Node before = getScene().getFocusOwner();
            returnFocus = before == null ? () -> {} : before::requestFocus;
        }
        commands = MenuCommand.of(menus).stream().filter(isListed).toList();
        query.setPromptText(texts.get(name));
        query.setAccessibleText(texts.get(name));
        query.clear();
        filter("");
        Nodes.show(this, true);
        query.requestFocus();
    }

    private void filter(String typed) {
        list.getItems().setAll(MenuCommand.matching(commands, typed));
        choose(0);
    }

    private void press(KeyEvent press) {
        int chosen = list.getSelectionModel().getSelectedIndex();
        switch (press.getCode()) {
            case DOWN -> choose(chosen + 1);
            case UP -> choose(chosen - 1);
            case PAGE_DOWN -> choose(chosen + PAGE);
            case PAGE_UP -> choose(chosen - PAGE);
            case ENTER -> run(list.getSelectionModel().getSelectedItem());
            case ESCAPE -> close();
            default -> {
                return;
            }
        }
        press.consume();
    }

    private void choose(int line) {
        if (!list.getItems().isEmpty()) {
            int chosen = Math.clamp(line, 0, list.getItems().size() - 1);
            list.getSelectionModel().select(chosen);
            list.scrollTo(Math.max(0, chosen - PAGE / 2));
        }
    }

    private void close() {
        Nodes.show(this, false);
        returnFocus.run();
    }

    /** With the focus where it was: a command may be about what has it. */
    private void run(MenuCommand command) {
        if (command != null && !command.item().isDisable()) {
            close();
            command.item().fire();
        }
    }

    /** One command: its title, its menu, its shortcut. */
    private final class Line extends ListCell<MenuCommand> {
        private final Label title = Nodes.label("", "palette-title");
        private final Label menu = Nodes.label("", "remark");
        private final Label keys = Nodes.label("", "tag");
        private final HBox line = new HBox(title, menu, Nodes.spacer(), keys);

        Line() {
            line.getStyleClass().add("palette-line");
            HBox.setHgrow(title, Priority.SOMETIMES);
            setOnMouseClicked(_ -> run(getItem()));
        }

        @Override
        protected void updateItem(MenuCommand command, boolean isEmpty) {
            super.updateItem(command, isEmpty);
            setGraphic(isEmpty ? null : line);
            setDisable(!isEmpty && command.item().isDisable());
            if (!isEmpty) {
                title.setText(command.title());
                menu.setText(command.menu());
                keys.setText(command.keys());
                Nodes.show(keys, !command.keys().isEmpty());
                setAccessibleText(String.join(", ", command.title(), command.menu(), command.keys()));
            }
        }
    }
}
