package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.ui.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;

/**
 * One line of a directory's table. The layout is independent of the labels' contents, so columns align across lines of
 * equal width. Confined to the FX thread.
 */
class ColumnsLine extends HBox {

    /** A narrower line omits the size and the revision, which the Details pane has too. */
    private static final double MIN_FULL_WIDTH = 480;

    private final SiblingName name = new SiblingName("child-name");
    private final Label value = Nodes.label("", "child-value");
    private final List<Label> fields = new ArrayList<>();
    private final Label size = Nodes.label("", "child-number", "child-size");
    private final Label ttl = Nodes.label("", "child-number");
    private final Label modified = Nodes.label("", "child-number", "child-revision");
    private ColumnWidths columns = ColumnWidths.defaults();

    /** The widths that the user has set, by the index of the field. */
    private Map<Integer, Double> fieldWidths = Map.of();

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

    final void setColumnWidths(ColumnWidths next, Map<Integer, Double> nextFields) {
        if (!next.equals(columns) || !nextFields.equals(fieldWidths)) {
            columns = next;
            fieldWidths = nextFields;
            requestLayout();
        }
    }

    /** The width that the column needs to show this line's content in full. */
    final double contentWidth(Label label) {
        Text text = new Text(label.equals(name) && !name.name().isEmpty() ? name.name() : label.getText());
        text.setFont(label.getFont());
        Node graphic = label.getGraphic();
        double beside = graphic == null ? 0 : graphic.getLayoutBounds().getWidth() + label.getGraphicTextGap();
        return Math.ceil(
                text.getLayoutBounds().getWidth() + beside + label.snappedLeftInset() + label.snappedRightInset() + 1);
    }

    /** The largest width for the label's column that still leaves the value, or the other fields, their minimum. */
    final double maxColumnWidth(Label label) {
        if (fields.contains(label)) {
            double rest = value.getLayoutX() + value.getWidth() - label.getLayoutX();
            return maxFieldWidth(fields.indexOf(label), rest);
        }
        double spare = Math.max(0, value.getWidth() - value.minWidth(-1));
        return Math.min(ColumnWidths.MAX_WIDTH, label.getWidth() + spare);
    }

    private double maxFieldWidth(int index, double rest) {
        return rest - (fields.size() - 1 - index) * (ColumnWidths.MIN_WIDTH + getSpacing());
    }

    /** A field without a width shares the rest equally with those after it. */
    private double fieldWidth(int index, double rest) {
        double share = Math.max(0, (rest + getSpacing()) / (fields.size() - index) - getSpacing());
        return Math.min(fieldWidths.getOrDefault(index, share), Math.max(share, maxFieldWidth(index, rest)));
    }

    @Override
    protected void layoutChildren() {
        double left = snappedLeftInset();
        boolean isFull = getWidth() >= MIN_FULL_WIDTH;
        size.setVisible(isFull);
        modified.setVisible(isFull);
        double available = getWidth() - left - snappedRightInset() - (isFull ? 4 : 2) * getSpacing();
        double shared = Math.max(0, available - width(Column.SIZE) - width(Column.TTL) - width(Column.MODIFIED));
        double preferred = isFull ? Math.max(0, name.getPrefWidth()) : shared / 2;
        double styled = fields.isEmpty()
                ? preferred + (shared - preferred - Math.max(0, value.getPrefWidth())) / 2
                : Math.max(preferred, shared / (fields.size() + 1));
        // The value gives way before the name does.
        double wanted = columns.width(Column.NAME).orElse(Math.max(preferred, styled));
        double nameWidth = Math.max(name.minWidth(-1), Math.min(wanted, shared - value.minWidth(-1)));
        double at = place(name, left, nameWidth);
        double valueWidth = Math.max(0, shared - nameWidth);
        double fieldAt = at;
        for (int i = 0; i < fields.size(); i++) {
            fieldAt = place(fields.get(i), fieldAt, fieldWidth(i, at + valueWidth - fieldAt));
        }
        at = place(value, at, valueWidth);
        if (isFull) {
            at = place(size, at, width(Column.SIZE));
        }
        at = place(ttl, at, width(Column.TTL));
        place(modified, at, width(Column.MODIFIED));
    }

    private double width(Column column) {
        Label label = label(column);
        return label.isVisible() ? columns.width(column).orElseGet(() -> label.prefWidth(-1)) : 0;
    }

    private double place(Label label, double at, double width) {
        double from = Math.rint(at);
        label.resizeRelocate(from, 0, Math.max(0, Math.rint(at + width) - from), getHeight());
        return at + width + getSpacing();
    }
}
