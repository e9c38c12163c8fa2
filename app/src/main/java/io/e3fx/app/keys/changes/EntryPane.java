package io.e3fx.app.keys.changes;

import atlantafx.base.theme.Styles;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.LoggedChange;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PagedList;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Shows the keys of one change, the diff of the selected key, and how the change can be taken back. */
final class EntryPane extends VBox {

    private static final double ROW_HEIGHT = 24;

    /** The most that the list takes of the height, above a diff. */
    private static final double MAX_SHARE_ABOVE_DIFF = 0.3;

    private record Line(String text, Icon icon) {}

    /**
     * What the list shows: the skipped keys, and then those of the entry, or else those that the line names.
     *
     * @param entry absent while the task runs, because it then changes many times a second
     */
    private record Content(ChangeRow row, List<TaskFailure> failures, Optional<JournalEntry> entry) {
        List<Key> named() {
            return row.line().keys().named();
        }

        int size() {
            int unnamed = row.line().keys().namesAll() ? 0 : 1;
            return failures.size() + entry.map(found -> found.items().size()).orElse(named().size() + unnamed);
        }
    }

    private final Page page;
    private final ChangesViewModel model;
    private final ChangeTexts texts;
    private final LineTexts lineTexts;
    private final Consumer<Link> follow;
    private final Controls ui;
    private final Latest reading;
    private final ListView<Integer> items;
    private final Label note;
    private final Label facts;
    private final Button restore;
    private final MenuButton copy;
    private final ComparisonView comparison;
    private Optional<Content> shown = Optional.empty();
    private Optional<PagedList<Line>> lines = Optional.empty();
    private Optional<Change> change = Optional.empty();

    EntryPane(Page page, ChangesViewModel model, ChangeTexts texts, LineTexts lineTexts, Consumer<Link> follow) {
        this.page = page;
        this.model = model;
        this.texts = texts;
        this.lineTexts = lineTexts;
        this.follow = follow;
        ui = page.controls("changes");
        reading = new Latest(page.context().background());
        page.scope().add(reading::cancel);
        comparison = new ComparisonView(page.context().background(), ui.texts());
        comparison.showOnlyLines();
        comparison.setMinHeight(0);
        comparison.setPrefHeight(0);
        VBox.setVgrow(comparison, Priority.ALWAYS);
        page.scope().add(comparison::close);
        items = ui.list("items", this::draw);
        items.setFixedCellSize(ROW_HEIGHT);
        items.setMinHeight(0);
        items.setPrefHeight(0);
        VBox.setVgrow(items, Priority.ALWAYS);
        Nodes.onKey(items, KeyCode.ENTER, this::revealKey);
        items.getSelectionModel().selectedItemProperty().subscribe((_, _) -> readItem());
        note = ui.id("note", Nodes.paragraph("", "entry-note"));
        facts = Nodes.truncating(ui.label("facts", "footer-text"));
        restore = ui.button("restore", Icon.HISTORY, this::restore);
        copy = ui.id("copy", ui.named("copy", new MenuButton(), Styles.SMALL));
        getStyleClass().add("entry-pane");
        setMinSize(130, 0);
        // Toasts cover the bottom of the pane.
        Node head =
                Nodes.row("tool-head", facts, Nodes.spacer(), Nodes.unshrinkable(restore), Nodes.unshrinkable(copy));
        getChildren().addAll(head, items, comparison, note);
        heightProperty().subscribe(this::fitList);
        showItem();
    }

    void show(Optional<ChangeRow> row) {
        Optional<Content> content = row.map(found -> new Content(
                found,
                model.report(found).map(TaskReport::failures).orElse(List.of()),
                model.entry(found).filter(entry -> !isRunning(entry))));
        if (content.equals(shown)) {
            showNote();
            return;
        }
        boolean isSame =
                row.map(ChangeRow::id).equals(shown.map(old -> old.row().id()));
        int selected = isSame ? Math.max(0, items.getSelectionModel().getSelectedIndex()) : 0;
        shown = content;
        change = change.filter(_ -> isSame);
        int size = content.map(Content::size).orElse(0);
        PagedList<Line> paged =
                new PagedList<>(page.context().background(), size, index -> line(content.orElseThrow(), index));
        var _ = paged.loadsProperty().subscribe((_, _) -> Controls.redraw(items, this::draw));
        lines = Optional.of(paged);
        items.getSelectionModel().clearSelection();
        items.setItems(paged);
        items.getSelectionModel().select(selected < size ? selected : 0);
        showItem();
        readItem();
    }

    private static boolean isRunning(JournalEntry entry) {
        return entry instanceof LoggedEntry run && run.summary().phase() == RunSummary.Phase.RUNNING;
    }

    /** Opens the restore of an older change, or else shows the selected key. */
    void open() {
        if (restore.isVisible()) {
            restore();
        } else {
            revealKey();
        }
    }

    private void restore() {
        LoggedChange line = shown.orElseThrow().row().line();
        follow.accept(new Link.RestoreChange(line.keys(), lineTexts.action(line) + ", " + lineTexts.time(line, true)));
    }

    private void revealKey() {
        if (change.filter(found -> found.kind() == Change.Kind.DIRECTORY_DELETED)
                .isPresent()) {
            page.cluster()
                    .keys()
                    .reveal(page.session().access().path(change.get().key()));
            return;
        }
        Optional<Key> named = shown.filter(content -> content.entry().isEmpty())
                .flatMap(content ->
                        at(content.named(), selectedIndex() - content.failures().size()));
        failure()
                .map(TaskFailure::key)
                .or(() -> change.map(Change::key))
                .or(() -> named)
                .ifPresent(key -> ChangesTool.reveal(page, key));
    }

    private int selectedIndex() {
        return Math.max(0, items.getSelectionModel().getSelectedIndex());
    }

    private Optional<TaskFailure> failure() {
        return shown.flatMap(content -> at(content.failures(), selectedIndex()));
    }

    private static <T> Optional<T> at(List<T> list, int index) {
        return index >= 0 && index < list.size() ? Optional.of(list.get(index)) : Optional.empty();
    }

    private void readItem() {
        int index = selectedIndex()
                - shown.map(content -> content.failures().size()).orElse(0);
        Optional<JournalEntry> entry = shown.flatMap(Content::entry);
        reading.run(() -> entry.flatMap(found -> read(found, index)), found -> {
            change = found;
            showItem();
        });
    }

    static Optional<ChangeSummaries.Values> values(Change change) {
        return ChangeSummaries.Values.of(value(change.before()), value(change.after()));
    }

    private static Optional<Bytes> value(Optional<Stored> node) {
        return node.flatMap(Stored::value);
    }

    static Optional<Change> read(JournalEntry entry, int index) {
        try {
            return at(entry.items(), index).map(JournalEntry.Item::change);
        } catch (UncheckedIOException _) {
            // The entry has been evicted meanwhile, or its file was deleted.
            return Optional.empty();
        }
    }

    /** Runs in the background. */
    private Line line(Content content, int index) {
        if (index < content.failures().size()) {
            TaskFailure failure = content.failures().get(index);
            return new Line(texts.key(failure.key()) + "   " + texts.describeFailure(failure), Icon.WARNING);
        }
        int position = index - content.failures().size();
        if (content.entry().isPresent()) {
            JournalEntry.Item item = content.entry().get().items().get(position);
            return new Line(texts.item(item), ChangeTexts.icon(item.change().kind()));
        }
        String name = at(content.named(), position)
                .map(texts::key)
                .orElseGet(() -> lineTexts.more(content.row().line().keys()));
        return new Line(name, Icon.KEY);
    }

    private void draw(Labeled cell, int index) {
        cell.setPrefWidth(0);
        lines.flatMap(paged -> paged.row(index)).ifPresent(line -> {
            cell.setText(line.text());
            cell.setGraphic(line.icon().view());
        });
    }

    private void showItem() {
        Bytes before = change.flatMap(found -> value(found.before())).orElse(Bytes.EMPTY);
        Bytes after = change.flatMap(found -> value(found.after())).orElse(Bytes.EMPTY);
        boolean hasDiff = !before.equals(after);
        Nodes.show(comparison, hasDiff);
        if (hasDiff) {
            comparison.show("", before, after);
        }
        fitList();
        Nodes.show(items, !items.getItems().isEmpty());
        copy.getItems().setAll(change.map(this::copyItems).orElse(List.of()));
        Nodes.show(copy, !copy.getItems().isEmpty());
        showNote();
    }

    /** The list keeps its height from key to key, with a diff or without, so that no row moves under the pointer. */
    private void fitList() {
        boolean mayHaveDiff = shown.flatMap(Content::entry).isPresent();
        long fitting = Math.max(1, Math.round(getHeight() * MAX_SHARE_ABOVE_DIFF / ROW_HEIGHT));
        double height = ROW_HEIGHT * Math.min(items.getItems().size(), fitting) + 2;
        items.setMinHeight(mayHaveDiff ? height : 0);
        items.setMaxHeight(mayHaveDiff ? height : Double.MAX_VALUE);
    }

    private List<MenuItem> copyItems(Change copied) {
        CopyCommands copies = new CopyCommands(page);
        List<MenuItem> menu = new ArrayList<>();
        value(copied.before())
                .ifPresent(old -> menu.add(Nodes.menuItem(ui.text("copy.before"), () -> copies.copyValue(old))));
        value(copied.after())
                .ifPresent(now -> menu.add(Nodes.menuItem(ui.text("copy.after"), () -> copies.copyValue(now))));
        copied.request().ifPresent(request -> {
            for (Program program : Program.values()) {
                menu.add(Nodes.menuItem(ui.text("copyAs." + program), () -> copies.copyAs(request, program)));
            }
        });
        return menu;
    }

    private void showNote() {
        Optional<ChangeRow> row = shown.map(Content::row);
        Optional<ChangeRow> past = row.filter(this::isBeyondUndo);
        Optional<ChangesViewModel.NoRestore> denial = past.flatMap(model::whyNoRestore);
        Nodes.show(restore, past.isPresent() && denial.isEmpty());
        note.setText(row.map(this::subjectWithoutKeys).orElse("")
                + ui.texts()
                        .join(
                                row.flatMap(model::progress)
                                        .map(texts::progress)
                                        .orElse(""),
                                failure().map(texts::describeFailure).orElse(""),
                                row.flatMap(model::report)
                                        .filter(report -> !report.isAllDone() && !comparison.isVisible())
                                        .map(texts::report)
                                        .orElse(""),
                                change.flatMap(Change::rejection)
                                        .map(texts::rejection)
                                        .orElse(""),
                                denial.map(reason -> ui.text("noRestore." + reason))
                                        .orElse(restore.isVisible() ? ui.text("older") : "")));
        Nodes.show(note, !note.getText().isEmpty());
        facts.setText(row.map(ChangeRow::line).map(this::facts).orElse(""));
    }

    private boolean isBeyondUndo(ChangeRow row) {
        boolean isInJournal = model.entry(row)
                .filter(entry -> entry.isUndoable() || entry.isBusy())
                .isPresent();
        return !isInJournal && model.progress(row).isEmpty();
    }

    /** The row's cell may have cut it off. */
    private String subjectWithoutKeys(ChangeRow row) {
        boolean isShown = items.getItems().isEmpty() && model.progress(row).isEmpty();
        return isShown && !row.line().subject().isEmpty() ? row.line().subject() + "\n" : "";
    }

    private String facts(LoggedChange line) {
        return Stream.of(
                        line.user(),
                        lineTexts.revision(line),
                        change.map(texts::ttls).orElse(""))
                .filter(fact -> !fact.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
