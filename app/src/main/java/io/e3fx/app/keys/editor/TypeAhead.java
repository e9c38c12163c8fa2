package io.e3fx.app.keys.editor;

import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;

/**
 * Buffers the keystrokes that arrive while a value is being saved, and replays them once the value is editable again.
 */
final class TypeAhead {

    private static final int MAX_EVENTS = 10_000;

    private final List<KeyEvent> held = new ArrayList<>();
    private final FxMailbox mailbox;
    private Optional<TreePath> key = Optional.empty();
    private boolean isSaving;

    TypeAhead(Node value, FxMailbox mailbox) {
        this.mailbox = mailbox;
        value.addEventFilter(KeyEvent.ANY, event -> {
            if ((isSaving || !held.isEmpty()) && held.size() < MAX_EVENTS && isForText(event)) {
                held.add(event.copyFor(value, event.getTarget()));
                event.consume();
            }
        });
    }

    void follow(EditState state) {
        if (!state.path().equals(key)) {
            held.clear();
        }
        key = state.path();
        isSaving = state.typed().isPresent() && !(state instanceof EditState.Editing);
        if (!isSaving && !held.isEmpty()) {
            mailbox.post(() -> {
                List<KeyEvent> events = List.copyOf(held);
                held.clear();
                events.forEach(event -> Event.fireEvent(event.getTarget(), event));
            });
        }
    }

    /**
     * Whether the keystroke is meant for the text editor. Other keystrokes, such as window shortcuts, are not held back
     * during a save.
     */
    private static boolean isForText(KeyEvent event) {
        return event.getTarget() instanceof TextView
                && switch (event.getCode()) {
                    case UNDEFINED, BACK_SPACE, DELETE, ENTER, LEFT, RIGHT, UP, DOWN, HOME, END, A, V, X ->
                        !event.isAltDown() || event.getEventType().equals(KeyEvent.KEY_TYPED);
                    default -> false;
                };
    }
}
