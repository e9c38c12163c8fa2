package io.e3fx.app.ui;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** A row that continues on the next line if its controls do not fit. Unlike in a flow pane, children can grow. */
public sealed class WrappingRow extends HBox permits PageHeader {

    /** A long text or a field shrinks to this width before the row wraps. */
    private static final double SHRUNK_WIDTH = 200;

    private static final double LINE_GAP = 6;

    private record Slot(Node child, double width) {}

    public WrappingRow(String styleClass, Node... children) {
        super(children);
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add(styleClass);
        setMinSize(0, USE_PREF_SIZE);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        double height = snappedTopInset() + snappedBottomInset() - LINE_GAP;
        for (List<Slot> line : lines(width < 0 ? prefWidth(-1) : width)) {
            height += height(line) + LINE_GAP;
        }
        return height;
    }

    @Override
    protected void layoutChildren() {
        double y = snappedTopInset() + Math.max(0, getHeight() - computePrefHeight(getWidth())) / 2;
        for (List<Slot> line : lines(getWidth())) {
            double x = snappedLeftInset();
            double height = height(line);
            for (Slot slot : line) {
                layoutInArea(slot.child(), x, y, slot.width(), height, 0, HPos.LEFT, VPos.CENTER);
                x += slot.width() + getSpacing();
            }
            y += height + LINE_GAP;
        }
    }

    private List<List<Slot>> lines(double width) {
        double available = width - snappedLeftInset() - snappedRightInset() + getSpacing();
        List<List<Slot>> lines = new ArrayList<>();
        List<Node> line = new ArrayList<>();
        double free = available;
        for (Node child : getManagedChildren()) {
            double needed = leastWidth(child) + getSpacing();
            if (needed > free && !line.isEmpty()) {
                lines.add(distribute(line, free));
                line.clear();
                free = available;
            }
            line.add(child);
            free -= needed;
        }
        lines.add(distribute(line, free));
        return lines;
    }

    /** Gives a line's free width to the children that have shrunk, and the rest to the first one that grows. */
    private List<Slot> distribute(List<Node> line, double free) {
        double missing = line.stream().mapToDouble(this::shrinkage).sum();
        double restoredShare = missing > 0 ? Math.clamp(free / missing, 0, 1) : 0;
        double rest = Math.max(0, free - missing);
        List<Slot> slots = new ArrayList<>();
        for (Node child : line) {
            double growth = getHgrow(child) == Priority.ALWAYS ? rest : 0;
            rest -= growth;
            slots.add(new Slot(child, leastWidth(child) + shrinkage(child) * restoredShare + growth));
        }
        return slots;
    }

    private double leastWidth(Node child) {
        return snapSizeX(Math.max(child.minWidth(-1), Math.min(child.prefWidth(-1), SHRUNK_WIDTH)));
    }

    private double shrinkage(Node child) {
        return Math.max(0, snapSizeX(child.prefWidth(-1)) - leastWidth(child));
    }

    private double height(List<Slot> line) {
        return snapSizeY(line.stream()
                .mapToDouble(slot -> slot.child().prefHeight(slot.width()))
                .max()
                .orElse(0));
    }
}
