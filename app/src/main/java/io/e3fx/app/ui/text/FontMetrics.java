package io.e3fx.app.ui.text;

/**
 * The font's dimensions in pixels. Immutable.
 *
 * @param textHeight the height of a line of text
 * @param rowHeight the distance from one row to the next
 */
record FontMetrics(double charWidth, double textHeight, double rowHeight) {}
