package io.e3fx.app.keys.undo;

import atlantafx.base.theme.Styles;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PagedList;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.run.RunSummary;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextArea;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Lists the changes of a journal entry, and shows the values before and after the selected change. */
public final class EntryPane extends VBox implements AutoCloseable {

    public interface Actions {
        /** Reveals the key in the main window. */
        void open(Change change);

        void copyValue(Bytes value);

        /** Copies a request to the clipboard as a command line for the given program. */
        void copyAs(Write request, Program program);
    }

    /** The maximum displayed length of a value. Longer values are truncated, because they would make the pane slow. */
    private static final int SHOWN_CHARACTERS = 20_000;

    private record Line(String text, Icon icon) {}

    private final ChangeTexts texts;
    private final Actions actions;
    private final Background background;
    private final Latest reading;
    private final ListView<Integer> items;
    private final MenuButton copyAs;
    private final ToggleButton compare = new ToggleButton();
    private final ComparisonView comparison;
    private final Side before;
    private final Side after;
    private final HBox sides;
    private Optional<JournalEntry> shown = Optional.empty();
    private Optional<PagedList<Line>> lines = Optional.empty();
    private Optional<Change> change = Optional.empty();

    EntryPane(ChangeTexts texts, Actions actions, ComparisonView comparison, Background background) {
        this.background = background;
        reading = new Latest(background);
        this.texts = texts;
        this.actions = actions;
        this.comparison = comparison;
        getStyleClass().add("entry-pane");
        setMinWidth(260);
        Controls ui = texts.controls("changes");
        items = ui.list("items", this::draw);
        items.setFixedCellSize(28);
        items.setPrefHeight(110);
        items.setMinHeight(60);
        before = new Side("changes.before");
        after = new Side("changes.after");
        sides = Nodes.grow(new HBox(before, after));
        sides.getStyleClass().add("entry-sides");
        copyAs = ui.id("copy-as", ui.named("copyAs", new MenuButton(), Styles.SMALL));
        for (Program program : Program.values()) {
            copyAs.getItems().add(Nodes.menuItem(ui.text("copyAs." + program), () -> copyAs(program)));
        }
        ui.named("compare", compare, Styles.SMALL).setOnAction(_ -> showItem());
        compare.setSelected(true);
        comparison.omitSummary();
        VBox.setVgrow(comparison, Priority.ALWAYS);
        HBox footer = new HBox(compare, Nodes.spacer(), copyAs);
        footer.getStyleClass().add("entry-foot");
        getChildren().addAll(items, sides, comparison, footer);
        items.getSelectionModel().selectedItemProperty().subscribe(_ -> readItem());
    }

    void show(Optional<JournalEntry> entry) {
        int selected = items.getSelectionModel().getSelectedIndex();
        boolean isSame = entry.map(JournalEntry::number).equals(shown.map(JournalEntry::number)) && entry.isPresent();
        boolean isRunning = entry.filter(EntryPane::isRunning).isPresent();
        // A running task changes its entry many times a second, so its keys are listed without their states.
        if (isSame && isRunning && shown.filter(EntryPane::isRunning).isPresent()) {
            return;
        }
        shown = entry;
        List<JournalEntry.Item> all = entry.map(JournalEntry::items).orElse(List.of());
        PagedList<Line> paged = new PagedList<>(background, all.size(), index -> line(all.get(index), !isRunning));
        var _ = paged.loadsProperty().subscribe((_, _) -> items.refresh());
        lines = Optional.of(paged);
        items.getSelectionModel().clearSelection();
        items.setItems(paged);
        Nodes.show(items, all.size() > 1);
        items.getSelectionModel().select(isSame && selected >= 0 ? selected : 0);
        readItem();
    }

    private static boolean isRunning(JournalEntry entry) {
        return entry instanceof LoggedEntry run && run.summary().phase() == RunSummary.Phase.RUNNING;
    }

    /** Reveals the selected key in the main window. */
    void openKey() {
        change.ifPresent(actions::open);
    }

    private void readItem() {
        int index = Math.max(0, items.getSelectionModel().getSelectedIndex());
        Optional<JournalEntry> entry = shown;
        reading.run(() -> entry.flatMap(found -> read(found, index)), found -> {
            change = found;
            showItem();
        });
    }

    static Optional<ChangeSummaries.Values> values(Change change) {
        return ChangeSummaries.Values.of(
                change.before().flatMap(Stored::value), change.after().flatMap(Stored::value));
    }

    static Optional<Change> read(JournalEntry entry, int index) {
        if (entry.items().isEmpty()) {
            // The task has skipped all its keys.
            return Optional.empty();
        }
        try {
            return Optional.of(entry.items().get(index).change());
        } catch (UncheckedIOException _) {
            // The entry has been evicted meanwhile, or its file was deleted.
            return Optional.empty();
        }
    }

    private void copyAs(Program program) {
        change.flatMap(Change::request).ifPresent(request -> actions.copyAs(request, program));
    }

    private Line line(JournalEntry.Item item, boolean showsState) {
        Change.Kind kind = item.change().kind();
        String state = switch (item.state()) {
            case DONE -> texts.kind(kind);
            case UNDONE -> texts.kind(kind) + ", " + texts.get("changes.state.undone");
            case REJECTED -> texts.kind(kind) + ", " + texts.get("changes.state.rejected");
            case NOT_APPLIED -> texts.get("changes.state.notApplied");
            case UNKNOWN -> texts.get("changes.state.UNSETTLED");
        };
        String summary =
                values(item.change()).map(both -> "   " + texts.summary(both)).orElse("");
        return new Line(
                texts.key(item.change().key()) + (showsState ? "   " + state : "") + summary, ChangeTexts.icon(kind));
    }

    private void draw(Labeled cell, int index) {
        lines.flatMap(paged -> paged.row(index)).ifPresent(line -> {
            cell.setText(line.text());
            cell.setGraphic(line.icon().view());
        });
    }

    private void showItem() {
        copyAs.setDisable(change.flatMap(Change::request).isEmpty());
        before.show(change.flatMap(Change::before));
        after.show(change.flatMap(Change::after));
        boolean hasValues = change.flatMap(EntryPane::values).isPresent();
        compare.setDisable(!hasValues);
        boolean isCompared = hasValues && compare.isSelected();
        Nodes.show(comparison, isCompared);
        Nodes.show(sides, !isCompared);
        if (isCompared) {
            comparison.show(texts.get("changes.compare.title"), before.fullValue, after.fullValue);
        }
    }

    @Override
    public void close() {
        reading.cancel();
        comparison.close();
    }

    /** Shows the value and TTL of the key before or after the change. */
    private final class Side extends VBox {
        private final Label metadata = Nodes.truncating(Nodes.label("", "footer-text"));
        private final TextArea value = FormArea.readOnly("");
        private final Button copy;
        private Bytes fullValue = Bytes.EMPTY;

        Side(String name) {

            value.getStyleClass().add("code-input");
            value.setAccessibleText(texts.get(name));
            value.setPrefRowCount(3);
            VBox.setVgrow(value, Priority.ALWAYS);
            HBox.setHgrow(this, Priority.ALWAYS);
            copy = Nodes.iconButton(
                    Icon.COPY,
                    texts.get("changes.copy", texts.get(name)),
                    () -> actions.copyValue(fullValue),
                    Styles.SMALL);
            // Without a value, the note that explains its absence needs the room.
            Nodes.shownWhen(copy, copy.disableProperty().not());
            Label title = Nodes.unshrinkable(Nodes.label(texts.get(name), "section-title"));
            HBox head = Nodes.row("entry-head", title, metadata, Nodes.spacer(), copy);
            setMinWidth(120);
            setPrefWidth(200);
            getChildren().addAll(head, value);
        }

        void show(Optional<Stored> node) {
            fullValue = node.flatMap(Stored::value).orElse(Bytes.EMPTY);
            metadata.setText(describeMetadata(node));
            String readable = JsonEscapes.readable(ByteKind.readable(fullValue));
            value.setText(
                    readable.length() > SHOWN_CHARACTERS
                            ? readable.substring(0, SHOWN_CHARACTERS) + "\u2026"
                            : readable);
            copy.setDisable(node.flatMap(Stored::value).isEmpty());
        }

        private String describeMetadata(Optional<Stored> node) {
            if (node.isEmpty()) {
                return texts.get("changes.nothing");
            }
            Stored there = node.get();
            if (there.modRevision() == 0 && !(there instanceof DirectoryNode)) {
                return "";
            }
            String what = there instanceof DirectoryNode
                    ? texts.get("details.directory")
                    : texts.get("changes.index", Texts.number(there.modRevision()));
            return there.ttl()
                    .map(ttl -> what + ", " + texts.get("changes.ttl", texts.duration(ttl)))
                    .orElse(what);
        }
    }
}
