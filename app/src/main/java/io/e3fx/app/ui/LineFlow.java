package io.e3fx.app.ui;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import javafx.beans.property.Property;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.css.CssMetaData;
import javafx.css.Styleable;
import javafx.css.StyleableProperty;
import javafx.css.StyleablePropertyFactory;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import org.jspecify.annotations.Nullable;

/**
 * A virtualized list whose layout cost does not depend on the number of lines. JavaFX's own lists visit every line
 * above the first visible one. This list need not, because all lines have the same height, set by the CSS property
 * {@code -e3-line-height}. Confined to the FX thread.
 *
 * @param <C> the cell type
 */
public abstract class LineFlow<C extends Region> extends Region {

    private static final double PREFERRED_WIDTH = 250;
    private static final double PREFERRED_HEIGHT = 400;

    /** The line height if CSS sets none. */
    private static final double LINE_HEIGHT = 28;

    private static final StyleablePropertyFactory<LineFlow<?>> STYLES =
            new StyleablePropertyFactory<>(Region.getClassCssMetaData());

    private final StyleableProperty<Number> styledHeight;
    private final List<C> cells = new ArrayList<>();
    private final ScrollBar bar = new ScrollBar();
    private final Rectangle clip = new Rectangle();
    private final ReadOnlyDoubleWrapper barWidth = new ReadOnlyDoubleWrapper();
    private double lineHeight = LINE_HEIGHT;

    /** How far the list is scrolled, in pixels. */
    private double top;

    private boolean isSettingBar;

    // "this" escapes only to objects that do not use it until the list is in a window.
    @SuppressWarnings("this-escape")
    protected LineFlow() {
        styledHeight = STYLES.createStyleableNumberProperty(
                this, "lineHeight", "-e3-line-height", flow -> flow.styledHeight, LINE_HEIGHT);
        if (styledHeight instanceof Property<?> height) {
            height.subscribe(this::changeHeight);
        }
        setFocusTraversable(true);
        setClip(clip);
        bar.setOrientation(Orientation.VERTICAL);
        bar.setMax(1);
        bar.setManaged(false);
        bar.valueProperty().subscribe((_, value) -> {
            if (!isSettingBar) {
                scrollTo(value.doubleValue() * maxTop());
            }
        });
        // Mouse events on the scroll bar must not reach the list's handlers.
        bar.addEventHandler(MouseEvent.ANY, MouseEvent::consume);
        addEventHandler(ScrollEvent.SCROLL, this::scrolled);
        addEventHandler(MouseEvent.MOUSE_PRESSED, _ -> requestFocus());
    }

    protected abstract int lineCount();

    /** Creates a reusable cell. */
    protected abstract C newCell();

    /** Updates the cell to show the line at the given index. */
    protected abstract void fill(C cell, int index);

    /** Called before the lines are laid out, once the size is known. */
    protected void aboutToLayOut() {}

    /**
     * Updates the list after its lines have changed. The first visible line that still exists keeps its position on
     * screen.
     *
     * @param newIndex maps a line's old index to its new one, or to a negative number if it was removed
     */
    protected final void linesChanged(int countBefore, IntUnaryOperator newIndex) {
        int first = (int) (top / lineHeight);
        int last = Math.min(first + visibleLineCount(), countBefore - 1);
        for (int index = first; index <= last; index++) {
            int now = newIndex.applyAsInt(index);
            if (now >= 0) {
                top += (now - index) * lineHeight;
                break;
            }
        }
        scrollTo(top);
        if (countBefore != lineCount()) {
            notifyAccessibleAttributeChanged(AccessibleAttribute.ROW_COUNT);
        }
    }

    /**
     * Scrolls the line into view. If the line was far off screen, it is placed a third of the viewport's height below
     * the top.
     */
    protected final void scrollIntoView(int index) {
        double from = index * lineHeight;
        double bottom = top + getHeight();
        double next = top;
        if (from < top - 2 * lineHeight || from > bottom + lineHeight) {
            next = from - getHeight() / 3;
        } else if (from < top) {
            next = from;
        } else if (from + lineHeight > bottom) {
            next = from + lineHeight - getHeight();
        }
        scrollTo(next);
    }

    protected final double offsetPixels() {
        return top;
    }

    protected final boolean isAtTop() {
        return top == 0;
    }

    public final void scrollBy(double pixels) {
        scrollTo(top + pixels);
    }

    /** The number of whole lines that fit in the viewport; at least 1. */
    public final int visibleLineCount() {
        return Math.max(1, (int) (getHeight() / lineHeight));
    }

    /** The index of the line at this y coordinate. Out of range if {@code y} is below the last line. */
    protected final int indexAt(double y) {
        return Math.max(0, (int) ((top + y) / lineHeight));
    }

    protected final double lineHeight() {
        return lineHeight;
    }

    /** The width of the scroll bar; 0 while all lines are visible. */
    public final ReadOnlyDoubleProperty barWidthProperty() {
        return barWidth.getReadOnlyProperty();
    }

    /** Redraws the visible lines. */
    public final void refresh() {
        requestLayout();
    }

    public final List<C> cells() {
        return cells.stream().filter(Region::isVisible).toList();
    }

    /** The cell at a mouse event's position. */
    public final Optional<C> cellAt(MouseEvent event) {
        return cells().stream()
                .filter(cell ->
                        cell.getLayoutBounds().contains(cell.sceneToLocal(event.getSceneX(), event.getSceneY())))
                .findFirst();
    }

    /** The visible cells; none while the list or one of its ancestors is hidden. */
    public final List<C> showingCells() {
        return getScene() == null || Nodes.isHidden(this) ? List.of() : cells();
    }

    /** Marks only this list for layout, not its ancestors. */
    @Override
    public final void requestLayout() {
        setNeedsLayout(true);
    }

    @Override
    protected final double computePrefWidth(double height) {
        return PREFERRED_WIDTH;
    }

    @Override
    protected final double computePrefHeight(double width) {
        return PREFERRED_HEIGHT;
    }

    @Override
    protected final void layoutChildren() {
        if (getHeight() > 0) {
            aboutToLayOut();
        }
        top = Math.clamp(top, 0, maxTop());
        clip.setWidth(getWidth());
        clip.setHeight(getHeight());
        barWidth.set(layoutBar());
        double width = getWidth() - barWidth.get();
        int first = (int) (top / lineHeight);
        int count = (int) Math.ceil(getHeight() / lineHeight) + 1;
        while (cells.size() < Math.min(count, lineCount())) {
            C cell = newCell();
            cell.setManaged(false);
            cells.add(cell);
        }
        // Assign cells by index modulo the cell count, so that a line keeps its cell while the list is scrolled.
        for (int index = first; index < first + cells.size(); index++) {
            C cell = cells.get(index % cells.size());
            boolean isShown = index < lineCount() && index < first + count;
            cell.setVisible(isShown);
            if (isShown) {
                fill(cell, index);
                attach(cell);
                cell.resize(Math.max(0, width), lineHeight);
                // Relocating a cell would have all ancestors laid out again in the next frame.
                cell.setTranslateY(Math.floor(index * lineHeight - top));
            }
        }
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case ROW_COUNT, ITEM_COUNT -> lineCount();
            case VERTICAL_SCROLLBAR -> bar;
            default -> super.queryAccessibleAttribute(attribute, parameters);
        };
    }

    public static List<CssMetaData<? extends Styleable, ?>> getClassCssMetaData() {
        return STYLES.getCssMetaData();
    }

    @Override
    public final List<CssMetaData<? extends Styleable, ?>> getCssMetaData() {
        return getClassCssMetaData();
    }

    /**
     * Applies a new line height from CSS, keeping the same line at the top. The height is rounded to whole pixels to
     * keep text sharp.
     */
    private void changeHeight() {
        double next = Math.max(1, Math.rint(styledHeight.getValue().doubleValue()));
        top = top / lineHeight * next;
        lineHeight = next;
        requestLayout();
    }

    /** Adds a new cell below the scroll bar. It is filled first, so that JavaFX styles it only once. */
    private void attach(C cell) {
        if (cell.getParent() == null) {
            getChildren().add(getChildren().size() - (bar.getParent() == null ? 0 : 1), cell);
            cell.applyCss();
        }
    }

    private double layoutBar() {
        double maxOffset = maxTop();
        bar.setVisible(maxOffset > 0);
        if (maxOffset <= 0) {
            return 0;
        }
        if (bar.getParent() == null) {
            getChildren().add(bar);
            bar.applyCss();
        }
        isSettingBar = true;
        bar.setVisibleAmount(getHeight() / (lineCount() * lineHeight));
        bar.setUnitIncrement(lineHeight / maxOffset);
        bar.setBlockIncrement(getHeight() / maxOffset);
        bar.setValue(top / maxOffset);
        isSettingBar = false;
        double width = bar.prefWidth(-1);
        bar.resizeRelocate(getWidth() - width, 0, width, getHeight());
        return width;
    }

    private double maxTop() {
        return Math.max(0, lineCount() * lineHeight - getHeight());
    }

    private void scrollTo(double pixels) {
        top = Math.clamp(pixels, 0, maxTop());
        requestLayout();
    }

    private void scrolled(ScrollEvent scroll) {
        scrollBy(-scroll.getDeltaY());
        scroll.consume();
    }
}
