package io.e3fx.app.ui.text;

import io.e3fx.app.ui.NextFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Text;

/** Renders the visible rows of a text with syntax colours, highlights and the cursor. Confined to the FX thread. */
final class TextPage extends Pane {

    /** The padding on each side of the line numbers. */
    static final double PAD = 6;

    /** The room for a fold's arrow, after the line numbers. */
    static final double ARROW_WIDTH = 12;

    private static final double CARET_WIDTH = 1.6;

    /**
     * The maximum number of text runs (pieces of text with one style) to lay out per frame. Rows beyond this limit are
     * shown without colours until a later frame.
     */
    private static final int MAX_RUNS_PER_FRAME = 250;

    /**
     * The visible part of the text and its geometry.
     *
     * @param gutterWidth the width of the line number column
     * @param scrollX the horizontal scroll offset in pixels
     * @param textWidth the width available for the text
     */
    record Viewport(
            Rows rows, Scroll scroll, FontMetrics metrics, double gutterWidth, double scrollX, double textWidth) {}

    /** The x coordinate at which the text starts. */
    static double textX(double gutterWidth) {
        return gutterWidth + 1.5 * PAD;
    }

    /** Whether the view has the focus and, if so, whether it is editable. */
    enum Focus {
        AWAY,
        READING,
        TYPING
    }

    private final List<String> pseudoClasses;
    private final Rectangle clip = new Rectangle();
    private final Rectangle caretLine = new Rectangle();
    private final Rectangle caret = new Rectangle();
    private final List<RowView> pool = new ArrayList<>();
    private final Map<Optional<String>, Text> samples = new HashMap<>();
    private final CursorBlink blink = new CursorBlink(caret);
    private final NextFrame colouring;
    private final MarkLayer markLayer = new MarkLayer(this::row);
    private Marks marks = Marks.NONE;
    private Spans colours = Spans.none();
    private Spans found = Spans.none();
    private int currentFound = -1;

    /**
     * Creates an empty page.
     *
     * @param pseudoClasses the pseudo-class for each kind of span
     * @param again requests another rendering pass, to finish deferred colouring
     */
    TextPage(List<String> pseudoClasses, Runnable again) {
        this.pseudoClasses = List.copyOf(pseudoClasses);
        colouring = new NextFrame(again);
        caretLine.getStyleClass().add("caret-line");
        caret.getStyleClass().add("text-caret");
        for (Rectangle part : List.of(caretLine, caret)) {
            part.setManaged(false);
        }
        setManaged(false);
        setClip(clip);
        setMouseTransparent(true);
        getChildren().add(caretLine);
        getChildren().addAll(markLayer.nodes());
        getChildren().add(caret);
    }

    void colour(Spans parts) {
        colours = parts;
    }

    void mark(Marks next) {
        marks = next;
    }

    void highlightMatches(Spans parts, int current) {
        found = parts;
        currentFound = current;
    }

    /** Moves the syntax colours, marks and search highlights so that they match the edited text. */
    void follow(Edit edit) {
        colours = colours.after(edit);
        marks = marks.after(edit);
        found = found.after(edit);
        currentFound = -1;
    }

    /** Sets the size of the visible area. */
    void clip(double width, double height) {
        clip.setWidth(width);
        clip.setHeight(height);
    }

    void stop() {
        blink.stop();
        colouring.stop();
    }

    /** Returns the view of a row, which must be visible. */
    RowView row(int row) {
        return pool.get(row % pool.size());
    }

    /** The screen position of the bottom of the cursor. */
    Point2D caretOnScreen() {
        Bounds bounds = caret.localToScreen(caret.getBoundsInLocal());
        return bounds == null ? Point2D.ZERO : new Point2D(bounds.getMinX(), bounds.getMaxY());
    }

    /**
     * Renders the visible rows.
     *
     * @param uncommitted the input method's text, which {@code state} already contains
     */
    void show(Viewport viewport, TextBuffer.State state, Optional<Edit> uncommitted, Focus focus) {
        Spans shownColours = uncommitted.map(colours::after).orElse(colours);
        FontMetrics metrics = viewport.metrics();
        growPool(Math.min(viewport.scroll().pageRows() + 3, viewport.rows().count()));
        for (int row = viewport.scroll().lastRow() + 1; row < viewport.scroll().firstRow() + pool.size(); row++) {
            row(row).setVisible(false);
        }
        int firstColumn = (int) (viewport.scrollX() / metrics.charWidth());
        int columnCount = (int) (viewport.textWidth() / metrics.charWidth()) + 2;
        double numbersEnd = viewport.gutterWidth() - ARROW_WIDTH - PAD;
        double textX = textX(viewport.gutterWidth()) - viewport.scrollX();
        int work = 0;
        for (int row = viewport.scroll().firstRow(); row <= viewport.scroll().lastRow(); row++) {
            RowView view = row(row);
            RowContent content =
                    RowContent.of(viewport.rows(), row, shownColours, pseudoClasses, firstColumn, columnCount);
            view.setVisible(true);
            view.resizeRelocate(0, viewport.scroll().y(row), getWidth(), metrics.rowHeight());
            int more = view.layoutCost(content);
            boolean isOverBudget = work > 0 && work + more > MAX_RUNS_PER_FRAME;
            work += isOverBudget ? 0 : more;
            view.show(isOverBudget ? view.fallback(content) : content, metrics, numbersEnd, textX);
            if (isOverBudget) {
                colouring.start();
            }
            view.clearMarks();
            if (uncommitted.isPresent()) {
                view.underline(uncommitted.get(), metrics);
            } else {
                markFound(view, viewport, row);
            }
            markSelection(view, viewport, row, state);
        }
        boolean hasCursor = focus != Focus.AWAY && state.from() == state.to();
        markLayer.show(
                viewport,
                uncommitted.map(marks::after).orElse(marks),
                hasCursor ? Brackets.at(state.text(), shownColours, state.caret()) : List.of());
        placeCaret(viewport, state, focus);
    }

    /** Grows the pool of row views to at least this size. */
    private void growPool(int needed) {
        while (pool.size() < needed) {
            RowView view = new RowView(this::sample);
            pool.add(view);
            getChildren().add(getChildren().indexOf(caret), view);
        }
    }

    /** Returns a hidden node that CSS styles for the pseudo-class. */
    private Text sample(Optional<String> pseudoClass) {
        return samples.computeIfAbsent(pseudoClass, _ -> {
            Text sample = new Text();
            sample.getStyleClass().add("text");
            pseudoClass.ifPresent(name -> sample.pseudoClassStateChanged(PseudoClass.getPseudoClass(name), true));
            sample.setVisible(false);
            sample.setManaged(false);
            getChildren().add(sample);
            sample.applyCss();
            return sample;
        });
    }

    private void markFound(RowView view, Viewport viewport, int row) {
        int end = viewport.rows().end(row);
        for (int number = found.firstEndingAfter(viewport.rows().start(row));
                number < found.count() && found.from(number) < end;
                number++) {
            view.highlightMatch(found.from(number), found.to(number), number == currentFound, viewport.metrics());
        }
    }

    private static void markSelection(RowView view, Viewport viewport, int row, TextBuffer.State state) {
        Rows rows = viewport.rows();
        int start = rows.start(row);
        int end = rows.end(row);
        boolean withEnd = !rows.continues(row) && state.from() <= end && state.to() > end;
        if (state.from() < state.to() && state.from() <= end && state.to() > start) {
            view.select(state.from(), state.to(), withEnd, viewport.metrics());
        }
    }

    private void placeCaret(Viewport viewport, TextBuffer.State state, Focus focus) {
        Scroll scroll = viewport.scroll();
        FontMetrics metrics = viewport.metrics();
        int row = viewport.rows().rowAt(state.caret());
        boolean isSeen = row >= scroll.firstRow() && row <= scroll.lastRow();
        boolean isShown = isSeen && focus != Focus.AWAY;
        caretLine.setVisible(isShown && state.from() == state.to());
        blink.show(isShown, focus == Focus.TYPING);
        if (isSeen) {
            double y = scroll.y(row);
            caret.setX(Math.max(0, row(row).x(state.caret(), metrics) - CARET_WIDTH / 2));
            caret.setY(y + 1);
            caret.setWidth(CARET_WIDTH);
            caret.setHeight(metrics.rowHeight() - 2);
            caretLine.setX(viewport.gutterWidth());
            caretLine.setY(y);
            caretLine.setWidth(Math.max(0, getWidth() - viewport.gutterWidth()));
            caretLine.setHeight(metrics.rowHeight());
        }
    }
}
