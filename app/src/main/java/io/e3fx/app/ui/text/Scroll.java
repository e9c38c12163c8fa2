package io.e3fx.app.ui.text;

/**
 * The vertical scroll position of a text. Immutable.
 *
 * @param top the scroll offset in pixels
 * @param height the height of the viewport
 * @param rowHeight the distance from one row to the next
 */
record Scroll(double top, double height, double rowHeight, int rowCount) {

    Scroll {
        double maxTop = Math.max(0, rowCount * rowHeight - height);
        top = Math.clamp(top, 0, maxTop);
    }

    /** The maximum scroll offset. */
    double maxTop() {
        return Math.max(0, rowCount * rowHeight - height);
    }

    int firstRow() {
        return Math.min(rowCount - 1, (int) (top / rowHeight));
    }

    /** The last row that is at least partly visible. */
    int lastRow() {
        return Math.clamp((int) Math.ceil((top + height) / rowHeight) - 1, 0, rowCount - 1);
    }

    /** The number of rows that fit completely. */
    int pageRows() {
        return Math.max(1, (int) (height / rowHeight));
    }

    double y(int row) {
        return row * rowHeight - top;
    }

    int rowAt(double y) {
        return Math.clamp((int) Math.floor((top + y) / rowHeight), 0, rowCount - 1);
    }

    Scroll to(double newTop) {
        return new Scroll(newTop, height, rowHeight, rowCount);
    }

    /** Scrolls just enough to show the whole row. A distant row is centred instead. */
    Scroll showing(int row) {
        double upper = row * rowHeight;
        double lower = upper + rowHeight;
        boolean isFar = upper < top - height || lower > top + 2 * height;
        if (isFar) {
            return to(upper - (height - rowHeight) / 2);
        }
        return upper < top ? to(upper) : lower > top + height ? to(lower - height) : this;
    }
}
