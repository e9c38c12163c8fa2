package io.e3fx.app.keys.changes;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.client.Retries;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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
import javafx.scene.control.ProgressBar;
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

/** Lists what the user has changed through the page's connection, newest first, beside the details of one change. */
final class ChangesView extends BorderPane {

    private static final double TIME_WIDTH = 90;
    private static final double DATE_AND_TIME_WIDTH = 170;
    private static final double MAX_ACTION_WIDTH = 180;
    private static final double PERCENT_WIDTH = 40;
    private static final double STATE_WIDTH = 150;

    /** Fits "20,000 of 50,000" beside Continue. */
    private static final double STATE_AND_BUTTON_WIDTH = 225;

    private enum Period {
        TODAY,
        ALL
    }

    /** A row with all that its cells show, so that the table redraws only what has changed. */
    private record Shown(ChangeRow row, boolean canUndo, String state, Optional<Pass> unfinished, boolean isRunning) {
        boolean hasState() {
            return isRunning || !state.isEmpty();
        }

        boolean hasButton() {
            return isRunning || unfinished.isPresent();
        }
    }

    private final Page page;
    private final ChangesViewModel model;
    private final TasksViewModel tasks;
    private final UndoCommands commands;
    private final ChangeTexts texts;
    private final LineTexts lines;
    private final Controls ui;
    private final Controls log;
    private final ObjectProperty<Period> period = new SimpleObjectProperty<>(Period.TODAY);
    private final ObservableValue<Boolean> isShown = Nodes.onScreen(this);
    private final Table<Shown> table;
    private final EntryPane details;
    private final ChangeSummaries<ChangeRow> summaries;
    private final Button undo;
    private final Button redo;
    private final Button copy;
    private final Label problem;

    ChangesView(
            Page page,
            ChangesViewModel model,
            TasksViewModel tasks,
            UndoCommands commands,
            ChangeTexts texts,
            Consumer<Link> follow) {
        this.page = page;
        this.model = model;
        this.tasks = tasks;
        this.commands = commands;
        this.texts = texts;
        lines = new LineTexts(
                page.context().texts(),
                page.session().access().separator(),
                page.cluster().localCluster().isPresent());
        ui = page.controls("changes");
        log = page.controls("changeLog");
        getStyleClass().add("changes");
        undo = ui.button("undo", Icon.REVERT, () -> undoOrRedo(Direction.UNDO));
        redo = ui.button("redo", Icon.RESTART, () -> undoOrRedo(Direction.REDO));
        List.of(undo, redo).forEach(Nodes::ignoreDoubleClicks);
        undo.setTooltip(new Tooltip(ui.text("remark")));
        table = ui.table("table", "accessible");
        copy = log.button("copy", Icon.COPY, () -> copy(table.getItems()));
        problem = log.label("problem", "footer-text");
        details = new EntryPane(page, model, texts, lines, follow);
        var edits = new ChangeSummaries.Source<ChangeRow>(
                () -> table.visibleRows().stream()
                        .map(Shown::row)
                        .filter(row -> model.edit(row).isPresent())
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
        HBox bar = new WrappingRow("tool-head", undo, redo, periods, copy);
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
        table.column("time", TIME_WIDTH, shown -> lines.time(shown.row().line(), !model.isToday(shown.row())))
                .column("action", 160, shown -> lines.action(shown.row().line()), (cell, shown) -> {
                    cell.setContentDisplay(ContentDisplay.RIGHT);
                    cell.setGraphic(shown.canUndo() ? Icon.REVERT.view() : null);
                })
                .column("subject", 380, shown -> target(shown.row()), (cell, shown) -> {
                    boolean mayOmitMiddle = LineTexts.mayOmitMiddle(shown.row().line());
                    cell.setTextOverrun(mayOmitMiddle ? OverrunStyle.CENTER_ELLIPSIS : OverrunStyle.ELLIPSIS);
                })
                .atLeast(140)
                .column("state", STATE_WIDTH, Shown::state, this::decorateState)
                .identifiedBy(shown -> shown.row().id())
                .onDoubleClick(_ -> details.open());
        table.getColumns().get(1).setMaxWidth(MAX_ACTION_WIDTH);
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        table.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    private String target(ChangeRow row) {
        Optional<String> summary = model.edit(row).flatMap(_ -> summaries.of(row));
        return lines.target(row.line()) + summary.map("   "::concat).orElse("");
    }

    private Retries.Call<Optional<ChangeSummaries.Values>> values(ChangeRow row) {
        Optional<JournalEntry> entry = model.edit(row);
        return () -> entry.flatMap(found -> EntryPane.read(found, 0))
                .filter(change -> change.kind() == Change.Kind.VALUE_CHANGED)
                .flatMap(EntryPane::values);
    }

    private void decorateState(Labeled cell, Shown shown) {
        cell.setContentDisplay(ContentDisplay.RIGHT);
        if (shown.isRunning()) {
            cell.setGraphic(progress(shown.row()));
        }
        shown.unfinished().ifPresent(pass -> {
            Button resume =
                    rowButton("continue", () -> model.resumable(shown.row()).ifPresent(commands::resume));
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
        ObservableValue<Task.State.Running> state = Bindings.createObjectBinding(
                () -> model.progress(row).orElse(new Task.State.Running(0, 0, true)), tasks.tasks());
        ProgressBar bar = new ProgressBar();
        bar.setMouseTransparent(true);
        bar.progressProperty()
                .bind(state.map(now -> now.totalCount() == 0
                        ? ProgressBar.INDETERMINATE_PROGRESS
                        : (double) now.doneCount() / now.totalCount()));
        Label percent = Nodes.label("");
        percent.textProperty()
                .bind(bar.progressProperty()
                        .map(part -> part.doubleValue() < 0 ? "" : (int) (100 * part.doubleValue()) + "%"));
        percent.setMinWidth(PERCENT_WIDTH);
        Button stop = rowButton("stop", () -> tasks.cancel(row.task()));
        stop.disableProperty().bind(state.map(Task.State.Running::isCancelling));
        return Nodes.row("task-line", bar, percent, Nodes.unshrinkable(stop));
    }

    /** Shows the rows, and selects the newest change unless the user has selected another. */
    private void show() {
        if (!isShown.getValue()) {
            return;
        }
        boolean isFollowing = table.selected().equals(newestChange());
        List<ChangeRow> all = model.rows();
        table.setRows(all.stream()
                .filter(row -> period.get() == Period.ALL || model.isToday(row) || model.isPending(row))
                .map(this::shown)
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
        boolean hasDates = !table.getItems().isEmpty()
                && !model.isToday(table.getItems().getLast().row());
        boolean hasButtons = table.getItems().stream().anyMatch(Shown::hasButton);
        fixWidth(table.getColumns().getFirst(), hasDates ? DATE_AND_TIME_WIDTH : TIME_WIDTH);
        fixWidth(table.getColumns().getLast(), hasButtons ? STATE_AND_BUTTON_WIDTH : STATE_WIDTH);
        table.getColumns().getLast().setVisible(table.getItems().stream().anyMatch(Shown::hasState));
        table.empty().display(Icon.HISTORY, log.text("empty." + period.get()), log.text("empty.sentence", all.size()));
        copy.setDisable(table.getItems().isEmpty());
        problem.setText(
                model.problem().map(found -> log.text("problem." + found)).orElse(""));
        showSelected();
    }

    private void fixWidth(TableColumn<Shown, ?> column, double width) {
        if (column.getMaxWidth() != width) {
            column.setMinWidth(width);
            column.setMaxWidth(width);
            // A table does not refit its other columns when the limits of one change.
            var _ = table.getColumnResizePolicy().call(new TableView.ResizeFeatures<>(table, null, 0.0));
        }
    }

    /** After an undo the selection stays on its change, so that Redo has the same target. */
    private Optional<Shown> newestChange() {
        return table.getItems().stream()
                .filter(shown -> !shown.row().isUndoOrRedo())
                .findFirst();
    }

    private Shown shown(ChangeRow row) {
        if (model.progress(row).isPresent()) {
            return new Shown(row, false, "", Optional.empty(), true);
        }
        Optional<Pass> unfinished =
                model.resumable(row).map(run -> run.summary().pass());
        return new Shown(row, model.canUndo(row), state(row), unfinished, false);
    }

    /** A plain success has no state. */
    private String state(ChangeRow row) {
        String undone = model.entry(row).map(texts::undoState).orElse("");
        if (model.resumable(row).isEmpty() && !undone.isEmpty()) {
            return undone;
        }
        ChangeResult.Outcome outcome = model.outcome(row);
        return model.partialReport(row)
                .map(report -> ui.text("state.part", report.doneCount(), report.totalCount()))
                .orElseGet(() -> outcome == ChangeResult.Outcome.APPLIED ? "" : lines.outcome(outcome));
    }

    private void showSelected() {
        details.show(table.selected().map(Shown::row));
        undo.setDisable(target(Direction.UNDO).isEmpty());
        redo.setDisable(target(Direction.REDO).isEmpty());
    }

    /** Returns the entry of the only selected row, if it can be undone or redone now. */
    private Optional<JournalEntry> target(Direction direction) {
        return table.selected()
                .filter(_ -> table.getSelectionModel().getSelectedIndices().size() <= 1)
                .flatMap(shown -> model.entry(shown.row()))
                .filter(entry -> commands.allows(entry.number(), direction))
                .filter(entry -> direction == Direction.REDO
                        ? entry.hasAny(JournalEntry.State.UNDONE)
                        : entry.hasAny(JournalEntry.State.DONE) || entry.hasAny(JournalEntry.State.REJECTED));
    }

    private void undoOrRedo(Direction direction) {
        target(direction).ifPresent(entry -> commands.undoOrRedo(entry.number(), direction));
    }

    private void pressed(KeyEvent press) {
        Optional<Shown> selected = table.selected();
        if (selected.isEmpty() || !table.equals(press.getTarget())) {
            return;
        }
        boolean cancels = Shortcuts.isDelete(press) || press.getCode() == KeyCode.ESCAPE;
        if (TextAction.of(press).equals(Optional.of(TextAction.COPY))) {
            copy(table.getSelectionModel().getSelectedItems());
        } else if (press.getCode() == KeyCode.ENTER) {
            details.open();
        } else if (cancels && selected.get().isRunning()) {
            tasks.cancel(selected.get().row().task());
        } else {
            return;
        }
        press.consume();
    }

    /** Copies the lines oldest first, below the name of the cluster. */
    private void copy(List<Shown> rows) {
        String text = rows.reversed().stream()
                .sorted(Comparator.comparing(shown -> shown.row().line().at()))
                .map(shown -> lines.copied(shown.row().line(), outcome(shown)) + "\n")
                .collect(Collectors.joining());
        String heading = log.text("heading", page.host().tabName(page.cluster()));
        page.host().copy(heading + "\n" + text, log.text("copied", rows.size()));
    }

    private String outcome(Shown shown) {
        return shown.isRunning()
                ? ui.text("state.RUNNING")
                : lines.outcome(shown.row().line().outcome());
    }
}
