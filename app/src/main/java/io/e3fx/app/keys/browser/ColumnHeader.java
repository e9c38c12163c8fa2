package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.ContextMenu;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.util.Subscription;

/** The column headers of a directory's table, with their resize handles. */
final class ColumnHeader extends HBox {

    private final ChildTable table;
    private final ObjectProperty<ColumnWidths> columns;
    private final Names names = new Names();
    private final List<ColumnResizeHandle> resizeHandles = new ArrayList<>();

    /**
     * Creates the header of a table.
     *
     * @param columns the widths, shared with the table
     */
    ColumnHeader(ChildTable table, ObjectProperty<ColumnWidths> columns, Texts texts) {
        this.table = table;
        this.columns = columns;
        getStyleClass().add("child-header");
        names.value().setText(texts.get("directory.column.VALUE"));
        for (Column column : Column.values()) {
            names.label(column).setText(texts.get("directory.column." + column));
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
        setOnContextMenuRequested(request -> {
            new ContextMenu(
                            Nodes.menuItem(texts.get("menu.fitColumns"), this::fit),
                            Nodes.menuItem(texts.get("menu.resetColumns"), this::reset))
                    .show(getScene().getWindow(), request.getScreenX(), request.getScreenY());
            request.consume();
        });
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
