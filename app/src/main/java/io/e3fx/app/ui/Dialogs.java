package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Modality;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

/** Creates dialogs, sizes them to their content, and keeps them on screen. */
public final class Dialogs {

    private Dialogs() {}

    /**
     * Creates a modal dialog. It is resizable because on GTK a fixed-size dialog sometimes opens collapsed
     * (JDK-8198761).
     */
    static Dialog<ButtonType> create(Window owner, String title, Node... content) {
        Dialog<ButtonType> dialog = new Dialog<>();
        dialog.setDialogPane(new FittedDialogPane());
        dialog.setTitle(title);
        dialog.getDialogPane().getStyleClass().add("request-dialog");
        dialog.getDialogPane().setContent(Nodes.scrolling(Nodes.column("dialog-content", content)));
        dialog.initOwner(owner);
        dialog.initModality(Modality.WINDOW_MODAL);
        dialog.setResizable(true);
        dialog.getDialogPane()
                .getScene()
                .getWindow()
                .addEventFilter(
                        WindowEvent.WINDOW_HIDDEN,
                        _ -> Gtk.ifRunning().map(QueuedKeys::new).ifPresent(QueuedKeys::passToOwner));
        SystemInput.install(dialog.getDialogPane().getScene());
        Screens.restoreAfterMaximizing((Stage) dialog.getDialogPane().getScene().getWindow());
        dialog.setOnShown(_ -> dialog.getDialogPane().requestLayout());
        dialog.getDialogPane().addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ESCAPE && swallowsEscape(press.getTarget())) {
                dialog.getDialogPane().fireEvent(press.copyFor(null, dialog.getDialogPane()));
                press.consume();
            } else if (press.getCode() == KeyCode.ENTER
                    && !press.isShortcutDown()
                    && (press.getTarget() instanceof CheckBox || press.getTarget() instanceof RadioButton)) {
                // These controls treat Enter as a click. Bypass them, so that Enter reaches the default button.
                dialog.getDialogPane().fireEvent(press.copyFor(null, dialog.getDialogPane()));
                press.consume();
            } else if (Shortcuts.closesDialog(press)) {
                Window window = dialog.getDialogPane().getScene().getWindow();
                window.fireEvent(new WindowEvent(window, WindowEvent.WINDOW_CLOSE_REQUEST));
                press.consume();
            }
        });
        return dialog;
    }

    /** Shows a dialog whose only button is Close. */
    public static void show(Window owner, Icon icon, String title, Node... content) {
        Dialog<ButtonType> dialog = create(owner, title, head(icon, title), Nodes.column("dialog-body", content));
        dialog.getDialogPane().getButtonTypes().setAll(ButtonType.CLOSE);
        // Disable uniform sizing, which would keep the button from growing when the user zooms in.
        ButtonBar.setButtonUniformSize(dialog.getDialogPane().lookupButton(ButtonType.CLOSE), false);
        showCentred(dialog);
    }

    static void showCentred(Dialog<?> dialog) {
        // JavaFX centres the dialog using its preferred width, even if that is outside its limits. A long paragraph
        // inflates that width to the length of the unwrapped text.
        DialogPane pane = dialog.getDialogPane();
        pane.applyCss();
        double preferred = pane.prefWidth(-1);
        double width = Math.max(pane.minWidth(-1), Math.min(preferred, pane.maxWidth(-1)));
        if (width != preferred) {
            pane.setPrefWidth(width);
        }
        dialog.show();
    }

    public static boolean isAnyOpen(Window owner) {
        return firstOpen(owner).isPresent();
    }

    /**
     * Runs the action once the owner has no dialog, unless the owner has closed too. This also waits for a dialog that
     * another one opens as it closes.
     */
    public static void afterLastCloses(Window owner, FxMailbox mailbox, Runnable action) {
        Optional<Window> dialog = firstOpen(owner);
        if (dialog.isPresent()) {
            dialog.get()
                    .addEventHandler(
                            WindowEvent.WINDOW_HIDDEN,
                            _ -> mailbox.post(() -> afterLastCloses(owner, mailbox, action)));
        } else if (owner.isShowing()) {
            action.run();
        }
    }

    /** Returns the innermost dialog of the window, or else the window. */
    static Window topmost(Window window) {
        return firstOpen(window).map(Dialogs::topmost).orElse(window);
    }

    private static Optional<Window> firstOpen(Window owner) {
        return Window.getWindows().stream()
                .filter(window -> window instanceof Stage stage && owner.equals(stage.getOwner()))
                .findFirst();
    }

    static Node head(Icon icon, String title) {
        return Nodes.head(icon, Nodes.label(title, "dialog-title"));
    }

    /** Whether the control would consume Escape without using it, and so keep it from closing the dialog. */
    private static boolean swallowsEscape(Object control) {
        if (control instanceof TextField field && field.getTextFormatter() != null) {
            return true;
        }
        return switch (control) {
            case ListView<?> _, TableView<?> _ -> true;
            case MenuButton menu -> !menu.isShowing();

            case ComboBox<?> combo -> !combo.isShowing();
            default -> false;
        };
    }
}
