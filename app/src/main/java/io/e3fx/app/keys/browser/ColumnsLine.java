package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.ui.Nodes;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;

/**
 * One line of a directory's table. The layout is independent of the labels' contents, so columns align across lines of
 * equal width. Confined to the FX thread.
 */
class ColumnsLine extends HBox {

    private final SiblingName name = new SiblingName("child-name");
    private final Label value = Nodes.label("", "child-value");
    private final List<Label> fields = new ArrayList<>();
    private final Label size = Nodes.label("", "child-number", "child-size");
    private final Label ttl = Nodes.label("", "child-number");
    private final Label modified = Nodes.label("", "child-number", "child-revision");
    private ColumnWidths columns = ColumnWidths.defaults();

    ColumnsLine(String styleClass) {
        getStyleClass().add(styleClass);
        getChildren().addAll(name, value, size, ttl, modified);
    }

    final SiblingName name() {
        return name;
    }

    /** The labels of the field columns, which replace the value column. */
    final List<Label> fields() {
        return fields;
    }

    final void showFields(List<String> texts) {
        while (fields.size() > texts.size()) {
            getChildren().remove(fields.removeLast());
        }
        while (fields.size() < texts.size()) {
            Label field = Nodes.label("", "child-field");
            fields.add(field);
            getChildren().add(1 + fields.size(), field);
            field.applyCss();
        }
        for (int i = 0; i < texts.size(); i++) {
            fields.get(i).setText(texts.get(i));
        }
        value.setVisible(texts.isEmpty());
    }

    final Label value() {
        return value;
    }

    final Label label(Column column) {
        return switch (column) {
            case NAME -> name;
            case SIZE -> size;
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
        Text text = new Text(column == Column.NAME && !name.name().isEmpty() ? name.name() : label.getText());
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
        double available = getWidth() - left - snappedRightInset() - 4 * getSpacing();
        double shared = Math.max(0, available - width(Column.SIZE) - width(Column.TTL) - width(Column.MODIFIED));
        double preferred = Math.max(0, name.getPrefWidth());
        double styled = fields.isEmpty()
                ? preferred + (shared - preferred - Math.max(0, value.getPrefWidth())) / 2
                : Math.max(preferred, shared / (fields.size() + 1));
        // The value gives way before the name does.
        double wanted = columns.width(Column.NAME).orElse(Math.max(preferred, styled));
        double nameWidth = Math.max(name.minWidth(-1), Math.min(wanted, shared - value.minWidth(-1)));
        double at = place(name, left, nameWidth);
        double valueWidth = Math.max(0, shared - nameWidth);
        double fieldAt = at;
        for (Label field : fields) {
            fieldAt = place(field, fieldAt, Math.max(0, (valueWidth + getSpacing()) / fields.size() - getSpacing()));
        }
        at = place(value, at, valueWidth);
        at = place(size, at, width(Column.SIZE));
        at = place(ttl, at, width(Column.TTL));
        place(modified, at, width(Column.MODIFIED));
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
