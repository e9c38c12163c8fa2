package io.e3fx.app.keys.operations;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.RepeatedInput;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.TextInput;
import io.e3fx.client.tree.TreePath;
import io.e3fx.os.OperatingSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javafx.beans.value.ObservableValue;
import javafx.event.EventHandler;
import javafx.event.EventType;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.input.InputEvent;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import javafx.util.Subscription;

/**
 * Holds what the user types between submitting a dialog and the opening of the key that it creates. It would otherwise go
 * to the closing dialog, or to the key that was open before. It is dropped if the write fails or the user moves on, by a
 * click, Escape or another command. Confined to the FX thread.
 */
public final class EarlyTyping {
    private static final int MAX_KEYSTROKES = 1000;
    private static final List<AppCommand> EDITING = List.of(AppCommand.EDIT, AppCommand.FOCUS_EDITOR, AppCommand.SAVE);
    private static final Set<EventType<?>> PRESSES = Set.of(KeyEvent.KEY_PRESSED, MouseEvent.MOUSE_PRESSED);

    private final Page page;
    private final boolean startedInValue;
    private final List<KeyEvent> held = new ArrayList<>();
    private Subscription holding = Subscription.EMPTY;

    public EarlyTyping(Page page) {
        this.page = page;
        // The value loses the focus when a rename deletes its key.
        startedInValue = focused()
                .filter(node -> node.getAccessibleRole() == AccessibleRole.TEXT_AREA)
                .isPresent();
    }

    /** Holds the dialog's keys while it waits for the cluster. */
    public void follow(RequestDialog dialog, ObservableValue<Boolean> waiting) {
        dialog.window().addEventFilter(WindowEvent.WINDOW_CLOSE_REQUEST, _ -> drop());
        waiting.subscribe((_, isWaiting) -> {
            if (isWaiting) {
                drop();
                hold(dialog.window(), waiting::getValue);
            }
        });
    }

    /** Continues in the main window, while the task of the closed dialog is pending. */
    void holdWhile(BooleanSupplier isPending) {
        hold(page.host().window(), isPending);
    }

    /** Stops holding, and types into this key if it is the open one. */
    public void replayIn(TreePath key) {
        List<KeyEvent> keystrokes = List.copyOf(held);
        drop();
        Window window = page.host().window();
        for (KeyEvent keystroke : keystrokes) {
            Optional<TreePath> open =
                    page.cluster().editor().stateProperty().get().path();
            boolean isOpen = open.map(TreePath::asPlainPath).equals(Optional.of(key.asPlainPath()));
            if (!isOpen || Dialogs.isAnyOpen(window)) {
                return;
            }
            focused().ifPresent(node -> RepeatedInput.send(node, keystroke));
        }
    }

    void drop() {
        holding.unsubscribe();
        held.clear();
    }

    private void hold(Window window, BooleanSupplier isPending) {
        holding.unsubscribe();
        EventHandler<InputEvent> filter = event -> {
            if (isPending.getAsBoolean()) {
                accept(event);
            } else if (PRESSES.contains(event.getEventType())) {
                drop();
            }
        };
        window.addEventFilter(InputEvent.ANY, filter);
        // The title names the selected tab, which macOS's menus can change without an event in the window.
        holding = ((Stage) window)
                .titleProperty()
                .subscribe((_, _) -> drop())
                .and(() -> window.removeEventFilter(InputEvent.ANY, filter));
    }

    private void accept(InputEvent event) {
        if (event instanceof InputMethodEvent input) {
            event.consume();
            input.getCommitted().codePoints().mapToObj(EarlyTyping::typed).forEach(this::add);
        } else if (event instanceof KeyEvent key) {
            acceptKey(key);
        } else if (event.getEventType().equals(MouseEvent.MOUSE_PRESSED)) {
            drop();
        }
    }

    private void acceptKey(KeyEvent key) {
        boolean isPress = key.getEventType().equals(KeyEvent.KEY_PRESSED);
        if (isPress ? isForEditor(key) : TextInput.isTyping(key)) {
            add(key);
            key.consume();
        } else if (isPress && movesOn(key)) {
            drop();
        } else if (isPress) {
            // Its character follows as a typed event. Space or a second Enter must not press the focused button.
            key.consume();
        }
    }

    private boolean isForEditor(KeyEvent press) {
        if (EDITING.stream()
                .anyMatch(command ->
                        Shortcuts.of(command.shortcut().orElseThrow()).match(press))) {
            return true;
        }
        return TextAction.of(press).filter(this::isForEditor).isPresent();
    }

    private boolean isForEditor(TextAction action) {
        if (action == TextAction.NEXT_CONTROL || action == TextAction.PREVIOUS_CONTROL) {
            return false;
        }
        if (!held.isEmpty()) {
            return true;
        }
        // A first Enter repeats the submission, and a first Tab leads to Cancel. A line command needs a cursor.
        if (action == TextAction.NEW_LINE || action == TextAction.INDENT || action.isLineCommand()) {
            return false;
        }
        return startedInValue;
    }

    private Optional<Node> focused() {
        return Optional.ofNullable(page.host().window().getScene().getFocusOwner());
    }

    private static boolean movesOn(KeyEvent press) {
        KeyCode code = press.getCode();
        // Windows reports AltGr as Ctrl+Alt.
        boolean isAltGraph = press.isControlDown() && press.isAltDown();
        if (code.isModifierKey() || code == KeyCode.ENTER || isAltGraph) {
            return false;
        }
        boolean hasAlt = press.isAltDown() && OperatingSystem.current() != OperatingSystem.MAC;
        boolean isCommand = press.isShortcutDown() || hasAlt || code.isFunctionKey();
        return isCommand || code == KeyCode.ESCAPE || TextAction.of(press).isPresent();
    }

    private void add(KeyEvent keystroke) {
        if (held.size() < MAX_KEYSTROKES) {
            held.add(keystroke);
        }
    }

    private static KeyEvent typed(int codePoint) {
        return new KeyEvent(
                KeyEvent.KEY_TYPED, Character.toString(codePoint), "", KeyCode.UNDEFINED, false, false, false, false);
    }
}
