package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.ui.Nodes;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;

/**
 * One line of a directory's table. The layout is independent of the labels' contents, so columns align across lines of
 * equal width. Confined to the FX thread.
 */
class ColumnsLine extends HBox {

    private final Label name = Nodes.label("", "child-name");
    private final Label value = Nodes.label("", "child-value");
    private final Label ttl = Nodes.label("", "child-number");
    private final Label modified = Nodes.label("", "child-number");
    private ColumnWidths columns = ColumnWidths.defaults();

    ColumnsLine(String styleClass) {
        getStyleClass().add(styleClass);
        getChildren().addAll(name, value, ttl, modified);
    }

    final Label value() {
        return value;
    }

    final Label label(Column column) {
        return switch (column) {
            case NAME -> name;
            case TTL -> ttl;
            case MODIFIED -> modified;
        };
    }

    final void setColumnWidths(ColumnWidths next) {
        if (!next.equals(columns)) {
            columns = next;
            requestLayout();
        }
    }

    /** The width that the column needs to show this line's content in full. */
    final double contentWidth(Column column) {
        Label label = label(column);
        Text text = new Text(label.getText());
        text.setFont(label.getFont());
        Node graphic = label.getGraphic();
        double beside = graphic == null ? 0 : graphic.getLayoutBounds().getWidth() + label.getGraphicTextGap();
        return Math.ceil(
                text.getLayoutBounds().getWidth() + beside + label.snappedLeftInset() + label.snappedRightInset() + 1);
    }

    /** The largest width for the column that still leaves the value column its minimum. */
    final double maxColumnWidth(Column column) {
        double spare = Math.max(0, value.getWidth() - value.minWidth(-1));
        return Math.min(ColumnWidths.MAX_WIDTH, label(column).getWidth() + spare);
    }

    @Override
    protected void layoutChildren() {
        double left = snappedLeftInset();
        double available = getWidth() - left - snappedRightInset() - 3 * getSpacing();
        double ttlWidth = width(Column.TTL);
        double modifiedWidth = width(Column.MODIFIED);
        double shared = Math.max(0, available - ttlWidth - modifiedWidth);
        double preferred = name.prefWidth(-1);
        double styled = preferred + (shared - preferred - value.prefWidth(-1)) / 2;
        double wanted = columns.width(Column.NAME).orElse(styled);
        double nameWidth = Math.max(name.minWidth(-1), Math.min(wanted, shared - value.minWidth(-1)));
        double at = place(name, left, nameWidth);
        at = place(value, at, Math.max(0, shared - nameWidth));
        at = place(ttl, at, ttlWidth);
        place(modified, at, modifiedWidth);
    }

    private double width(Column column) {
        Label label = label(column);
        return columns.width(column).orElseGet(() -> label.prefWidth(-1));
    }

    private double place(Label label, double at, double width) {
        double from = Math.rint(at);
        label.resizeRelocate(from, 0, Math.max(0, Math.rint(at + width) - from), getHeight());
        return at + width + getSpacing();
    }
}
