package io.e3fx.app.keys.undo;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Retries;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import javafx.scene.control.Button;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/** Lists the changes made in this app, newest first, with their previous values and buttons for undo and redo. */
public final class ChangesView extends BorderPane implements AutoCloseable {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final KeyCombination UNDO = KeyCombination.valueOf("Shortcut+Z");
    private static final KeyCombination REDO = KeyCombination.valueOf("Shortcut+Y");
    private static final KeyCombination REDO_ALTERNATIVE = KeyCombination.valueOf("Shortcut+Shift+Z");

    public interface Actions extends EntryPane.Actions {
        /** Undoes or redoes the journal entry with the given number. */
        void undoOrRedo(long number, Direction direction);

        /** Undoes the latest change, or redoes the most recently undone one. */
        void undoOrRedoNext(Direction direction);

        /** Continues an interrupted or cancelled run. */
        void resume(LoggedEntry entry);
    }

    private final Actions actions;

    private final Table<JournalEntry> table;
    private final EntryPane details;
    private final Predicate<JournalEntry> hasState;
    private final ChangeSummaries<JournalEntry> summaries;
    private final EmptyState empty = new EmptyState();
    private final Button undo;
    private final Button redo;
    private final Button resume;
    private BiPredicate<Long, Direction> isAllowed = (_, _) -> true;
    private boolean isReplacingRows;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the view.
     *
     * @param comparison shows the diff of a changed value; closed with this view
     */
    public ChangesView(UndoViewModel model, ChangeTexts texts, Actions actions, ComparisonView comparison) {
        this.actions = actions;
        hasState = entry -> !texts.state(entry).isEmpty();

        getStyleClass().add("changes");
        Controls ui = texts.controls("changes");
        undo = ui.button("undo", Icon.REVERT, () -> undoOrRedo(Direction.UNDO));
        redo = ui.button("redo", Icon.RESTART, () -> undoOrRedo(Direction.REDO));
        List.of(undo, redo).forEach(Nodes::ignoreDoubleClicks);
        resume = ui.button("continue", () -> resumable().ifPresent(actions::resume));
        details = new EntryPane(texts, actions, comparison, model.background());
        table = ui.table("table", "accessible");
        var edits = new ChangeSummaries.Source<JournalEntry>(
                () -> table.visibleRows().stream().filter(ChangesView::isEdit).toList(),
                entry -> List.of(entry.number(), entry.revision()),
                ChangesView::valuesOf,
                table::redraw);
        summaries = new ChangeSummaries<>(edits, Duration.ZERO, model.background(), ui.texts());
        table.column("time", 95, entry -> TIME.format(entry.at().atZone(ZoneId.systemDefault())))
                .column(
                        "action",
                        330,
                        entry -> (isEdit(entry) ? summaries.of(entry) : Optional.<String>empty())
                                .orElseGet(() -> texts.action(entry)),
                        (cell, entry) -> cell.setGraphic(ChangeTexts.icon(entry).view()))
                .keyColumn("key", 200, entry -> entry.label().subject())
                .column("count", 75, entry -> entry.isBusy() ? "" : Texts.number(entry.stepCount()))
                .revisionColumn("index", entry -> entry.revision() == 0 ? "" : Texts.number(entry.revision()))
                .column("state", 135, texts::state);
        undo.setTooltip(new Tooltip(ui.text("remark")));
        HBox bar = Nodes.row("tool-head", undo, redo, resume);

        SplitPane split = Nodes.masterDetail(table, Nodes.scrolling(details), 0.68);
        setMinHeight(0);
        empty.display(Icon.HISTORY, texts.get("changes.empty.title"), texts.get("changes.empty.sentence"));
        setTop(bar);
        setCenter(new StackPane(split, empty));
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        subscriptions.add(model.journalProperty().subscribe(this::show));
        subscriptions.onChange(this::showSelected, table.selectedProperty());
    }

    @Override
    public void close() {
        subscriptions.close();
        summaries.close();
        details.close();
    }

    private static boolean isEdit(JournalEntry entry) {
        return !entry.isBusy() && entry.items().size() == 1;
    }

    private static Retries.Call<Optional<ChangeSummaries.Values>> valuesOf(JournalEntry entry) {
        return () -> EntryPane.read(entry, 0)
                .filter(change -> change.kind() == Change.Kind.VALUE_CHANGED)
                .flatMap(EntryPane::values);
    }

    /** Shows the journal and selects its newest entry, unless the user has selected an older one. */
    private void show(Journal journal) {
        Optional<Long> other = table.getSelectionModel().getSelectedIndex() > 0
                ? table.selected().map(JournalEntry::number)
                : Optional.empty();
        // Replacing the rows clears the selection for a moment, which must not reload the details.
        isReplacingRows = true;
        table.getItems().setAll(journal.entries().reversed());
        other.flatMap(journal::entry)
                .ifPresentOrElse(
                        table.getSelectionModel()::select,
                        () -> table.getSelectionModel().selectFirst());
        isReplacingRows = false;
        Nodes.show(empty, journal.entries().isEmpty());
        table.getColumns().getLast().setVisible(journal.entries().stream().anyMatch(hasState));
        showSelected();
    }

    void setAllowed(BiPredicate<Long, Direction> now) {
        isAllowed = now;
        showSelected();
    }

    private void showSelected() {
        if (isReplacingRows) {
            return;
        }
        Optional<JournalEntry> selected = table.selected();
        details.show(selected);
        Nodes.show(resume, resumable().isPresent());
        undo.setDisable(selected.filter(entry -> isAllowed.test(entry.number(), Direction.UNDO))
                .filter(entry -> entry.hasAny(JournalEntry.State.DONE) || entry.hasAny(JournalEntry.State.REJECTED))
                .isEmpty());
        redo.setDisable(selected.filter(entry -> isAllowed.test(entry.number(), Direction.REDO))
                .filter(entry -> entry.hasAny(JournalEntry.State.UNDONE))
                .isEmpty());
    }

    private void undoOrRedo(Direction direction) {
        table.selected().ifPresent(entry -> actions.undoOrRedo(entry.number(), direction));
    }

    private void pressed(KeyEvent press) {
        if (press.getTarget() instanceof javafx.scene.control.TextInputControl) {
            return;
        }
        if (UNDO.match(press)) {
            actions.undoOrRedoNext(Direction.UNDO);
            press.consume();
        } else if (REDO.match(press) || REDO_ALTERNATIVE.match(press)) {
            actions.undoOrRedoNext(Direction.REDO);
            press.consume();
        } else if (press.getCode() == KeyCode.ENTER && table.equals(press.getTarget())) {
            details.openKey();
            press.consume();
        }
    }

    private Optional<LoggedEntry> resumable() {
        return table.selected()
                .filter(LoggedEntry.class::isInstance)
                .map(LoggedEntry.class::cast)
                .filter(entry -> entry.summary().canContinue());
    }
}
