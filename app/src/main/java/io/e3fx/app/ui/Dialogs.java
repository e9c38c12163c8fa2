package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import javafx.geometry.Pos;
import javafx.scene.control.ButtonType;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Dialog;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Modality;
import javafx.stage.Window;

/** Creates dialogs, sizes them to their content, and keeps them on screen. */
public final class Dialogs {

    private Dialogs() {}

    /**
     * Creates a modal dialog. It is resizable because on GTK a fixed-size dialog sometimes opens collapsed
     * (JDK-8198761).
     */
    public static Dialog<ButtonType> create(Window owner) {
        Dialog<ButtonType> dialog = new Dialog<>();
        dialog.setDialogPane(new FittedDialogPane());
        dialog.initOwner(owner);
        dialog.initModality(Modality.WINDOW_MODAL);
        dialog.setResizable(true);
        dialog.setOnShown(_ -> dialog.getDialogPane().requestLayout());
        dialog.getDialogPane().addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ESCAPE && swallowsEscape(press.getTarget())) {
                press.consume();
                dialog.close();
            }
        });
        return dialog;
    }

    /** These controls consume Escape even when they have no edit to cancel and no popup to close. */
    private static boolean swallowsEscape(Object control) {
        return switch (control) {
            case ListView<?> _, TableView<?> _ -> true;
            case MenuButton menu -> !menu.isShowing();
            case ChoiceBox<?> choice -> !choice.isShowing();
            case ComboBox<?> combo -> !combo.isShowing();
            default -> false;
        };
    }

    /** Creates the header that is shown above a dialog's content. */
    public static HBox head(Icon icon, String title) {
        StackPane picture = new StackPane(new IconView(icon));
        picture.getStyleClass().add("choice-picture");
        HBox head = new HBox(picture, Nodes.label(title, "dialog-title"));
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("choice-head");
        return head;
    }

    /** Wraps a dialog's content so that it scrolls if the screen is too small. */
    public static ScrollPane scrolling(Region content) {
        ScrollPane scroll = new ScrollPane(content);
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        scroll.getStyleClass().addAll("edge-to-edge", "dialog-scroll");
        return scroll;
    }
}
