package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.TableOrder;
import io.e3fx.app.ui.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Cursor;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.util.Subscription;

/** The column headers of a directory's table, with their resize handles. A click on one sorts by it. */
final class ColumnHeader extends HBox {

    private final ChildTable table;
    private final ObjectProperty<ColumnWidths> columns;
    private final DirectoryTableViewModel model;
    private final Texts texts;
    private final Names names = new Names();
    private final List<ColumnResizeHandle> resizeHandles = new ArrayList<>();

    /**
     * Creates the header of a table.
     *
     * @param columns the widths, shared with the table
     */
    ColumnHeader(ChildTable table, DirectoryTableViewModel model, ObjectProperty<ColumnWidths> columns, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.table = table;
        this.columns = columns;
        getStyleClass().add("child-header");
        names.value().setText(texts.get("directory.column.VALUE"));
        for (Column column : Column.values()) {

            ColumnResizeHandle grip = new ColumnResizeHandle(
                    column,
                    names,
                    width -> columns.set(columns.get().with(column, width)),
                    () -> contentWidth(column),
                    texts);
            resizeHandles.add(grip);
        }
        names.getChildren().addAll(resizeHandles);
        HBox.setHgrow(names, Priority.ALWAYS);
        Region aboveBar = new Region();
        aboveBar.minWidthProperty().bind(table.barWidthProperty());
        getChildren().addAll(names, aboveBar);
    }

    /** The sortable columns from left to right. */
    List<TableOrder.By> sortable() {
        List<TableOrder.By> all = new ArrayList<>(List.of(TableOrder.Property.values()));
        all.addAll(1, model.fields().stream().map(TableOrder.Field::new).toList());
        return all;
    }

    String title(TableOrder.By by) {
        return switch (by) {
            case TableOrder.Property property -> texts.get("directory.column." + property);
            case TableOrder.Field(String path) -> path;
        };
    }

    /** Shows the fields, and an arrow in the column by which the rows are really sorted. */
    void update() {
        names.showFields(model.fields());
        for (TableOrder.By by : sortable()) {
            Label label = switch (by) {
                case TableOrder.Property property -> names.label(Column.valueOf(property.name()));
                case TableOrder.Field(String path) ->
                    names.fields().get(model.fields().indexOf(path));
            };
            Optional<TableOrder> order = model.order()
                    .filter(selected ->
                            selected.by().equals(by) && model.status() == DirectoryTableViewModel.Status.SORTED);
            label.setText(title(by)
                    + order.map(selected -> selected.isDescending() ? " \u2193" : " \u2191")
                            .orElse(""));
            label.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
            label.setCursor(Cursor.HAND);
            label.setOnMouseClicked(click -> {
                if (click.getButton() == MouseButton.PRIMARY) {
                    model.cycleOrder(by);
                }
            });
        }
    }

    Subscription follow() {
        return columns.subscribe(now -> {
            names.setColumnWidths(now);
            table.setColumnWidths(now);
        });
    }

    /** Fits each column to its visible contents. */
    void fit() {
        if (table.cells().isEmpty()) {
            return;
        }
        resizeHandles.reversed().forEach(grip -> {
            grip.fit();
            layout();
        });
    }

    /** Restores the stylesheet's column widths. */
    void reset() {
        columns.set(ColumnWidths.defaults());
    }

    private double contentWidth(Column column) {
        return DoubleStream.concat(
                        DoubleStream.of(names.contentWidth(column)),
                        table.cells().stream().mapToDouble(row -> row.contentWidth(column)))
                .max()
                .orElse(ColumnWidths.MIN_WIDTH);
    }

    /** The header line, which positions the resize handles at its column edges. */
    private final class Names extends ColumnsLine {
        Names() {
            super("child-names");
        }

        @Override
        protected void layoutChildren() {
            super.layoutChildren();
            resizeHandles.forEach(grip -> grip.alignToColumn(getHeight()));
        }
    }
}
