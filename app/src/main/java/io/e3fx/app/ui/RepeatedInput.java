package io.e3fx.app.ui;

import io.e3fx.client.transport.Scheduler;
import javafx.collections.ListChangeListener;
import javafx.event.Event;
import javafx.event.EventDispatchChain;
import javafx.event.EventDispatcher;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link HeldKeys} and {@link DoubleClicks} to all windows that are shown from now on, including menus, because
 * a repeat often arrives in another window than the first press. Confined to the FX thread.
 */
public final class RepeatedInput implements AutoCloseable {

    private final HeldKeys keys;
    private final DoubleClicks clicks;
    private final ListChangeListener<Window> onWindows = change -> {
        while (change.next()) {
            change.getAddedSubList().forEach(this::guard);
        }
    };

    /** Whether a key is being dispatched. Controls pass a key on by firing a copy, which is no repeat. */
    private boolean isInKey;

    public RepeatedInput(Scheduler clock) {
        keys = new HeldKeys(clock::nanoTime);
        clicks = new DoubleClicks(clock::nanoTime);
        Window.getWindows().addListener(onWindows);
    }

    /** Sends a key event that does not come from the keyboard. It ends with a release, so that it has no repeats. */
    public static void send(Node target, KeyEvent event) {
        Window window = target.getScene().getWindow();
        target.fireEvent(event.copyFor(target, target));
        window.fireEvent(new KeyEvent(KeyEvent.KEY_RELEASED, "", "", event.getCode(), false, false, false, false));
    }

    @Override
    public void close() {
        Window.getWindows().removeListener(onWindows);
    }

    private void guard(Window window) {
        if (!(window.getEventDispatcher() instanceof Guard)) {
            window.setEventDispatcher(new Guard(window.getEventDispatcher()));
        }
    }

    /** A filter would come too late, because a window first redirects its keys to its open menus. */
    private final class Guard implements EventDispatcher {
        private final EventDispatcher standard;

        Guard(EventDispatcher standard) {
            this.standard = standard;
        }

        @Override
        public @Nullable Event dispatchEvent(Event event, EventDispatchChain tail) {
            if (event instanceof KeyEvent key && !isInKey) {
                return dispatchKey(key, tail);
            }
            if (event instanceof MouseEvent mouse) {
                return clicks.admits(mouse) ? dispatchMouse(mouse, tail) : null;
            }
            return standard.dispatchEvent(event, tail);
        }

        private @Nullable Event dispatchMouse(MouseEvent mouse, EventDispatchChain tail) {
            Event rest = standard.dispatchEvent(mouse, tail);
            clicks.handled(mouse);
            return rest;
        }

        private @Nullable Event dispatchKey(KeyEvent key, EventDispatchChain tail) {
            clicks.interrupt();
            isInKey = true;
            try {
                return keys.admits(key) ? standard.dispatchEvent(key, tail) : null;
            } finally {
                isInKey = false;
                keys.passed(key);
            }
        }
    }
}
