package io.e3fx.app.ui.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import javafx.scene.Node;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.PathElement;

/** Draws the arrows and signs of folds, the changed lines, a syntax error and matching brackets. Confined to the FX thread. */
final class MarkLayer {

    private static final double CHANGE_WIDTH = 3;
    private static final double WAVE = 2;

    private final Figure errorLine = new Figure("error-line");
    private final Figure errorSign = new Figure("error-sign");
    private final Figure errorPlace = new Figure("error-place");
    private final Figure changes = new Figure("changed-lines");
    private final Figure arrows = new Figure("fold-arrows");
    private final Figure ellipses = new Figure("fold-ellipses");

    /** Each bracket has its own node, so that the text between them is not repainted. */
    private final List<Figure> brackets = List.of(new Figure("matching-bracket"), new Figure("matching-bracket"));

    private final List<Figure> figures = List.of(
            errorLine, errorSign, errorPlace, changes, arrows, ellipses, brackets.getFirst(), brackets.getLast());
    private final IntFunction<RowView> views;

    /** Creates a layer below the views that {@code views} returns for the visible rows. */
    MarkLayer(IntFunction<RowView> views) {
        this.views = views;
    }

    List<? extends Node> nodes() {
        return figures;
    }

    /** Draws the visible rows' marks. A folded row also has those of its hidden lines, apart from brackets. */
    void show(TextPage.Viewport viewport, Marks marks, List<Integer> bracketOffsets) {
        Rows rows = viewport.rows();
        for (int row = viewport.scroll().firstRow(); row <= viewport.scroll().lastRow(); row++) {
            int next = row + 1 < rows.count() ? rows.start(row + 1) : Integer.MAX_VALUE;
            drawFold(viewport, row);
            drawChanges(viewport, row, next, marks.changes());
            drawError(viewport, row, next, marks.errors());
            for (int side = 0; side < bracketOffsets.size(); side++) {
                drawBracket(viewport, row, bracketOffsets.get(side), brackets.get(side));
            }
        }
        figures.forEach(Figure::finish);
    }

    private void drawFold(TextPage.Viewport viewport, int row) {
        Rows rows = viewport.rows();
        double y = viewport.scroll().y(row) + viewport.metrics().rowHeight() / 2;
        double x = viewport.gutterWidth() - TextPage.ARROW_WIDTH / 2 - CHANGE_WIDTH;
        if (rows.beginsLine(row)) {
            if (rows.isLineFolded(row)) {
                arrows.line(x - 2, y - 4, x + 2, y, x - 2, y + 4);
            } else if (Blocks.isHeader(rows.text(), rows.start(row))) {
                arrows.line(x - 4, y - 2, x, y + 2, x + 4, y - 2);
            }
        }
        if (rows.hidesLinesAfter(row)) {
            double width = viewport.metrics().charWidth();
            double left = x(viewport, row, rows.end(row)) + width / 2;
            ellipses.box(left, y - 5, left + 2.5 * width, y + 5);
            for (int dot = 0; dot < 3; dot++) {
                double centre = left + (0.65 + 0.6 * dot) * width;
                ellipses.box(centre - 0.5, y - 0.5, centre + 0.5, y + 0.5);
            }
        }
    }

    private void drawChanges(TextPage.Viewport viewport, int row, int next, Spans spans) {
        int start = viewport.rows().start(row);
        int number = spans.firstEndingAfter(start);
        if (number == spans.count() || spans.from(number) >= next) {
            return;
        }
        double top = viewport.scroll().y(row);
        double right = viewport.gutterWidth();
        if (spans.kind(number) == Marks.REMOVED && spans.from(number) == start) {
            double left = right - CHANGE_WIDTH;
            changes.line(left, top - 4, left + 6, top, left, top + 4, left, top - 4);
        } else {
            changes.box(
                    right - CHANGE_WIDTH, top, right, top + viewport.metrics().rowHeight());
        }
    }

    private void drawError(TextPage.Viewport viewport, int row, int next, Spans spans) {
        Rows rows = viewport.rows();
        if (spans.count() == 0 || spans.from(0) < rows.start(row) || spans.from(0) >= next) {
            return;
        }
        double top = viewport.scroll().y(row);
        double bottom = top + viewport.metrics().rowHeight();
        errorLine.box(0, top, TextPage.textX(viewport.gutterWidth()) + viewport.textWidth(), bottom);
        errorSign.box(0, top, CHANGE_WIDTH, bottom);
        int from = spans.from(0);
        if (from > rows.end(row)) {
            return;
        }
        double left = x(viewport, row, from);
        double wordEnd = x(viewport, row, Math.min(rows.end(row), CursorMovement.wordEnd(rows.text(), from)));
        double right = Math.max(wordEnd, left + viewport.metrics().charWidth());
        for (int wave = 0; left + 2 * WAVE * wave < right; wave++) {
            double x = left + 2 * WAVE * wave;
            errorPlace.line(x, bottom - 1, x + WAVE, bottom - 1 - WAVE, x + 2 * WAVE, bottom - 1);
        }
    }

    private void drawBracket(TextPage.Viewport viewport, int row, int offset, Figure figure) {
        if (offset >= viewport.rows().start(row) && offset < viewport.rows().end(row)) {
            double top = viewport.scroll().y(row);
            double bottom = top + viewport.metrics().rowHeight();
            figure.box(x(viewport, row, offset), top + 1.5, x(viewport, row, offset + 1), bottom - 1.5);
        }
    }

    private double x(TextPage.Viewport viewport, int row, int offset) {
        return views.apply(row).x(offset, viewport.metrics());
    }

    /** A path that changes, and is therefore repainted, only if a pass draws something else than the one before. */
    private static final class Figure extends Path {
        private record Point(double x, double y, boolean startsLine) {}

        private List<Point> shown = List.of();
        private List<Point> drawn = new ArrayList<>();

        Figure(String styleClass) {
            getStyleClass().add(styleClass);
            setManaged(false);
        }

        /** Connects points, which are given as pairs of x and y. */
        void line(double... points) {
            for (int at = 0; at < points.length; at += 2) {
                drawn.add(new Point(points[at], points[at + 1], at == 0));
            }
        }

        void box(double left, double top, double right, double bottom) {
            line(left, top, right, top, right, bottom, left, bottom, left, top);
        }

        void finish() {
            if (!drawn.equals(shown)) {
                getElements().setAll(drawn.stream().map(Figure::element).toList());
            }
            shown = drawn;
            drawn = new ArrayList<>();
        }

        private static PathElement element(Point point) {
            return point.startsLine() ? new MoveTo(point.x(), point.y()) : new LineTo(point.x(), point.y());
        }
    }
}
