package io.e3fx.app.ui;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * A row that omits its least important parts while it is too narrow. It owns the visibility of its parts, so hide one
 * with {@link Node#setManaged}. A {@link Nodes#spacer} gets the free width.
 */
public final class ShrinkingRow extends HBox {

    private List<Node> optional = List.of();
    private List<Node> yielding = List.of();
    private double reservedWidth;

    public ShrinkingRow(String styleClass, Node... parts) {
        super(parts);
        getStyleClass().add(styleClass);
        setMinWidth(0);
        for (Node part : parts) {
            part.managedProperty().subscribe(part::setVisible);
        }
    }

    /** Sets the parts that may be omitted, the least important one first. */
    public void setOptional(List<Node> parts) {
        if (!parts.equals(optional)) {
            optional = List.copyOf(parts);
            requestLayout();
        }
    }

    /** Omits these parts first, in this order, while less than {@code width} is free. No other part yields for that. */
    public void reserve(double width, List<Node> parts) {
        if (width != reservedWidth || !parts.equals(yielding)) {
            reservedWidth = width;
            yielding = List.copyOf(parts);
            requestLayout();
        }
    }

    @Override
    protected void layoutChildren() {
        List<Node> parts = getManagedChildren();
        double width = getWidth() - snappedLeftInset() - snappedRightInset();
        List<Node> kept = new ArrayList<>(parts);
        for (Node part : yielding) {
            if (widthOf(kept) + reservedWidth > width) {
                kept.remove(part);
            }
        }
        for (Node part : optional) {
            if (widthOf(kept) > width) {
                kept.remove(part);
            }
        }
        parts.forEach(part -> part.setVisible(kept.contains(part)));
        place(kept, width - widthOf(kept));
    }

    /** If {@code freeWidth} is negative, the parts shrink as far as their minimum widths allow. */
    private void place(List<Node> parts, double freeWidth) {
        double slack = parts.stream().mapToDouble(this::slackOf).sum();
        double shrinkage = freeWidth < 0 && slack > 0 ? Math.min(1, -freeWidth / slack) : 0;
        double height = getHeight() - snappedTopInset() - snappedBottomInset();
        double x = snappedLeftInset();
        for (Node part : parts) {
            double width = snapSizeX(part.prefWidth(-1) - shrinkage * slackOf(part));
            if (getHgrow(part) == Priority.ALWAYS) {
                width += Math.max(0, freeWidth);
            }
            layoutInArea(part, x, snappedTopInset(), width, height, 0, null, true, false, HPos.LEFT, VPos.CENTER);
            x += width + snapSpaceX(getSpacing());
        }
    }

    private double slackOf(Node part) {
        return Math.max(0, part.prefWidth(-1) - part.minWidth(-1));
    }

    private double widthOf(List<Node> parts) {
        double gaps = snapSpaceX(getSpacing()) * (parts.size() - 1);
        return gaps
                + parts.stream()
                        .mapToDouble(part -> snapSizeX(part.prefWidth(-1)))
                        .sum();
    }
}
