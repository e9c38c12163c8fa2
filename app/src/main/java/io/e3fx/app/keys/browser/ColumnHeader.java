package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.TableOrder;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.util.Subscription;

/** The column headers of a directory's table, with their resize handles. A click on one sorts by it. */
final class ColumnHeader extends HBox {

    private final ChildTable table;
    private final ObjectProperty<ColumnWidths> columns;
    private final DirectoryTableViewModel model;
    private final Texts texts;
    private final Names names = new Names();
    private final Hyperlink offer;
    private final List<ColumnResizeHandle> resizeHandles = new ArrayList<>();

    /** The last field has no handle, because it takes the remaining space. */
    private final List<ColumnResizeHandle> fieldHandles = new ArrayList<>();

    private final Map<String, Double> fieldWidths = new HashMap<>();
    private List<String> shownFields = List.of();

    /** The widths that fit the shown directory. They would cut off the contents of others, so they are not stored. */
    private Optional<ColumnWidths> fitted = Optional.empty();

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
        offer = new Hyperlink(texts.get("directory.fields.offer"));
        offer.setId("directory-offer-columns");
        // The Columns button is the keyboard's way to the same menu.
        offer.setFocusTraversable(false);
        names.value().setContentDisplay(ContentDisplay.RIGHT);
        for (Column column : Column.values()) {

            ColumnResizeHandle grip = new ColumnResizeHandle(
                    names.label(column),
                    texts.get("directory.column." + column),
                    names,
                    width -> resize(column, width),
                    () -> contentWidth(line -> line.label(column)),
                    texts);
            resizeHandles.add(grip);
        }
        names.getChildren().addAll(resizeHandles);
        Region aboveBar = new Region();
        aboveBar.minWidthProperty().bind(table.barWidthProperty());
        getChildren().addAll(Nodes.grow(names), aboveBar);
    }

    /**
     * Marks all ancestors first. The scroll bar's width changes during a layout, and an ordinary request then ends at an
     * ancestor that is being laid out. JavaFX would never lay out this header or the table beside it again.
     */
    @Override
    public void requestLayout() {
        setNeedsLayout(true);
        super.requestLayout();
    }

    /** Sets what the link beside "Value" does. It appears if most rows have settings. */
    void setOnOffer(Consumer<Node> action) {
        offer.setOnAction(_ -> {
            offer.setVisited(false);
            action.accept(offer);
        });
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
        if (!model.fields().equals(shownFields)) {
            showFields(model.fields());
        }
        boolean offersColumns = shownFields.isEmpty() && model.seemsToHaveSettings(table.firstIndex());
        names.value().setGraphic(offersColumns ? offer : null);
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

    private void showFields(List<String> paths) {
        shownFields = paths;
        names.showFields(paths);
        names.getChildren().removeAll(fieldHandles);
        fieldHandles.clear();
        for (int i = 0; i < paths.size() - 1; i++) {
            fieldHandles.add(fieldHandle(i, paths.get(i)));
        }
        names.getChildren().addAll(fieldHandles);
        applyWidths();
    }

    private ColumnResizeHandle fieldHandle(int index, String path) {
        return new ColumnResizeHandle(
                names.fields().get(index),
                path,
                names,
                width -> {
                    fieldWidths.put(path, width);
                    applyWidths();
                },
                () -> contentWidth(line -> line.fields().get(index)),
                texts);
    }

    Subscription follow() {
        return columns.subscribe(_ -> applyWidths());
    }

    private void resize(Column column, double width) {
        if (fitted.isPresent()) {
            fitted = Optional.of(fitted.get().with(column, width));
            applyWidths();
        } else {
            columns.set(columns.get().with(column, width));
        }
    }

    /** Returns to the stored widths. */
    void forgetFit() {
        fitted = Optional.empty();
        applyWidths();
    }

    private void applyWidths() {
        Map<Integer, Double> byIndex = new HashMap<>();
        for (int i = 0; i < fieldHandles.size(); i++) {
            Double width = fieldWidths.get(shownFields.get(i));
            if (width != null) {
                byIndex.put(i, width);
            }
        }
        ColumnWidths widths = fitted.orElseGet(columns::get);
        names.setColumnWidths(widths, byIndex);
        table.setColumnWidths(widths, byIndex);
    }

    /** Fits each column to its visible contents. */
    void fit() {
        if (table.cells().isEmpty()) {
            return;
        }
        fitted = fitted.or(() -> Optional.of(columns.get()));
        Stream.concat(resizeHandles.reversed().stream(), fieldHandles.stream()).forEach(grip -> {
            grip.fit();
            layout();
        });
    }

    /** Restores the stylesheet's column widths. */
    void reset() {
        fieldWidths.clear();
        columns.set(ColumnWidths.defaults());
        forgetFit();
    }

    private double contentWidth(Function<ColumnsLine, Label> label) {
        return Stream.<ColumnsLine>concat(Stream.of(names), table.cells().stream())
                .mapToDouble(line -> line.contentWidth(label.apply(line)))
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
            fieldHandles.forEach(grip -> grip.alignToColumn(getHeight()));
        }
    }
}
