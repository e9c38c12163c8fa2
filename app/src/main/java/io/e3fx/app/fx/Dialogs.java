package io.e3fx.app.fx;

import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Screen;
import javafx.stage.Window;

/** Keeps dialogs as high as what is in them, and on the screen. */
public final class Dialogs {

    private Dialogs() {}

    /** What a dialog is for, above its content. */
    public static HBox head(Icon icon, String title) {
        StackPane picture = new StackPane(new IconView(icon));
        picture.getStyleClass().add("choice-picture");
        HBox head = new HBox(picture, Nodes.label(title, "dialog-title"));
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("choice-head");
        return head;
    }

    /** The content of a dialog, which scrolls where the screen has no room for all of it. */
    public static ScrollPane scrolling(Region content) {
        ScrollPane scroll = new ScrollPane(content);
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        scroll.getStyleClass().addAll("edge-to-edge", "dialog-scroll");
        return scroll;
    }

    /** Gives the dialog, if it is shown, the height that its content needs now. */
    public static void fit(Dialog<?> dialog) {
        if (!dialog.isShowing()) {
            return;
        }
        DialogPane pane = dialog.getDialogPane();
        Window window = pane.getScene().getWindow();
        pane.applyCss();
        double edges = window.getHeight() - pane.getScene().getHeight();
        Rectangle2D screen = Screen.getScreensForRectangle(window.getX(), window.getY(), 1, 1).stream()
                .findFirst()
                .orElseGet(Screen::getPrimary)
                .getVisualBounds();
        double height = Math.min(pane.prefHeight(pane.getWidth()) + edges, screen.getHeight());
        window.setHeight(height);
        window.setY(Math.max(screen.getMinY(), Math.min(window.getY(), screen.getMaxY() - height)));
    }
}
