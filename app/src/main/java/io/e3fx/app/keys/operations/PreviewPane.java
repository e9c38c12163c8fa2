package io.e3fx.app.keys.operations;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.operations.Preview.Group;
import io.e3fx.app.keys.operations.PreviewLines.Line;
import io.e3fx.app.keys.operations.PreviewModel.Found;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.LossesView;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PagedList;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.text.Sizes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** The preview of a change to many keys: its groups, its warnings, its rows, and the value of the selected row. */
final class PreviewPane extends VBox implements AutoCloseable {
    private record Edited(Preview preview, Set<Integer> rows) {}

    private static final double KIND_WIDTH = 125;
    private static final double SIDE_WIDTH = 230;
    private static final double SIDES_VALUE_WIDTH = 400;

    private final PreviewModel model;
    private final PreviewLines words;
    private final Background background;
    private final Controls ui;
    private final Map<Group, CheckBox> groups = new EnumMap<>(Group.class);
    private final Button selectAll;
    private final ToggleButton identical;
    private final Label summary;
    private final Label warnings;
    private final Label rowNote;
    private final HazardsView hazards;
    private final LossesView losses;
    private final Table<Integer> table;
    private final PreviewValue value;
    private final Latest valueReads;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<PagedList<Line>> lines = Optional.empty();
    private boolean hasDoubts;

    /** The table reads this in the background. */
    private volatile Optional<Edited> edited = Optional.empty();

    private volatile boolean isReversed;

    /** Creates the pane. {@code findMore} takes the place of the deletes while those are unknown. */
    PreviewPane(PreviewModel model, PreviewLines words, Node findMore, PageContext context) {
        this.model = model;
        this.words = words;
        background = context.background();
        valueReads = new Latest(background);
        ui = new Controls(words.texts(), "differences");
        FlowPane totals = new FlowPane();
        totals.getStyleClass().add("preview-groups");
        for (Group group : Group.values()) {
            CheckBox box = ui.id(group.name(), new CheckBox());
            box.setOnAction(_ -> model.select(group, box.isSelected()));
            groups.put(group, box);
            totals.getChildren().add(box);
        }
        selectAll = ui.id("selectAll", Nodes.button("", this::selectPlainGroups, Styles.SMALL));
        identical = ui.id("identical", new ToggleButton());
        identical.getStyleClass().addAll(Styles.SMALL, Styles.FLAT);
        identical.setOnAction(_ -> model.foundProperty().get().ifPresent(this::listRows));
        summary = ui.label("summary", "dialog-sentence");
        totals.getChildren().addAll(selectAll, findMore, identical, summary);
        warnings = ui.label("warnings", "dialog-sentence");
        rowNote = ui.label("row", "field-name");
        hazards = new HazardsView(ui.texts());
        losses = new LossesView(ui.texts());
        table = ui.<Integer>table("table", "accessible")
                .column("kind", KIND_WIDTH, text(Line::kindText), this::drawKind)
                .keyColumn("key", 220, text(Line::key))
                .column("value", 270, text(Line::change), PreviewPane::explain)
                .column("note", 300, text(Line::note), PreviewPane::explain);
        Nodes.onKey(
                table, KeyCode.SPACE, () -> table.selected().flatMap(this::line).ifPresent(this::toggle));
        value = new PreviewValue(model.edits(), context);
        getStyleClass().add("plan");
        getChildren().addAll(totals, hazards, losses, warnings, Nodes.grow(table), rowNote, Nodes.grow(value));
        subscriptions.add(model.editedProperty().subscribe(now -> now.ifPresent(this::showEdited)));
        subscriptions.add(model.foundProperty().subscribe(now -> now.ifPresent(this::show)));
        subscriptions.onChange(this::showSelection, model.cleared(), model.editedProperty());
        subscriptions.add(table.selectedProperty().subscribe((_, _) -> showSelected()));
    }

    /** See {@link PreviewValue#mayWrite}. */
    boolean mayWrite(Consumer<String> showError) {
        return value.mayWrite(model.cleared().get(), showError);
    }

    @Override
    public void close() {
        subscriptions.close();
        valueReads.cancel();
        value.close();
    }

    private void show(Found found) {
        Differences differences = found.preview().differences();
        hazards.show(found.hazards());
        losses.show(differences.losses());
        boolean hasNotes = !differences.leasedRows().isEmpty()
                || !differences.doubtfulRows().isEmpty()
                || !differences.listRows().all().isEmpty()
                || !found.preview().rowNotes().isEmpty();
        table.getColumns().getLast().setVisible(hasNotes && !words.isReadOnly());
        hasDoubts = !found.preview().rows(Group.DOUBTFUL).isEmpty() && !words.isReadOnly();
        isReversed = model.isReversed();
        found.preview().sides().ifPresent(this::nameSides);
        showCounts(found, found.preview());
        listRows(found);
    }

    private void nameSides(ComparedSides sides) {
        table.getColumns().getFirst().setText(sides.text("column.kind", ui.texts()));
        table.getColumns().getFirst().setPrefWidth(SIDE_WIDTH);
        table.getColumns().get(2).setPrefWidth(SIDES_VALUE_WIDTH);
        table.getColumns().get(2).setText(sides.inOrder(isReversed).text("column.value", ui.texts()));
        value.nameSides(sides, isReversed);
    }

    private void selectPlainGroups() {
        Stream.of(Group.values()).filter(Group::isPlain).forEach(group -> model.select(group, true));
    }

    /** A comparison selects nothing, so one click selects what any other preview would, and the deletes. */
    private void offerSelectAll(Preview preview) {
        int plainGroups = 0;
        int otherRows = 0;
        for (Group group : Group.values()) {
            int count = preview.rows(group).cardinality();
            if (!group.isPlain()) {
                otherRows += count;
            } else if (count > 0) {
                plainGroups++;
            }
        }
        selectAll.setText(ui.text("selectAll", otherRows));
        Nodes.show(selectAll, preview.sides().isPresent() && plainGroups > 1 && !words.isReadOnly());
    }

    /** A single row needs no table, and is listed even if it is identical. */
    private void listRows(Found found) {
        int size = found.rows().size();
        int listed = size == 1 || identical.isSelected()
                ? size
                : size - found.preview().count(Kind.SAME);
        PagedList<Line> paged = new PagedList<>(background, listed, index -> readLine(found, index));
        lines = Optional.of(paged);
        paged.loadsProperty().subscribe((_, _) -> redraw());
        table.getSelectionModel().clearSelection();
        table.setItems(paged);
        table.setPlaceholder(Nodes.label(ui.text(size == 0 ? "none" : "noChanges"), "remark"));
        Nodes.show(table, size != 1);
        table.getSelectionModel().selectFirst();
        showSelected();
        redraw();
    }

    /** Called in the background. */
    private Line readLine(Found found, int index) {
        int row = found.rows().get(index);
        Optional<Edited> ofRow = edited.filter(now -> now.rows().contains(row));
        return words.read(ofRow.map(Edited::preview).orElse(found.preview()), row, ofRow.isPresent(), isReversed);
    }

    private void redraw() {
        table.redraw();
        showNote();
    }

    /** The table cuts a long note, and a doubt must be read whole. */
    private void showNote() {
        if (table.isVisible() && !hasDoubts) {
            rowNote.setText("");
            return;
        }
        rowNote.setText(line(table.selected().orElse(0)).map(Line::note).orElse(""));
    }

    private void showEdited(Preview preview) {
        edited = Optional.of(
                new Edited(preview, model.edits().editsProperty().get().keySet()));
        Plan plan = preview.differences().plan();
        warnings.setText(ui.texts()
                .join(
                        preview.note(),
                        words.isReadOnly()
                                ? PlanWarnings.unreadable(plan, ui.texts())
                                : PlanWarnings.of(plan, ui.texts())));
        model.foundProperty().get().ifPresent(found -> showCounts(found, preview));
        lines.ifPresent(PagedList::refresh);
    }

    /** Counts what no group does. */
    private void showCounts(Found found, Preview preview) {
        int sameCount = preview.count(Kind.SAME);
        identical.setText(ui.text("count.SAME", sameCount));
        Nodes.show(identical, sameCount > 0);
        // An edited row must stay in view.
        identical.setDisable(!model.edits().isEmpty() || found.rows().size() == 1);
        offerSelectAll(preview);
        List<String> counts = new ArrayList<>();
        if (words.isReadOnly()) {
            counts.addAll(words.counts(preview));
        }
        // The edited values are not examined for differences in layout.
        Preview.LayoutCount layouts = found.layoutCount();
        if (layouts.count() > 0 && model.edits().isEmpty()) {
            counts.add(
                    layouts.isComplete()
                            ? ui.text("count.layout", layouts.count())
                            : ui.text("count.layoutAtLeast", layouts.count()));
        }
        BitSet skipped = preview.differences().rows(Kind.BLOCKED);
        found.firstBlocker()
                .map(first -> words.reason(preview, skipped.nextSetBit(0), first))
                .ifPresent(reason -> counts.add(ui.text("count.BLOCKED", skipped.cardinality(), reason)));
        long bytes =
                preview.differences().plan().with(OnExisting.OVERWRITE).size().bytes();
        if (bytes > 0 && preview.sides().isEmpty()) {
            counts.add(Sizes.text(bytes));
        }
        summary.setText(String.join(ui.text("counts.between"), counts));
    }

    private void showSelection() {
        if (isReversed != model.isReversed()) {
            isReversed = !isReversed;
            model.editedProperty().get().flatMap(Preview::sides).ifPresent(this::nameSides);
            lines.ifPresent(PagedList::refresh);
        }
        model.editedProperty()
                .get()
                .ifPresent(preview -> groups.forEach((group, box) -> {
                    BitSet rows = preview.rows(group);
                    int count = rows.cardinality();
                    rows.andNot(model.cleared().get());
                    box.setText(words.group(preview, group, count));
                    box.setSelected(rows.cardinality() == count);
                    box.setIndeterminate(!box.isSelected() && !rows.isEmpty());
                    Nodes.show(box, count > 0 && !words.isReadOnly());
                }));
        table.redraw();
    }

    private void toggle(Line line) {
        if (isSelectable(line)) {
            model.toggle(line.row());
        }
    }

    private boolean isSelectable(Line line) {
        return line.kind().isApplicable()
                && model.editedProperty()
                        .get()
                        .filter(preview -> preview.differences().listRows().isBlocked(line.row()))
                        .isEmpty();
    }

    private Optional<Line> line(int index) {
        return lines.flatMap(shown -> shown.row(index));
    }

    private Function<Integer, String> text(Function<Line, String> column) {
        return index -> line(index).map(column).orElse("");
    }

    private void showSelected() {
        valueReads.cancel();
        showNote();
        Optional<Found> found = model.foundProperty().get();
        if (found.isPresent() && table.selected().isPresent()) {
            int row = found.get().rows().get(table.selected().orElseThrow());
            valueReads.run(() -> readValues(found.get().preview(), row), Runnable::run);
        } else {
            value.clear();
        }
    }

    /** Called in the background. Returns what shows the row. */
    private Runnable readValues(Preview preview, int row) {
        KeyDifference difference = preview.differences().get(row);
        Runnable show = readValues(preview.differences(), row, difference);
        return () -> {
            value.nameKey(words.key(preview, difference));
            show.run();
        };
    }

    private Runnable readValues(Differences differences, int row, KeyDifference difference) {
        TreePath key = TreePath.of(difference.key().bytes(), words.separator());
        if (!words.isReadOnly() && difference.wanted().isPresent()) {
            PlanItem<KeyEntry> put = differences.plan().puts().get(row);
            return () -> value.showPut(differences.plan(), row, put, key);
        }
        return difference.kind().isApplicable()
                ? () -> value.showDiff(key, difference.current(), difference.wanted())
                : value::clear;
    }

    private static void explain(Labeled cell, int index) {
        cell.setOnMouseEntered(_ -> cell.setTooltip(cell.isTextTruncated() ? new Tooltip(cell.getText()) : null));
    }

    /** Shows the kind of difference, with a check box if it can be applied. */
    private void drawKind(Labeled cell, int index) {
        line(index).filter(_ -> !words.isReadOnly()).ifPresent(line -> drawKind(cell, line));
    }

    private void drawKind(Labeled cell, Line line) {
        if (!isSelectable(line)) {
            cell.setGraphic(new IconView(line.kind() == Kind.SAME ? Icon.CHECK : Icon.ERROR));
            return;
        }
        // Reuse the cell's check box, so that a redraw does not replace it during a click.
        CheckBox box = (CheckBox) cell.getProperties().computeIfAbsent(CheckBox.class, _ -> new CheckBox());
        box.setText(cell.getText());
        box.setSelected(!model.cleared().get().get(line.row()));
        box.setOnAction(_ -> toggle(line));
        box.setFocusTraversable(false);
        cell.setText(null);
        cell.setGraphic(box);
    }
}
