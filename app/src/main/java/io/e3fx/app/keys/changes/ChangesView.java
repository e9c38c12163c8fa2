package io.e3fx.app.keys.changes;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.client.Retries;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/** Lists what the user has changed through the page's connection, newest first, beside the details of one change. */
final class ChangesView extends BorderPane {

    private static final double TIME_WIDTH = 90;
    private static final double DATE_AND_TIME_WIDTH = 170;

    /** A cell's padding, and the Undo button in it. */
    private static final double PADDING = 26;

    private static final double UNDO_WIDTH = 28;
    private static final double CELL_FONT_SIZE = 14;

    /** Fits "20,000 of 50,000" beside Continue. */
    private static final double STATE_AND_BUTTON_WIDTH = 225;

    private enum Period {
        TODAY,
        ALL
    }

    private final Page page;
    private final ChangesViewModel model;
    private final TasksViewModel tasks;
    private final UndoCommands commands;

    private final LineTexts lines;
    private final Controls ui;
    private final Controls log;
    private final ObjectProperty<Period> period = new SimpleObjectProperty<>(Period.TODAY);
    private final ObservableValue<Boolean> isShown = Nodes.onScreen(this);
    private final Table<ChangeRow> table;
    private final EntryPane details;
    private final ChangeSummaries<ChangeRow> summaries;
    private final Button undo;
    private final Button redo;
    private final Button restore;
    private final Button travel;
    private final Consumer<Link> follow;
    private final Button copy;
    private final Label problem;

    ChangesView(
            Page page,
            ChangesViewModel model,
            TasksViewModel tasks,
            UndoCommands commands,
            ChangeTexts texts,
            LineTexts lines,
            Consumer<Link> follow) {
        this.page = page;
        this.model = model;
        this.tasks = tasks;
        this.commands = commands;

        this.lines = lines;
        this.follow = follow;
        ui = page.controls("changes");
        log = page.controls("changeLog");
        getStyleClass().add("changes");
        undo = ui.button("undo", Icon.REVERT, () -> undoOrRedo(selection(), Direction.UNDO));
        redo = ui.button("redo", Icon.RESTART, () -> undoOrRedo(selection(), Direction.REDO));
        restore = ui.button("restore", Icon.HISTORY, this::restore);
        travel = ui.button("travel", Icon.HISTORY, this::travel);
        List.of(undo, redo, restore).forEach(Nodes::ignoreDoubleClicks);
        undo.setTooltip(new Tooltip(ui.text("remark")));
        table = ui.table("table", "accessible");
        copy = log.button("copy", Icon.COPY, () -> copy(table.getItems()));
        problem = log.label("problem", "footer-text");
        details = new EntryPane(page, model, texts, lines);
        var edits = new ChangeSummaries.Source<ChangeRow>(
                () -> table.visibleRows().stream()
                        .filter(row -> model.edit(row.id()).isPresent())
                        .toList(),
                ChangeRow::id,
                this::values,
                table::redraw);
        summaries = new ChangeSummaries<>(edits, Duration.ZERO, page.context().background(), ui.texts());
        page.scope().add(summaries::close);
        addColumns();

        Node periods = Nodes.segmented(List.of(Period.values()), period, shown -> {
            ToggleButton button = new ToggleButton(log.text(shown.name()));
            button.getStyleClass().add(Styles.SMALL);
            return log.id(shown.name(), button);
        });
        HBox bar = new WrappingRow("tool-head", undo, restore, travel, redo, periods, copy);
        bar.getChildren().forEach(control -> Nodes.unshrinkable((Region) control));
        bar.getChildren().add(Nodes.truncating(problem));
        BorderPane list = new BorderPane(table, bar, null, null, null);
        list.setMinSize(0, 0);
        setMinHeight(0);
        setCenter(Nodes.masterDetail(list, details, 0.62));
        page.scope().watch(isShown, model::setShown);
        model.onChange(this::show);
        page.scope().onChange(this::show, period, isShown);
        page.scope()
                .onChange(
                        this::showSelected,
                        table.selectedProperty(),
                        table.selectionProperty(),
                        page.availability().denial(Need.PUT));
    }

    private void addColumns() {
        table.column("time", TIME_WIDTH, row -> lines.time(row.change(), !model.isToday(row)))
                .column("action", 160, row -> lines.action(row.change()), this::decorateAction)
                .column("subject", 380, this::target, (cell, row) -> {
                    boolean mayOmitMiddle = LineTexts.mayOmitMiddle(row.change());
                    cell.setTextOverrun(mayOmitMiddle ? OverrunStyle.CENTER_ELLIPSIS : OverrunStyle.ELLIPSIS);
                })
                .atLeast(140)
                .column("state", STATE_AND_BUTTON_WIDTH, ChangeRow::state, this::decorateState)
                .identifiedBy(ChangeRow::id)
                .onDoubleClick(_ -> open());
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        table.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    private String target(ChangeRow row) {
        Optional<String> summary = model.edit(row.id()).flatMap(_ -> summaries.of(row));
        return lines.target(row.change()) + summary.map("   "::concat).orElse("");
    }

    private void decorateAction(Labeled cell, ChangeRow row) {
        if (!row.canUndo()) {
            return;
        }
        Button arrow = ui.iconButton("undoRow", Icon.REVERT, () -> {
            table.requestFocus();
            table.getSelectionModel().clearSelection();
            table.select(row.id());
            undoOrRedo(List.of(row), Direction.UNDO);
        });
        arrow.getStyleClass().remove(Styles.FLAT);
        arrow.getStyleClass().add("row-undo");
        arrow.setFocusTraversable(false);
        Nodes.ignoreDoubleClicks(arrow);
        cell.setContentDisplay(ContentDisplay.RIGHT);
        cell.setGraphic(arrow);
    }

    private Retries.Call<Optional<ChangeSummaries.Values>> values(ChangeRow row) {
        Optional<JournalEntry> entry = model.edit(row.id());
        return () -> entry.flatMap(found -> EntryPane.read(found, 0))
                .filter(change -> change.kind() == Change.Kind.VALUE_CHANGED)
                .flatMap(EntryPane::values);
    }

    private void decorateState(Labeled cell, ChangeRow row) {
        cell.setContentDisplay(ContentDisplay.RIGHT);
        if (row.isRunning()) {
            cell.setGraphic(progress(row));
        }
        row.unfinished().ifPresent(pass -> {
            Button resume =
                    rowButton("continue", () -> model.resumable(row.id()).ifPresent(commands::resume));
            resume.setText(ui.texts().variant(pass.name()).get("changes.continue"));
            cell.setGraphic(resume);
        });
    }

    /** The button disappears once it is used, and would pass the focus on to Undo. */
    private Button rowButton(String name, Runnable action) {
        return ui.button(
                name,
                () -> {
                    table.requestFocus();
                    action.run();
                },
                "row-action");
    }

    private Node progress(ChangeRow row) {
        ObservableValue<Task.State.Running> state =
                Bindings.createObjectBinding(() -> model.progress(row.id()).orElse(TaskProgress.ENDED), tasks.tasks());
        return TaskProgress.of(state, rowButton("stop", () -> tasks.cancel(row.id())));
    }

    /** Shows the rows, and selects the newest change unless the user has selected another. */
    private void show() {
        if (!isShown.getValue()) {
            return;
        }
        boolean isFollowing = table.selected().equals(newestChange());
        List<ChangeRow> all = model.rows();
        table.setRows(all.stream()
                .filter(row -> period.get() == Period.ALL || model.isToday(row) || row.isPending())
                .toList());
        boolean hasSeveralSelected =
                table.getSelectionModel().getSelectedIndices().size() > 1;
        if ((isFollowing || table.selected().isEmpty()) && !hasSeveralSelected) {
            newestChange()
                    .filter(newest -> !table.selected().equals(Optional.of(newest)))
                    .ifPresent(newest -> {
                        table.getSelectionModel()
                                .clearAndSelect(table.getItems().indexOf(newest));
                        table.scrollTo(0);
                    });
        }
        fitColumns();
        table.empty().display(Icon.HISTORY, log.text("empty." + period.get()), log.text("empty.sentence", all.size()));
        copy.setDisable(table.getItems().isEmpty());
        problem.setText(
                model.problem().map(found -> log.text("problem." + found)).orElse(""));
        showSelected();
    }

    /** Gives the keys all the width that the other columns do not need for the listed rows. */
    private void fitColumns() {
        List<ChangeRow> rows = table.getItems();
        boolean hasDates = !rows.isEmpty() && !model.isToday(rows.getLast());
        boolean hasButtons = rows.stream().anyMatch(ChangeRow::isPending);
        double undoWidth = rows.stream().anyMatch(ChangeRow::canUndo) ? UNDO_WIDTH : 0;
        TableColumn<ChangeRow, ?> action = table.getColumns().get(1);
        TableColumn<ChangeRow, ?> state = table.getColumns().getLast();
        state.setVisible(
                hasButtons || rows.stream().anyMatch(row -> !row.state().isEmpty()));
        fixWidth(table.getColumns().getFirst(), hasDates ? DATE_AND_TIME_WIDTH : TIME_WIDTH);
        fixWidth(action, textWidth(action, row -> lines.action(row.change())) + undoWidth);
        fixWidth(state, hasButtons ? STATE_AND_BUTTON_WIDTH : textWidth(state, ChangeRow::state));
    }

    private double textWidth(TableColumn<ChangeRow, ?> column, Function<ChangeRow, String> text) {
        Text longest = new Text(Stream.concat(
                        Stream.of(column.getText()), table.getItems().stream().map(text))
                .distinct()
                .collect(Collectors.joining("\n")));
        longest.setFont(Font.font(CELL_FONT_SIZE));
        return Math.ceil(longest.getLayoutBounds().getWidth()) + PADDING;
    }

    private void fixWidth(TableColumn<ChangeRow, ?> column, double width) {
        if (column.getMaxWidth() != width) {
            column.setMinWidth(width);
            column.setMaxWidth(width);
            // A table does not refit its other columns when the limits of one change.
            var _ = table.getColumnResizePolicy().call(new TableView.ResizeFeatures<>(table, null, 0.0));
        }
    }

    /** After an undo the selection stays on its change, so that Redo has the same target. */
    private Optional<ChangeRow> newestChange() {
        return table.getItems().stream().filter(row -> !row.isUndoOrRedo()).findFirst();
    }

    private void showSelected() {
        details.show(table.selected());
        Optional<WayBack> wayBack = onlySelected().flatMap(model::wayBack);
        Nodes.show(restore, wayBack.equals(Optional.of(WayBack.RESTORE)));
        Nodes.show(travel, wayBack.equals(Optional.of(WayBack.TIME_TRAVEL)));
        boolean needsHistory = restore.isVisible() || travel.isVisible();
        showButton(undo, Direction.UNDO, !needsHistory);
        showButton(redo, Direction.REDO, !needsHistory);
    }

    /** With several rows, the button counts those that it acts on. */
    private void showButton(Button button, Direction direction, boolean isOffered) {
        int count = targets(selection(), direction).size();
        boolean isCounted = selection().size() > 1 && count > 0;
        String plain = ui.text(direction == Direction.UNDO ? "undo" : "redo");
        button.setText(isCounted ? ui.text("several." + direction, count) : plain);
        button.setDisable(count == 0);
        Nodes.show(button, isOffered);
    }

    private List<ChangeRow> selection() {
        return table.selectionProperty().get();
    }

    private Optional<ChangeRow> onlySelected() {
        return table.selected().filter(_ -> selection().size() <= 1);
    }

    private List<JournalEntry> targets(List<ChangeRow> rows, Direction direction) {
        return model.targets(rows, direction).stream()
                .filter(entry -> commands.allows(entry.number(), direction))
                .toList();
    }

    private void undoOrRedo(List<ChangeRow> rows, Direction direction) {
        List<JournalEntry> entries = targets(rows, direction);
        if (!entries.isEmpty()) {
            commands.undoOrRedo(entries, direction);
        }
    }

    private void restore() {
        onlySelected().ifPresent(row -> model.restore(row.change(), follow));
    }

    private void travel() {
        char separator = page.session().access().separator();
        onlySelected()
                .ifPresent(
                        row -> follow.accept(Link.TimeTravel.before(row.change().keys(), separator)));
    }

    /** Opens the restore of an older change, or else shows the selected key. */
    private void open() {
        if (restore.isVisible()) {
            restore();
        } else {
            details.revealKey();
        }
    }

    private void pressed(KeyEvent press) {
        Optional<ChangeRow> selected = table.selected();
        if (selected.isEmpty() || !table.equals(press.getTarget())) {
            return;
        }
        boolean cancels = Shortcuts.isDelete(press) || press.getCode() == KeyCode.ESCAPE;
        if (TextAction.of(press).equals(Optional.of(TextAction.COPY))) {
            copy(table.getSelectionModel().getSelectedItems());
        } else if (press.getCode() == KeyCode.ENTER) {
            open();
        } else if (cancels && selected.get().isRunning()) {
            tasks.cancel(selected.get().id());
        } else {
            return;
        }
        press.consume();
    }

    /** Copies the lines oldest first, below the name of the cluster. */
    private void copy(List<ChangeRow> rows) {
        String text = rows.reversed().stream()
                .sorted(Comparator.comparing(row -> row.change().at()))
                .map(row -> lines.copied(row.change(), outcome(row)) + "\n")
                .collect(Collectors.joining());
        String heading = log.text("heading", page.host().tabName(page.cluster()));
        page.host().copy(heading + "\n" + text, log.text("copied", rows.size()));
    }

    private String outcome(ChangeRow row) {
        return row.isRunning()
                ? ui.text("state.RUNNING")
                : lines.outcome(row.change().outcome());
    }
}
