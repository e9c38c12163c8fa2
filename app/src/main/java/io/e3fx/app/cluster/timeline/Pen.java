package io.e3fx.app.cluster.timeline;

import io.e3fx.app.ui.Palette;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;

/** Drawing operations in the colours and font of a palette. */
record Pen(GraphicsContext graphics, Palette<Ink> palette) {

    /** The font size in pixels. The chart's layout scales with it. */
    double em() {
        return palette.font().getSize();
    }

    double width(String text) {
        return palette.measure(text).getWidth();
    }

    void fill(Ink ink, double left, double top, double width, double height) {
        graphics.setFill(palette.paint(ink));
        graphics.fillRect(
                Math.rint(left),
                Math.rint(top),
                Math.max(1, Math.rint(left + width) - Math.rint(left)),
                Math.max(1, Math.rint(height)));
    }

    /** Draws one line of text that is centred vertically on {@code middle}. */
    void text(Ink ink, String text, double left, double middle) {
        graphics.setFill(palette.paint(ink));
        graphics.setFont(palette.font());
        graphics.setTextBaseline(VPos.CENTER);
        graphics.fillText(text, Math.rint(left), Math.rint(middle));
    }

    /** Shortens a text to this width. */
    String elide(String text, double maxWidth) {
        double width = width(text);
        return width <= maxWidth
                ? text
                : text.substring(0, Math.max(0, (int) (text.length() * maxWidth / width) - 2)) + "…";
    }

    /**
     * Fills an area with hatching, which stands for time without observations. The observed periods are later painted
     * over the hatching.
     */
    void hatch(double left, double top, double right, double height) {
        graphics.setStroke(palette.paint(Ink.GRID));
        graphics.setLineWidth(1);
        for (double x = left; x + height <= right; x += em()) {
            graphics.strokeLine(x, top + height - 1, x + height - 2, top + 1);
        }
    }
}
