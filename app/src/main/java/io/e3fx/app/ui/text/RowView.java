package io.e3fx.app.ui.text;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.text.RowContent.Run;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.PathElement;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;

/**
 * One visible row: the line number and the text, with the selection and search matches highlighted. Confined to the FX
 * thread.
 */
final class RowView extends Pane {

    /** Wider than any row, so that the {@code TextFlow} never wraps on its own. */
    private static final double NEVER_WRAPS = 1_000_000;

    private final Function<Optional<String>, Text> samples;
    private final Text number = new Text();
    private final Path found = new Path();
    private final Path current = new Path();
    private final Path selection = new Path();
    private final Path underline = new Path();
    private final TextFlow flow = new TextFlow();
    private Optional<RowContent> content = Optional.empty();

    // Kept from the content, because each highlighted match needs them several times.
    private int rowOffset;
    private int length;

    /** Creates a row whose runs look like the styled node that {@code samples} returns for their pseudo-class. */
    RowView(Function<Optional<String>, Text> samples) {
        this.samples = samples;
        number.getStyleClass().addAll("text", "line-number");
        found.getStyleClass().add("found");
        current.getStyleClass().add("found-current");
        selection.getStyleClass().add("selection");
        underline.getStyleClass().add("uncommitted");
        flow.setTabSize(Columns.TAB);
        for (Path path : List.of(found, current, selection, underline)) {
            path.setManaged(false);
        }
        flow.setManaged(false);
        number.setManaged(false);
        setManaged(false);
        setMouseTransparent(true);
        getChildren().addAll(found, selection, current, number, flow, underline);
    }

    /** Returns the number of text runs that must be laid out to show {@code next}, or 0 if the row already shows it. */
    int layoutCost(RowContent next) {
        return content.filter(next::equals).isPresent() ? 0 : next.runs().size();
    }

    /**
     * Returns content that is cheaper to lay out than {@code next}, for a frame that has used up its layout budget. If
     * the text is unchanged, returns the row's current content. Otherwise returns {@code next} without colours.
     */
    RowContent fallback(RowContent next) {
        return content.filter(next::hasSameText).orElseGet(next::plain);
    }

    /** Shows the content. The text starts at {@code textX}, and the line number ends at {@code numberX}. */
    void show(RowContent next, FontMetrics metrics, double numberX, double textX) {
        if (content.filter(next::equals).isEmpty()) {

            content = Optional.of(next);
            rowOffset = next.offset();
            length = next.end() - rowOffset;
            number.setText(next.number());
            setRuns(next.runs());
        }
        number.relocate(
                numberX - metrics.charWidth() * next.number().length(),
                (metrics.rowHeight() - metrics.textHeight()) / 2);
        double x = textX + next.column() * metrics.charWidth();
        double y = (metrics.rowHeight() - metrics.textHeight()) / 2;
        flow.resizeRelocate(Math.floor(x), y, NEVER_WRAPS, metrics.textHeight());
        for (Path path : List.of(found, current, selection, underline)) {
            path.setTranslateX(Math.floor(x));
        }
    }

    /** Clears the selection and search highlights. */
    void clearMarks() {
        for (Path path : List.of(found, current, selection, underline)) {
            if (!path.getElements().isEmpty()) {
                path.getElements().clear();
            }
        }
    }

    /** Highlights the selection, extending past the end of the row if the line terminator is selected too. */
    void select(int from, int to, boolean withEnd, FontMetrics metrics) {
        mark(selection, from, to, metrics);
        if (withEnd) {
            double x = x(rowOffset + length, metrics) - flow.getLayoutX();
            addBox(selection, x, x + metrics.charWidth() * 0.6, metrics);
        }
    }

    /** Highlights a search match. */
    void highlightMatch(int from, int to, boolean isCurrent, FontMetrics metrics) {
        mark(isCurrent ? current : found, from, to, metrics);
    }

    /** Underlines this row's part of the text that the edit inserts. */
    void underline(Edit edit, FontMetrics metrics) {
        double left = x(edit.at(), metrics) - flow.getLayoutX();
        double right = x(edit.at() + edit.inserted().length(), metrics) - flow.getLayoutX();
        double y = metrics.rowHeight() - 0.5;
        if (left != right) {
            underline.getElements().addAll(new MoveTo(left, y), new LineTo(right, y));
        }
    }

    /** Returns the x coordinate of a text offset. */
    double x(int offset, FontMetrics metrics) {
        int at = Math.clamp(offset - rowOffset, 0, length);
        if (length == 0) {
            return flow.getLayoutX();
        }
        for (PathElement element : flow.getCaretShape(at, true)) {
            if (element instanceof MoveTo move) {
                return flow.getLayoutX() + move.getX();
            }
        }
        return flow.getLayoutX() + at * metrics.charWidth();
    }

    /** Returns the text offset nearest to an x coordinate. */
    int offset(double x) {
        if (length == 0) {
            return rowOffset;
        }
        Point2D point = new Point2D(Math.max(0, x - flow.getLayoutX()), flow.getHeight() / 2);
        int inserted = flow.getHitInfo(point).getInsertionIndex();
        return rowOffset + Math.clamp(inserted, 0, length);
    }

    private void mark(Path path, int from, int to, FontMetrics metrics) {
        int start = Math.clamp(from - rowOffset, 0, length);
        int end = Math.clamp(to - rowOffset, 0, length);
        if (start < end) {
            double left = x(rowOffset + start, metrics) - flow.getLayoutX();
            double right = x(rowOffset + end, metrics) - flow.getLayoutX();
            if (right > left) {
                addBox(path, left, right, metrics);
            } else {
                path.getElements().addAll(flow.getRangeShape(start, end, false));
            }
        }
    }

    private static void addBox(Path path, double left, double right, FontMetrics metrics) {
        path.getElements()
                .addAll(
                        new MoveTo(left, 0),
                        new LineTo(right, 0),
                        new LineTo(right, metrics.rowHeight()),
                        new LineTo(left, metrics.rowHeight()),
                        new LineTo(left, 0));
    }

    /** Spare nodes are only hidden, because JavaFX styles a node from scratch each time it joins the scene. */
    private void setRuns(List<Run> runs) {
        List<Node> texts = flow.getChildren();
        boolean needsStyling = texts.size() < runs.size();
        // Add the new nodes in one call, because each change to the children takes linear time.
        texts.addAll(runs.stream().skip(texts.size()).map(_ -> new RunText()).toList());
        for (int index = 0; index < texts.size(); index++) {
            RunText text = (RunText) texts.get(index);
            boolean isUsed = index < runs.size();
            Nodes.show(text, isUsed);
            text.setText(isUsed ? runs.get(index).text() : "");
            if (isUsed) {
                text.restyle(samples.apply(runs.get(index).pseudoClass()));
            }
        }
        if (needsStyling) {
            // Apply the stylesheets now, because measuring the text needs the fonts that they set.
            flow.applyCss();
        }
    }

    /** Copies its style from a sample. A change of CSS state during layout would make JavaFX repaint the whole window. */
    private static final class RunText extends Text {
        private @Nullable Text style;

        RunText() {
            getStyleClass().add("text");
        }

        void restyle(Text sample) {
            if (!sample.equals(style)) {
                style = sample;
                fillProperty().bind(sample.fillProperty());
                fontProperty().bind(sample.fontProperty());
                underlineProperty().bind(sample.underlineProperty());
            }
        }
    }
}
