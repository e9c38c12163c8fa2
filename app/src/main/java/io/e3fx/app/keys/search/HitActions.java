package io.e3fx.app.keys.search;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.ShrinkingRow;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.tree.TtlRun;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableList;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;

/** The row below the results, which counts the selected ones and acts on them. It is absent without a selection. */
final class HitActions extends VBox {
    private static final Duration TTL_EXTENSION = Duration.ofHours(1);
    private static final double MIN_WIDTH_FOR_TEXTS = 280;

    private final Page page;
    private final Controls ui;
    private final CommandTable commands;
    private final OperationCommands operations;
    private final ObservableList<Hit> selected;

    HitActions(
            Page page,
            CommandTable commands,
            OperationCommands operations,
            ObservableList<Hit> selected,
            ObservableValue<Boolean> hasTtls) {
        this.page = page;
        this.commands = commands;
        this.operations = operations;
        this.selected = selected;
        ui = page.controls("search");
        Label count = ui.id("selected", Nodes.label("", "find-count"));
        MenuItem extend = ttlItem("extend", new TtlRun.Change.Extend(TTL_EXTENSION), TtlRun.Notice.QUIET);
        MenuItem keep = ttlItem("keep", new TtlRun.Change.Remove(), TtlRun.Notice.NOTIFY);
        extend.visibleProperty().bind(hasTtls);
        keep.visibleProperty().bind(hasTtls);
        MenuButton more = ui.id("actions", new MenuButton("", Icon.MORE.view()));
        more.getItems()
                .addAll(
                        item("copy", AppCommand.COPY_PATH, this::copy),
                        item("export", AppCommand.EXPORT, () -> commands.run(AppCommand.EXPORT)),
                        extend,
                        keep);
        more.setAccessibleText(ui.text("actions"));
        more.setTooltip(new Tooltip(ui.text("actions")));
        more.getStyleClass().addAll(Styles.SMALL, Styles.FLAT, Styles.BUTTON_ICON, Tweaks.NO_ARROW);
        ShrinkingRow row = new ShrinkingRow(
                "search-actions",
                Nodes.grow(count),
                button("time", Icon.CLOCK, AppCommand.TTL),
                button("delete", Icon.DELETE, AppCommand.DELETE),
                more);
        row.setOptional(List.of(count));
        getChildren().add(row);
        // The selection is briefly empty while the results are refreshed, which must not close the menu.
        Nodes.shownWhen(this, Bindings.isNotEmpty(selected).or(more.showingProperty()));
        selected.subscribe(() -> count.setText(page.text("tree.selected", selected.size())));
    }

    /** In a narrow row, the button is only its icon, which leaves space for the count. */
    private Button button(String name, Icon icon, AppCommand command) {
        Button button = ui.button(name, icon, () -> commands.run(command));
        button.setTooltip(new Tooltip(ui.text(name)));
        widthProperty().subscribe(width -> {
            boolean isNarrow = width.doubleValue() < MIN_WIDTH_FOR_TEXTS;
            button.setContentDisplay(isNarrow ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.TEXT_ONLY);
        });
        return commands.bind(command, button);
    }

    private MenuItem item(String name, AppCommand needed, Runnable action) {
        MenuItem item = Nodes.menuItem(ui.text(name), action);
        item.setId("search-" + name);
        page.scope().watch(commands.enabledProperty(needed), isEnabled -> item.setDisable(!isEnabled));
        return item;
    }

    private MenuItem ttlItem(String name, TtlRun.Change change, TtlRun.Notice notice) {
        return item(
                name,
                AppCommand.TTL,
                () -> operations.ttls().change(page.cluster().selection(), change, notice));
    }

    /** Copies one line per selected hit, with its key and value excerpt. */
    private void copy() {
        String lines = selected.stream()
                .map(hit -> hit.key().text() + (hit.excerpt().isEmpty() ? "" : "\t" + hit.excerpt()))
                .collect(Collectors.joining("\n"));
        page.host().copy(lines, ui.text("copied"));
    }
}
