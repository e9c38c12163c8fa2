package io.e3fx.app.keys.changes;

import atlantafx.base.theme.Styles;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.ChangeRecord;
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
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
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
     * What the list shows: the skipped keys, and then those of the entry, or else those in the log.
     *
     * @param entry absent while the task runs, because it then changes many times a second
     */
    private record Content(
            ChangeRecord change, List<TaskFailure> failures, Optional<JournalEntry> entry, List<Key> named) {
        boolean lacksKeys() {
            return entry.isEmpty() && named.size() < change.keys().count();
        }

        int size() {
            int unnamed = lacksKeys() ? 1 : 0;
            return failures.size() + entry.map(found -> found.items().size()).orElse(named.size() + unnamed);
        }
    }

    /** All keys of a change whose record names only the first. */
    private record AllKeys(ChangeRecord change, List<Key> keys) {}

    private final Page page;
    private final ChangesViewModel model;
    private final ChangeTexts texts;
    private final LineTexts lineTexts;

    private final Controls ui;
    private final Latest reading;
    private final ListView<Integer> items;
    private final Label note;
    private final Label facts;

    private final MenuButton copy;
    private final ComparisonView comparison;
    private Optional<ChangeRow> row = Optional.empty();
    private Optional<AllKeys> allKeys = Optional.empty();
    private Optional<Content> shown = Optional.empty();
    private Optional<PagedList<Line>> lines = Optional.empty();
    private Optional<Change> change = Optional.empty();

    EntryPane(Page page, ChangesViewModel model, ChangeTexts texts, LineTexts lineTexts) {
        this.page = page;
        this.model = model;
        this.texts = texts;
        this.lineTexts = lineTexts;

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

        copy = ui.id("copy", ui.named("copy", new MenuButton(), Styles.SMALL));
        getStyleClass().add("entry-pane");
        setMinSize(130, 0);
        // Toasts cover the bottom of the pane.
        Node head = Nodes.row("tool-head", facts, Nodes.spacer(), Nodes.unshrinkable(copy));
        getChildren().addAll(head, items, comparison, note);
        heightProperty().subscribe(this::fitList);
        showItem();
    }

    void show(Optional<ChangeRow> selectedRow) {
        row = selectedRow;
        Optional<Content> content = row.map(ChangeRow::change).map(this::content);
        if (content.equals(shown)) {
            showNote();
            return;
        }
        content.filter(Content::lacksKeys).map(Content::change).ifPresent(this::readAllKeys);
        boolean isSame =
                row.map(ChangeRow::id).equals(shown.map(old -> old.change().id()));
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

    private Content content(ChangeRecord logged) {
        return new Content(
                logged,
                model.report(logged.id()).map(TaskReport::failures).orElse(List.of()),
                model.entry(logged.id()).filter(entry -> !isRunning(entry)),
                allKeysOf(logged).orElse(logged.keys().named()));
    }

    private Optional<List<Key>> allKeysOf(ChangeRecord logged) {
        return allKeys.filter(all -> all.change().equals(logged)).map(AllKeys::keys);
    }

    private void readAllKeys(ChangeRecord logged) {
        if (allKeysOf(logged).isEmpty()) {
            model.readKeys(logged, keys -> {
                allKeys = Optional.of(new AllKeys(logged, keys));
                show(row);
            });
        }
    }

    private static boolean isRunning(JournalEntry entry) {
        return entry instanceof LoggedEntry run && run.summary().phase() == RunSummary.Phase.RUNNING;
    }

    /** Shows the selected key in the tree. */
    void revealKey() {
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
        return ChangeSummaries.Values.of(change.key(), value(change.before()), value(change.after()));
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
                .orElseGet(() -> lineTexts.more(content.change().keys()));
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
            comparison.show("", new ChangeSummaries.Values(change.orElseThrow().key(), before, after));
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
        Optional<ChangeId> id = row.map(ChangeRow::id);
        Stream<Optional<String>> sentences = Stream.of(
                id.flatMap(model::progress).map(texts::progress),
                failure().map(texts::describeFailure),
                row.map(this::result),
                change.flatMap(Change::rejection).map(texts::rejection),
                row.flatMap(model::wayBack).map(way -> ui.text("wayBack." + way)));
        note.setText(
                row.map(this::subjectWithoutKeys).orElse("") + ui.texts().join(sentences.flatMap(Optional::stream)));
        Nodes.show(note, !note.getText().isEmpty());
        facts.setText(row.map(ChangeRow::change).map(this::facts).orElse(""));
    }

    /** Counts the keys of a task that has not done everything, unless a diff needs the space. */
    private String result(ChangeRow shownRow) {
        if (comparison.isVisible()) {
            return "";
        }
        Optional<TaskReport> report = model.report(shownRow.id());
        if (report.isEmpty()) {
            return lineTexts.left(shownRow.change());
        }
        return report.get().isAllDone() ? "" : texts.report(report.get());
    }

    /** The row's cell may have cut it off. */
    private String subjectWithoutKeys(ChangeRow shownRow) {
        String subject = lineTexts.subject(shownRow.change());
        boolean isShown = items.getItems().isEmpty() && !shownRow.isRunning();
        return isShown && !subject.isEmpty() ? subject + "\n" : "";
    }

    private String facts(ChangeRecord line) {
        return Stream.of(
                        line.user(),
                        lineTexts.revision(line),
                        change.map(texts::ttls).orElse(""))
                .filter(fact -> !fact.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
