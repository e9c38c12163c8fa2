package io.e3fx.app.ui;

import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.control.DialogPane;
import javafx.stage.Stage;
import javafx.stage.Window;

/**
 * A dialog pane that keeps its window as tall as its content, up to the height of the screen.
 *
 * <p>The size is checked in every layout pass, not just when the dialog is shown. A window manager may report the size
 * of the window decorations late, or resize the window to an outdated size.
 */
final class FittedDialogPane extends DialogPane {

    private static final double MAX_BORDER_PIXELS = 8;

    /**
     * If a window exceeds its minimum height by more than this, the pane assumes that the user has enlarged it. The
     * value is about the height of a title bar.
     */
    private static final double MAX_SLACK_PIXELS = 60;

    private double openingWidth;

    FittedDialogPane() {
        sceneProperty().flatMap(Scene::yProperty).subscribe((_, _) -> requestLayout());
        sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(Window::yProperty)
                .subscribe((_, _) -> requestLayout());
    }

    /** JavaFX opens the window at this height, before the first layout pass can fit it to the screen. */
    @Override
    protected double computePrefHeight(double width) {
        double height = super.computePrefHeight(width);
        if (getScene() != null && getScene().getWindow() instanceof Stage stage) {
            boolean isPlaced = stage.getMinHeight() > 0 || stage.getOwner() == null;
            return Math.min(
                    height,
                    Screens.boundsOf(isPlaced ? stage : stage.getOwner()).getHeight());
        }
        return height;
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (getScene() != null
                && getScene().getWindow() instanceof Stage stage
                && stage.isShowing()
                && stage.getHeight() > 0
                && !stage.isMaximized()
                && !isReportedInCorner(stage)) {
            fit(stage);
        }
    }

    /** GTK briefly reports the content of an opening window at the origin, with its title bar above the screen. */
    private boolean isReportedInCorner(Stage stage) {
        return stage.getY() < 0
                && Math.abs(stage.getX() + getScene().getX()) < 1
                && Math.abs(stage.getY() + getScene().getY()) < 1;
    }

    private void fit(Stage stage) {
        Rectangle2D screen = Screens.boundsOf(stage);
        double height =
                Math.min(Math.ceil(prefHeight(Math.max(getWidth(), minWidth(-1))) + frameHeight()), screen.getHeight());
        double before = stage.getMinHeight();
        boolean isEnlarged = before > 0 && stage.getHeight() > before + MAX_SLACK_PIXELS;
        if (before == 0) {
            openingWidth = Math.max(minWidth(-1), Math.min(prefWidth(-1), maxWidth(-1)));
        }
        stage.setMinWidth(Math.min(openingWidth + 2 * getScene().getX(), screen.getWidth()));
        stage.setMinHeight(height);
        if (stage.getHeight() < height - 1
                || stage.getHeight() > screen.getHeight() + 1
                || stage.getWidth() > screen.getWidth() + 1
                || (height != before && !isEnlarged)) {
            stage.setHeight(height);
            Window owner = stage.getOwner();
            boolean hasGrown = before > 0 && height > before + MAX_SLACK_PIXELS;
            if (hasGrown && owner != null) {
                // A dialog that has opened in the centre grows upwards rather than past its owner.
                double lowest = owner.getY() + Math.max(0, owner.getHeight() - height);
                stage.setY(Math.min(stage.getY(), lowest));
            }
            Screens.keepInside(stage);
        }
    }

    /**
     * Estimates the height of the window decorations. JavaFX reports only the title bar's height reliably, so an upper
     * bound is used for the bottom border.
     */
    private double frameHeight() {
        return getScene().getY() > 0 ? getScene().getY() + MAX_BORDER_PIXELS : 0;
    }
}
