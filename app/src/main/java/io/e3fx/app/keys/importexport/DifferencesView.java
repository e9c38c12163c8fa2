package io.e3fx.app.keys.importexport;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.keys.importexport.DifferencesViewModel.Row;
import io.e3fx.app.keys.importexport.DifferencesViewModel.State;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.undo.ChangeTexts;
import io.e3fx.app.ui.Columns;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.text.Durations;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;

/** Shows the differences in a table with both values side by side, and a line diff of the selected row. */
public final class DifferencesView extends VBox implements AutoCloseable {

    private static final double ROW_HEIGHT = 28;

    private final DifferencesViewModel model;
    private final Texts texts;
    private final Label summary = Nodes.paragraph("", "dialog-sentence");
    private final CheckBox all = new CheckBox();
    private final TableView<Row> table = new TableView<>();
    private final ComparisonView comparison;
    private final LossesView losses;
    private boolean isSelectable = true;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the view.
     *
     * @param comparison shows the line diff; closed with this view
     */
    public DifferencesView(DifferencesViewModel model, Texts texts, ComparisonView comparison) {
        this.model = model;
        this.texts = texts;
        this.comparison = comparison;
        getStyleClass().add("plan");
        summary.setId("differences-summary");
        losses = new LossesView(texts);
        all.setId("differences-all");
        all.setText(texts.get("differences.all"));
        all.setOnAction(_ -> model.selectAll(all.isSelected()));
        buildTable();
        getChildren().addAll(summary, losses, all, table, comparison);
        subscriptions.add(model.stateProperty().subscribe(this::show));
        subscriptions.add(table.getSelectionModel().selectedItemProperty().subscribe(_ -> showSelected()));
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

    private void buildTable() {
        table.setId("differences-table");
        table.setAccessibleText(texts.get("differences.accessible"));
        table.setFixedCellSize(ROW_HEIGHT);
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        TableColumn<Row, String> kind = column(
                "kind", 110, row -> texts.get("differences." + row.difference().kind()));
        kind.setCellFactory(_ -> new KindCell());
        table.getColumns().add(kind);
        table.getColumns().add(column("key", 460, row -> row.difference().key().toString()));
        table.getColumns().add(column("here", 145, row -> here(row.difference())));
        table.getColumns()
                .add(column("wanted", 145, row -> preview(row.difference().wanted())));
        table.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.SPACE) {
                selected()
                        .filter(row -> row.difference().kind().isApplicable())
                        .ifPresent(row -> row.included().set(!row.included().get()));
                press.consume();
            }
        });
    }

    private TableColumn<Row, String> column(String name, double width, Function<Row, String> text) {
        TableColumn<Row, String> column = Columns.text(texts.get("differences.column." + name), width, text);
        column.setMinWidth(80);
        return column;
    }

    private String here(KeyDifference difference) {
        return difference
                .blocker()
                .map(blocked -> ChangeTexts.blocked(blocked, texts))
                .orElseGet(() -> preview(difference.here()));
    }

    private String preview(Optional<KeyEntry> node) {
        return node.map(there -> {
                    Bytes bytes = there.value().orElse(Bytes.EMPTY);
                    String value = ByteKind.of(bytes) == ByteKind.TEXT
                                    || ByteKind.summary(bytes).isPresent()
                            ? TreeEntry.valuePreview(bytes)
                            : texts.get("differences.bytes");
                    String ttl = there.ttl().map(Durations::text).orElseGet(() -> texts.get("details.lease"));
                    return there.expires() ? value + " (" + ttl + ")" : value;
                })
                .orElse("");
    }

    private Optional<Row> selected() {
        return Optional.ofNullable(table.getSelectionModel().getSelectedItem());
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
            table.getItems().setAll(found.rows());
            double height = Math.clamp(found.rows().size() * ROW_HEIGHT + 44, 100, 240);
            table.setMinHeight(height);
            table.setPrefHeight(height);
        } else {
            summary.setText(texts.get("transfer.reading"));
            table.getItems().clear();
        }
    }

    private String counts(State.Found found) {
        return texts.get(
                "differences.counts",
                Stream.of(Kind.values())
                        .filter(kind -> found.count(kind) > 0)
                        .map(kind -> count(found, kind))
                        .collect(Collectors.joining(texts.get("differences.counts.between"))));
    }

    /** Describes the number of differences of a kind. For blocked keys, includes the reason for the first one. */
    private String count(State.Found found, Kind kind) {
        return texts.get(
                "differences.count." + kind,
                found.count(kind),
                found.rows().stream()
                        .map(Row::difference)
                        .filter(row -> row.kind() == kind && kind == Kind.BLOCKED)
                        .findFirst()
                        .map(this::here)
                        .orElse(""));
    }

    private void showSelected() {
        Optional<KeyDifference> difference = selected().map(Row::difference).filter(row -> row.kind() == Kind.CHANGED);
        Nodes.show(comparison, difference.isPresent());
        difference.ifPresent(row -> comparison.show(
                texts.get("differences.compare", row.key().toString()), value(row.here()), value(row.wanted())));
    }

    private static Bytes value(Optional<KeyEntry> node) {
        return node.flatMap(KeyEntry::value).orElse(Bytes.EMPTY);
    }

    /** Shows the kind of difference, with a check box if it can be applied. */
    private final class KindCell extends TableCell<Row, String> {
        private final CheckBox box = new CheckBox();
        private Optional<Row> shown = Optional.empty();

        @Override
        protected void updateItem(String text, boolean isEmpty) {
            super.updateItem(text, isEmpty);
            shown.ifPresent(row -> box.selectedProperty().unbindBidirectional(row.included()));
            shown = isEmpty
                    ? Optional.empty()
                    : Optional.ofNullable(getTableRow().getItem());
            setText(null);
            setGraphic(null);
            shown.ifPresent(row -> {
                if (!isSelectable) {
                    setText(text);
                } else if (row.difference().kind().isApplicable()) {
                    box.selectedProperty().bindBidirectional(row.included());
                    box.setText(text);
                    box.setFocusTraversable(false);
                    setGraphic(box);
                } else {
                    setText(text);
                    setGraphic(new IconView(row.difference().kind() == Kind.SAME ? Icon.CHECK : Icon.ERROR));
                }
            });
        }
    }
}
