package io.e3fx.app.shell.workspace;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyCommands.CopyAs;
import io.e3fx.app.page.CopyCommands.Menus;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.IconView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Parent;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/** Builds menu items that show the state of their commands. Confined to the FX thread. */
public final class MenuItems {

    private record FormerNames(List<String> labels) {}

    private final Texts texts;
    private final ObservableValue<CommandTable> table;
    private final ObservableValue<Boolean> hasDialog;

    /**
     * Creates a factory whose menu items use the commands of the page that is currently shown.
     *
     * @param table the commands of that page; holds null if no page is shown
     * @param hasDialog whether a modal dialog is open above the menu's window
     */
    public MenuItems(Texts texts, ObservableValue<CommandTable> table, ObservableValue<Boolean> hasDialog) {
        this.texts = texts;
        this.table = table;
        this.hasDialog = hasDialog;
    }

    /** Creates a factory for menus inside a page, which the user cannot reach while a modal dialog is open. */
    public MenuItems(Texts texts, CommandTable table) {
        this(texts, new SimpleObjectProperty<>(table), new SimpleObjectProperty<>(false));
    }

    /** Creates an item without an accelerator, because only one item per window may register a given accelerator. */
    public MenuItem item(AppCommand command) {
        MenuItem item = permanentItem(command);
        table.flatMap(commands -> commands.offeredProperty(command))
                .orElse(true)
                .subscribe(isOffered -> show(item, isOffered));
        return item;
    }

    /** Like {@link #item}, but the item is disabled instead of hidden while its command is not offered. */
    public MenuItem permanentItem(AppCommand command) {
        MenuItem item = command.isToggle() ? checkItem(command) : plainItem(command);
        item.setText(texts.get(command.textKey()));
        item.setMnemonicParsing(false);
        if (texts.has(command.formerNamesKey())) {
            item.setUserData(
                    new FormerNames(List.of(texts.get(command.formerNamesKey()).split("\\|"))));
        }
        hasDialog
                .flatMap(_ -> isBlocked(command) ? null : table)
                .flatMap(commands -> commands.enabledProperty(command))
                .orElse(false)
                .subscribe(isEnabled -> item.setDisable(!isEnabled));
        return item;
    }

    /** The labels of the commands that were merged into the item's command. */
    public static List<String> formerNames(MenuItem item) {
        return item.getUserData() instanceof FormerNames(var labels) ? labels : List.of();
    }

    /** Runs a command of the current page. Returns false if the page does not offer it, or a dialog blocks it. */
    public boolean run(AppCommand command) {
        return !isBlocked(command)
                && table.getValue() != null
                && table.getValue().run(command);
    }

    private boolean isBlocked(AppCommand command) {
        return hasDialog.getValue() && !command.needs().worksInDialog();
    }

    private MenuItem plainItem(AppCommand command) {
        MenuItem item = new MenuItem();
        command.icon().ifPresent(icon -> item.setGraphic(new IconView(icon)));
        item.setOnAction(_ -> run(command));
        return item;
    }

    private MenuItem checkItem(AppCommand command) {
        CheckMenuItem item = new CheckMenuItem();
        ObservableValue<Boolean> isOn =
                table.flatMap(commands -> commands.checkedProperty(command)).orElse(false);
        isOn.subscribe(item::setSelected);
        item.setOnAction(_ -> {
            // Reset the check mark that JavaFX has just toggled, because the command may be rejected.
            item.setSelected(isOn.getValue());
            run(command);
        });
        return item;
    }

    /** Creates the items of the Copy menu in Details. */
    List<MenuItem> copy() {
        return separated(List.of(
                List.of(item(AppCommand.COPY_VALUE), item(AppCommand.COPY_PATH)),
                CopyAs.commands(Menus.ANY_SELECTION, Menus.ONE_PATH).stream()
                        .map(this::item)
                        .toList(),
                List.of(item(AppCommand.SAVE_VALUE))));
    }

    /** Concatenates the non-empty groups, with separators between them. */
    public static List<MenuItem> separated(List<List<MenuItem>> groups) {
        List<MenuItem> all = new ArrayList<>();
        for (List<MenuItem> group : groups) {
            if (!all.isEmpty() && !group.isEmpty()) {
                all.add(new SeparatorMenuItem());
            }
            all.addAll(group);
        }
        return all;
    }

    /** Hides empty submenus and redundant separators. Returns whether the menu still has a visible item. */
    public static boolean hideRedundantItems(List<MenuItem> items) {
        boolean hasItems = false;
        Optional<MenuItem> separator = Optional.empty();
        for (MenuItem item : items) {
            if (item instanceof SeparatorMenuItem) {
                item.setVisible(false);
                separator = hasItems ? Optional.of(item) : Optional.empty();
            } else if (item instanceof Menu submenu) {
                show(item, hideRedundantItems(submenu.getItems()));
            }
            if (item.isVisible()) {
                separator.ifPresent(line -> line.setVisible(true));
                hasItems = true;
            }
        }
        return hasItems;
    }

    private static void show(MenuItem item, boolean isVisible) {
        item.setVisible(isVisible);
        // Lay the row out again, or JavaFX keeps the column positions from when the row was hidden.
        if (item.getStyleableNode() instanceof Parent row) {
            row.requestLayout();
        }
    }
}
