package io.e3fx.app.keys.importexport;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.keys.importexport.DifferencesViewModel.State;
import io.e3fx.app.keys.operations.PlanWarnings;
import io.e3fx.app.keys.operations.PreviewValue;
import io.e3fx.app.keys.operations.RestoredLeaseTexts;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.undo.ChangeTexts;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.LossesView;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PagedList;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.text.Sizes;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;

/** Shows the differences in a table with a summary of each, and the diff of the selected row. */
public final class DifferencesView extends VBox implements AutoCloseable {

    private static final double ROW_HEIGHT = 28;
    private static final double KEY_COLUMN_WIDTH = 300;
    private static final double LEASE_COLUMN_WIDTH = 330;

    /** The texts of a difference, without its values, which may be large. */
    private record Line(int row, Kind kind, String key, String change, String lease) {}

    private record Edited(Differences differences, Set<Integer> rows) {}

    private final DifferencesViewModel model;
    private final Background background;
    private final Latest valueReads;
    private final char separator;
    private final String targetOnlyCountKey;
    private final Texts texts;
    private final EncryptionKeys encryption;
    private final Label summary = Nodes.paragraph("", "dialog-sentence");
    private final CheckBox all;
    private final Table<Integer> table;
    private final PreviewValue value;
    private final LossesView losses;
    private Optional<PagedList<Line>> lines = Optional.empty();

    /** The rows of the current comparison as the user has edited them. The table reads it in the background. */
    private volatile Optional<Edited> edited = Optional.empty();

    private boolean isSelectable = true;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the view.
     *
     * @param targetOnlyCountKey see {@link ComparisonSide#targetOnlyCountKey}
     * @param value shows the selected row; closed with this view
     */
    public DifferencesView(
            DifferencesViewModel model,
            char separator,
            String targetOnlyCountKey,
            PageContext context,
            PreviewValue value) {
        this.model = model;
        this.separator = separator;
        this.targetOnlyCountKey = targetOnlyCountKey;
        texts = context.texts();
        encryption = context.choices().encryption();
        background = context.background();
        valueReads = new Latest(background);
        this.value = value;
        getStyleClass().add("plan");
        summary.setId("differences-summary");
        losses = new LossesView(texts);
        Controls ui = new Controls(texts, "differences");
        all = ui.checkBox("all", false);
        all.setOnAction(_ -> model.selectAll(all.isSelected()));
        table = ui.<Integer>table("table", "accessible")
                .column("kind", 110, text(line -> ui.text(line.kind().name())), this::drawKind)
                .keyColumn("key", KEY_COLUMN_WIDTH, text(Line::key))
                .column("value", 480, text(Line::change))
                .column("lease", LEASE_COLUMN_WIDTH, text(Line::lease));
        Nodes.onKey(
                table, KeyCode.SPACE, () -> table.selected().flatMap(this::line).ifPresent(this::toggle));
        subscriptions.add(model.cleared().rowsProperty().subscribe(cleared -> {
            all.setSelected(cleared.isEmpty());
            table.redraw();
        }));
        getChildren().addAll(losses, Nodes.row("differences-totals", all, summary), table, value);
        subscriptions.add(model.stateProperty().subscribe(this::show));
        subscriptions.add(model.editedProperty().subscribe((_, now) -> showEdited(now)));
        subscriptions.add(model.progressProperty()
                .subscribe((_, progress) ->
                        progress.ifPresent(read -> summary.setText(PlanWarnings.progress(read, texts)))));
        subscriptions.onChange(this::showSelected, table.selectedProperty());
    }

    @Override
    public void close() {
        subscriptions.close();
        valueReads.cancel();
        value.close();
        model.close();
    }

    /** Hides the check boxes, for a read-only comparison. */
    void hideSelection() {
        isSelectable = false;
    }

    private void toggle(Line line) {
        if (line.kind().isApplicable()) {
            model.cleared().toggle(line.row());
        }
    }

    private Optional<Line> line(int index) {
        return lines.flatMap(shown -> shown.row(index));
    }

    private Function<Integer, String> text(Function<Line, String> column) {
        return index -> line(index).map(column).orElse("");
    }

    /** Called in the background. */
    private Line readLine(State.Found found, int index) {
        int row = found.rows().get(index);
        Optional<Edited> ofRow = edited.filter(now -> now.rows().contains(row));
        KeyDifference difference =
                ofRow.map(Edited::differences).orElse(found.differences()).get(row);
        return new Line(
                row,
                difference.kind(),
                difference.key().toString(separator),
                (ofRow.isPresent() ? texts.get("preview.mark") + "   " : "") + change(difference),
                difference
                        .lease()
                        .map(lease -> RestoredLeaseTexts.row(lease, texts))
                        .orElse(""));
    }

    private String change(KeyDifference difference) {
        // The lease column says what the key gets instead of the source's TTL.
        boolean showsWantedTtl = !isSelectable || difference.lease().isEmpty();
        return switch (difference.kind()) {
            case BLOCKED -> ChangeTexts.blocked(difference.blocker().orElseThrow(), separator, texts);
            case SAME, ONLY_IN_TARGET -> preview(difference.current(), true);
            case NEW -> preview(difference.wanted(), showsWantedTtl);
            case CHANGED ->
                ChangeText.between(values(difference), texts)
                        + expiries(difference.current(), difference.wanted().filter(_ -> showsWantedTtl));
        };
    }

    private String expiries(Optional<KeyEntry> current, Optional<KeyEntry> wanted) {
        return current.filter(KeyEntry::expires)
                        .map(key -> texts.get("differences.expires.here", expiry(key)))
                        .orElse("")
                + wanted.filter(KeyEntry::expires)
                        .map(key -> texts.get("differences.expires.wanted", expiry(key)))
                        .orElse("");
    }

    private String expiry(KeyEntry key) {
        return key.ttl().map(texts::duration).orElseGet(() -> texts.get("details.lease"));
    }

    private String preview(Optional<KeyEntry> node, boolean showsTtl) {
        return node.map(there -> {
                    Bytes bytes = there.value().orElse(Bytes.EMPTY);
                    String text = ByteKind.of(bytes) == ByteKind.TEXT
                                    || ByteKind.summary(bytes).isPresent()
                            ? TreeEntry.valuePreview(bytes)
                            : texts.get("differences.bytes");
                    return showsTtl && there.expires() ? text + " (" + expiry(there) + ")" : text;
                })
                .orElse("");
    }

    private void show(State state) {
        Nodes.show(this, state instanceof State.Reading || state instanceof State.Found);
        boolean hasRows = state instanceof State.Found found && !found.rows().isEmpty();
        Nodes.show(table, hasRows);
        Nodes.show(all, hasRows && isSelectable);
        value.clear();
        value.offerEditing(hasRows && isSelectable);
        losses.show(Losses.NONE);
        if (state instanceof State.Found found) {
            summary.setText(found.rows().isEmpty() ? texts.get("differences.none") : counts(found));
            losses.show(found.differences().losses());
            showLeaseColumn(isSelectable && found.differences().plan().hasRestoredLeases());
            PagedList<Line> paged = new PagedList<>(background, found.rows().size(), index -> readLine(found, index));
            paged.loadsProperty().addListener((_, _, _) -> table.redraw());
            lines = Optional.of(paged);
            table.setItems(paged);
            double height = Math.clamp(found.rows().size() * ROW_HEIGHT + 44, 100, 240);
            table.setMinHeight(height);
            table.setPrefHeight(height);
        } else {
            summary.setText(texts.get("transfer.reading"));
            table.getSelectionModel().clearSelection();
            table.setItems(FXCollections.observableArrayList());
            lines = Optional.empty();
        }
    }

    private void showEdited(Optional<State.Found> now) {
        edited = now.map(found -> new Edited(
                found.differences(), model.edits().editsProperty().get().keySet()));
        now.ifPresent(found -> summary.setText(counts(found)));
        lines.ifPresent(PagedList::refresh);
    }

    private void showLeaseColumn(boolean isShown) {
        table.getColumns().get(1).setPrefWidth(KEY_COLUMN_WIDTH - (isShown ? LEASE_COLUMN_WIDTH / 4 : 0));
        table.getColumns().getLast().setVisible(isShown);
    }

    private String counts(State.Found found) {
        long bytes =
                found.differences().plan().with(OnExisting.OVERWRITE).size().bytes();
        String counts = texts.get(
                "differences.counts",
                Stream.of(Kind.values())
                        .filter(kind -> found.count(kind) > 0)
                        .map(kind -> count(found, kind))
                        .collect(Collectors.joining(texts.get("differences.counts.between"))));
        return texts.join(counts, bytes > 0 && isSelectable ? texts.get("differences.size", Sizes.text(bytes)) : "");
    }

    /**
     * Returns a text that says how many differences of this kind were found. For blocked keys, the text also says why
     * the first of them is blocked.
     */
    private String count(State.Found found, Kind kind) {
        if (kind == Kind.CHANGED && found.layoutCount() > 0) {
            int changed = found.count(kind) - found.layoutCount();
            String layouts = texts.get("differences.count.layout", found.layoutCount());
            return changed == 0
                    ? layouts
                    : texts.get("differences.count." + kind, changed)
                            + texts.get("differences.counts.between")
                            + layouts;
        }
        return texts.get(
                kind == Kind.ONLY_IN_TARGET ? targetOnlyCountKey : "differences.count." + kind,
                found.count(kind),
                found.firstBlocker()
                        .map(blocked -> ChangeTexts.blocked(blocked, separator, texts))
                        .orElse(""));
    }

    private void showSelected() {
        valueReads.cancel();
        if (model.stateProperty().get() instanceof State.Found found
                && table.selected().isPresent()) {
            int row = found.rows().get(table.selected().orElseThrow());
            valueReads.run(() -> readValues(found.differences(), row), Runnable::run);
        } else {
            value.clear();
        }
    }

    /** Called in the background. Returns what shows the row. */
    private Runnable readValues(Differences differences, int row) {
        KeyDifference difference = differences.get(row);
        TreePath key = TreePath.of(difference.key().bytes(), separator);
        if (isSelectable && difference.wanted().isPresent()) {
            PlanItem<KeyEntry> put = differences.plan().puts().get(row);
            return () -> value.showPut(differences.plan(), row, put, key);
        }
        return difference.kind().isApplicable()
                ? () -> value.showDiff(key, difference.current(), difference.wanted())
                : value::clear;
    }

    private ChangeSummaries.Values values(KeyDifference row) {
        return new ChangeSummaries.Values(value(row.current()), value(row.wanted())).decrypted(row.key(), encryption);
    }

    private static Bytes value(Optional<KeyEntry> node) {
        return node.flatMap(KeyEntry::value).orElse(Bytes.EMPTY);
    }

    /** Shows the kind of difference, with a check box if it can be applied. */
    private void drawKind(Labeled cell, int index) {
        line(index).ifPresent(line -> drawKind(cell, line));
    }

    private void drawKind(Labeled cell, Line line) {
        Kind kind = line.kind();
        if (isSelectable && kind.isApplicable()) {
            // Reuse the cell's check box, so that a redraw does not replace it during a click.
            CheckBox box = (CheckBox) cell.getProperties().computeIfAbsent(CheckBox.class, _ -> new CheckBox());
            box.setText(cell.getText());
            box.setSelected(!model.cleared().get().get(line.row()));
            box.setOnAction(_ -> toggle(line));
            box.setFocusTraversable(false);
            cell.setText(null);
            cell.setGraphic(box);
        } else if (isSelectable) {
            cell.setGraphic(new IconView(kind == Kind.SAME ? Icon.CHECK : Icon.ERROR));
        }
    }
}
