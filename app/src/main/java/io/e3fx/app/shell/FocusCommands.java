package io.e3fx.app.shell;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.RepeatedInput;
import io.e3fx.app.ui.Shortcuts;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination.ModifierValue;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javafx.stage.Window;

/**
 * Undo, Redo, Cut, Copy and Paste in the Edit menu. Each sends its shortcut to the focused control, so the menu and the
 * keyboard always do the same. Confined to the FX thread.
 */
final class FocusCommands {

    /** A shortcut that the control ignores returns to the menu, which must not send it again. */
    private boolean isSending;

    void register(CommandTable table) {
        for (AppCommand command :
                List.of(AppCommand.UNDO, AppCommand.REDO, AppCommand.CUT, AppCommand.COPY, AppCommand.PASTE)) {
            KeyCodeCombination keys =
                    (KeyCodeCombination) Shortcuts.of(command.shortcut().orElseThrow());
            // The menu bar of macOS also serves dialogs.
            table.on(
                    command,
                    () -> Window.getWindows().stream()
                            .filter(window -> window instanceof Stage && window.isFocused())
                            .filter(window -> !Dialogs.isAnyOpen(window))
                            .findFirst()
                            .map(window -> window.getScene().getFocusOwner())
                            .ifPresent(control -> send(keys, control)));
        }
    }

    private void send(KeyCodeCombination keys, Node control) {
        if (isSending) {
            return;
        }
        isSending = true;
        try {
            boolean withShift = keys.getShift() == ModifierValue.DOWN;
            RepeatedInput.send(
                    control,
                    new KeyEvent(
                            KeyEvent.KEY_PRESSED,
                            "",
                            "",
                            keys.getCode(),
                            withShift,
                            !Shortcuts.IS_MAC,
                            false,
                            Shortcuts.IS_MAC));
        } finally {
            isSending = false;
        }
    }
}
