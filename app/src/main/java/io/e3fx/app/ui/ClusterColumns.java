package io.e3fx.app.ui;

import javafx.geometry.HPos;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.layout.Region;

/**
 * Lays out the name, state and address of a {@link ClusterRow}. They line up with those of other rows, but a long text
 * takes its neighbours' free space. If that is not enough, the address moves to a second line.
 */
final class ClusterColumns extends Region {
    private static final double GAP = 8;
    private static final double STATE_START_SHARE = 0.33;
    private static final double ADDRESS_START_SHARE = 0.6;

    private record Columns(double stateX, double stateWidth, double addressX, boolean isOneLine) {}

    private final Region name;
    private final Region state;
    private final Region address;

    ClusterColumns(Region name, Region state, Region address) {
        this.name = name;
        this.state = state;
        this.address = address;
        getChildren().addAll(name, state, address);
        setMinSize(0, USE_PREF_SIZE);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefWidth(double height) {
        return widthOf(name) + widthOf(state) + widthOf(address);
    }

    @Override
    protected double computePrefHeight(double forWidth) {
        double width = forWidth < 0 ? computePrefWidth(-1) : forWidth;
        Columns columns = columns(width);
        double first =
                snapSizeY(Math.max(name.prefHeight(columns.stateX() - GAP), state.prefHeight(columns.stateWidth())));
        double second = snapSizeY(address.prefHeight(width - columns.addressX()));
        return columns.isOneLine() ? Math.max(first, second) : first + second;
    }

    @Override
    protected void layoutChildren() {
        Columns columns = columns(getWidth());
        double addressY = columns.isOneLine() ? 0 : getHeight() - snapSizeY(address.prefHeight(getWidth()));
        double firstHeight = columns.isOneLine() ? getHeight() : addressY;
        place(name, 0, 0, columns.stateX() - GAP, firstHeight);
        place(state, columns.stateX(), 0, columns.stateWidth(), firstHeight);
        place(address, columns.addressX(), addressY, getWidth() - columns.addressX(), getHeight() - addressY);
    }

    private Columns columns(double width) {
        boolean isOneLine = computePrefWidth(-1) <= width;
        double stateEnd = width;
        if (isOneLine) {
            double wanted = Math.max(Math.floor(ADDRESS_START_SHARE * width), widthOf(name) + widthOf(state));
            stateEnd = Math.min(wanted, width - widthOf(address));
        }
        double stateX =
                Math.min(Math.max(Math.floor(STATE_START_SHARE * width), widthOf(name)), stateEnd - widthOf(state));
        return new Columns(stateX, stateEnd - stateX - GAP, isOneLine ? stateEnd : 0, isOneLine);
    }

    private static double widthOf(Region column) {
        return Math.ceil(column.prefWidth(-1)) + GAP;
    }

    private void place(Region column, double x, double y, double width, double height) {
        layoutInArea(column, x, y, width, height, 0, HPos.LEFT, VPos.CENTER);
    }
}
