package io.e3fx.app.keys.browser;

import io.e3fx.app.ui.Texts;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * A column's resize handle. Dragging or the arrow keys move it; a double click or Enter fits the column to its
 * contents.
 */
final class ColumnResizeHandle extends Region {

    /** The handle's width in pixels, large enough to hit with the mouse. */
    static final double WIDTH = 9;

    private static final double STEP = 10;

    private final Label label;
    private final ColumnsLine header;
    private final Consumer<Double> resize;
    private final Supplier<Double> contentWidth;

    /**
     * 1 if dragging to the right widens the column, and -1 if it narrows it. The name and the fields have their
     * handles on the right edge; all other columns have them on the left.
     */
    private final int direction;

    private double pressedAt;
    private double pressedWidth;

    /**
     * Creates the handle of a column.
     *
     * @param label the column's label in the header
     * @param header the header line, which has the same column widths as the rows
     * @param resize receives the requested width
     * @param contentWidth supplies the width that the column's contents need
     */
    ColumnResizeHandle(
            Label label,
            String title,
            ColumnsLine header,
            Consumer<Double> resize,
            Supplier<Double> contentWidth,
            Texts texts) {
        this.label = label;
        this.header = header;
        this.resize = resize;
        this.contentWidth = contentWidth;
        direction = label.equals(header.name()) || header.fields().contains(label) ? 1 : -1;
        getStyleClass().add("column-grip");
        setManaged(false);
        setFocusTraversable(true);
        setCursor(Cursor.H_RESIZE);
        setAccessibleRole(AccessibleRole.SLIDER);
        setAccessibleText(texts.get("directory.column.width", title));
        Tooltip.install(this, new Tooltip(texts.get("directory.column.resize")));
        addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
        addEventHandler(MouseEvent.MOUSE_DRAGGED, this::dragged);
        addEventHandler(MouseEvent.MOUSE_CLICKED, this::clicked);
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    Label label() {
        return label;
    }

    /** Fits the column to its contents, within its width limits. */
    void fit() {
        set(contentWidth.get());
    }

    /** Centres the handle in the gap at its column's edge. */
    void alignToColumn(double height) {
        setVisible(label.isVisible());
        double gap = header.getSpacing() / 2;
        double edge = direction > 0 ? label.getLayoutX() + label.getWidth() + gap : label.getLayoutX() - gap;
        resizeRelocate(Math.rint(edge - WIDTH / 2), 0, WIDTH, height);
    }

    private void set(double width) {
        resize.accept(Math.max(ColumnWidths.MIN_WIDTH, Math.min(width, header.maxColumnWidth(label))));
        notifyAccessibleAttributeChanged(AccessibleAttribute.VALUE);
    }

    private void pressed(MouseEvent press) {
        if (press.getButton() == MouseButton.PRIMARY) {
            requestFocus();
            pressedAt = press.getSceneX();
            pressedWidth = label.getWidth();
            press.consume();
        }
    }

    private void dragged(MouseEvent drag) {
        if (drag.isPrimaryButtonDown()) {
            set(pressedWidth + direction * (drag.getSceneX() - pressedAt));
            drag.consume();
        }
    }

    private void clicked(MouseEvent click) {
        if (click.getButton() == MouseButton.PRIMARY && click.getClickCount() == 2) {
            fit();
            click.consume();
        }
    }

    private void pressed(KeyEvent press) {
        switch (press.getCode()) {
            case LEFT -> set(label.getWidth() - direction * STEP);
            case RIGHT -> set(label.getWidth() + direction * STEP);
            case ENTER -> fit();
            default -> {
                return;
            }
        }
        press.consume();
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case VALUE -> label.getWidth();
            case MIN_VALUE -> ColumnWidths.MIN_WIDTH;
            case MAX_VALUE -> header.maxColumnWidth(label);
            case ORIENTATION -> Orientation.HORIZONTAL;
            default -> super.queryAccessibleAttribute(attribute, parameters);
        };
    }

    @Override
    public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
        switch (action) {
            case INCREMENT, BLOCK_INCREMENT -> set(label.getWidth() + STEP);
            case DECREMENT, BLOCK_DECREMENT -> set(label.getWidth() - STEP);
            default -> super.executeAccessibleAction(action, parameters);
        }
    }
}
