package io.e3fx.app.keys.importexport;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.keys.importexport.DifferencesViewModel.Row;
import io.e3fx.app.keys.importexport.DifferencesViewModel.State;
import io.e3fx.app.keys.operations.PlanWarnings;
import io.e3fx.app.keys.operations.RestoredLeaseTexts;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.undo.ChangeTexts;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.text.Durations;
import io.e3fx.text.Sizes;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;

/** Shows the differences in a table with both values side by side, and a line diff of the selected row. */
public final class DifferencesView extends VBox implements AutoCloseable {

    private static final double ROW_HEIGHT = 28;
    private static final double KEY_COLUMN_WIDTH = 460;
    private static final double LEASE_COLUMN_WIDTH = 330;

    private final DifferencesViewModel model;
    private final char separator;
    private final Texts texts;
    private final Label summary = Nodes.paragraph("", "dialog-sentence");
    private final CheckBox all;
    private final Table<Row> table;
    private final ComparisonView comparison;
    private final LossesView losses;
    private boolean isSelectable = true;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the view.
     *
     * @param comparison shows the line diff; closed with this view
     */
    public DifferencesView(DifferencesViewModel model, char separator, Texts texts, ComparisonView comparison) {
        this.model = model;
        this.separator = separator;
        this.texts = texts;
        this.comparison = comparison;
        getStyleClass().add("plan");
        summary.setId("differences-summary");
        losses = new LossesView(texts);
        Controls ui = new Controls(texts, "differences");
        all = ui.checkBox("all", false);
        all.setOnAction(_ -> model.selectAll(all.isSelected()));
        table = ui.<Row>table("table", "accessible")
                .column("kind", 110, row -> ui.text(row.difference().kind().name()), this::drawKind)
                .column("key", KEY_COLUMN_WIDTH, row -> row.difference().key().toString(separator))
                .column("here", 145, row -> targetPreview(row.difference()))
                .column("wanted", 145, row -> wantedPreview(row.difference()))
                .column("lease", LEASE_COLUMN_WIDTH, this::leaseText);
        Nodes.onKey(table, KeyCode.SPACE, () -> table.selected().ifPresent(DifferencesView::toggle));
        getChildren().addAll(summary, losses, all, table, comparison);
        subscriptions.add(model.stateProperty().subscribe(this::show));
        subscriptions.add(model.progressProperty()
                .subscribe((_, progress) ->
                        progress.ifPresent(read -> summary.setText(PlanWarnings.progress(read, texts)))));
        subscriptions.onChange(this::showSelected, table.selectedProperty());
    }

    @Override
    public void close() {
        subscriptions.close();
        comparison.close();
        model.close();
    }

    /** Hides the check boxes, for a read-only comparison. */
    void hideSelection() {
        isSelectable = false;
    }

    private static void toggle(Row row) {
        row.included()
                .set(row.difference().kind().isApplicable() && !row.included().get());
    }

    private String targetPreview(KeyDifference difference) {
        return difference
                .blocker()
                .map(blocked -> ChangeTexts.blocked(blocked, separator, texts))
                .orElseGet(() -> preview(difference.current(), true));
    }

    /** Omits the source's TTL if the lease column says what the key gets instead. */
    private String wantedPreview(KeyDifference difference) {
        if (difference.kind() == Kind.SAME) {
            return preview(difference.current(), true);
        }
        return preview(difference.wanted(), !isSelectable || difference.lease().isEmpty());
    }

    private String leaseText(Row row) {
        return row.difference()
                .lease()
                .map(lease -> RestoredLeaseTexts.row(lease, texts))
                .orElse("");
    }

    private String preview(Optional<KeyEntry> node, boolean showsTtl) {
        return node.map(there -> {
                    Bytes bytes = there.value().orElse(Bytes.EMPTY);
                    String value = ByteKind.of(bytes) == ByteKind.TEXT
                                    || ByteKind.summary(bytes).isPresent()
                            ? TreeEntry.valuePreview(bytes)
                            : texts.get("differences.bytes");
                    String ttl = there.ttl().map(Durations::text).orElseGet(() -> texts.get("details.lease"));
                    return showsTtl && there.expires() ? value + " (" + ttl + ")" : value;
                })
                .orElse("");
    }

    private void show(State state) {
        Nodes.show(this, state instanceof State.Reading || state instanceof State.Found);
        boolean hasRows = state instanceof State.Found found && !found.rows().isEmpty();
        Nodes.show(table, hasRows);
        Nodes.show(all, hasRows && isSelectable);
        Nodes.show(comparison, false);
        losses.show(Losses.NONE);
        if (state instanceof State.Found found) {
            summary.setText(found.rows().isEmpty() ? texts.get("differences.none") : counts(found));
            losses.show(found.differences().losses());
            all.setSelected(found.rows().stream()
                    .filter(row -> row.difference().kind().isApplicable())
                    .allMatch(row -> row.included().get()));
            showLeaseColumn(isSelectable
                    && found.rows().stream()
                            .anyMatch(row -> row.difference().lease().isPresent()));
            table.getItems().setAll(found.rows());
            double height = Math.clamp(found.rows().size() * ROW_HEIGHT + 44, 100, 240);
            table.setMinHeight(height);
            table.setPrefHeight(height);
        } else {
            summary.setText(texts.get("transfer.reading"));
            table.getItems().clear();
        }
    }

    private void showLeaseColumn(boolean isShown) {
        table.getColumns().get(1).setPrefWidth(KEY_COLUMN_WIDTH - (isShown ? LEASE_COLUMN_WIDTH / 2 : 0));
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
        return texts.get(
                "differences.count." + kind,
                found.count(kind),
                found.rows().stream()
                        .map(Row::difference)
                        .filter(row -> row.kind() == kind && kind == Kind.BLOCKED)
                        .findFirst()
                        .map(this::targetPreview)
                        .orElse(""));
    }

    private void showSelected() {
        Optional<KeyDifference> difference =
                table.selected().map(Row::difference).filter(row -> row.kind() == Kind.CHANGED);
        Nodes.show(comparison, difference.isPresent());
        difference.ifPresent(row -> comparison.show(
                texts.get("differences.compare", row.key().toString(separator)),
                value(row.current()),
                value(row.wanted())));
    }

    private static Bytes value(Optional<KeyEntry> node) {
        return node.flatMap(KeyEntry::value).orElse(Bytes.EMPTY);
    }

    /** Shows the kind of difference, with a check box if it can be applied. */
    private void drawKind(Labeled cell, Row row) {
        Kind kind = row.difference().kind();
        if (isSelectable && kind.isApplicable()) {
            CheckBox box = new CheckBox(cell.getText());
            box.selectedProperty().bindBidirectional(row.included());
            box.setFocusTraversable(false);
            cell.setText(null);
            cell.setGraphic(box);
        } else if (isSelectable) {
            cell.setGraphic(new IconView(kind == Kind.SAME ? Icon.CHECK : Icon.ERROR));
        }
    }
}
