package io.e3fx.app.ui;

import java.util.HashMap;
import java.util.Map;
import javafx.collections.ListChangeListener;
import javafx.event.Event;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Subscription;

/** Closes menus and drop-down lists when their window moves without a click, as it does by a keyboard shortcut. */
public final class Popups implements AutoCloseable {

    private final Map<Window, Subscription> open = new HashMap<>();
    private final ListChangeListener<Window> onWindows = change -> {
        while (change.next()) {
            change.getRemoved().forEach(this::hidden);
            change.getAddedSubList().forEach(this::shown);
        }
    };

    public Popups() {
        Window.getWindows().addListener(onWindows);
    }

    private void shown(Window window) {
        if (window instanceof PopupWindow popup
                && popup.isAutoHide()
                && popup.getOwnerWindow() instanceof Stage owner) {
            open.put(
                    popup,
                    Subscription.combine(
                            owner.xProperty().subscribe((_, _) -> autoHide(popup)),
                            owner.yProperty().subscribe((_, _) -> autoHide(popup))));
        }
    }

    /** Hides a popup as JavaFX does. Without the event, a menu bar stays active, and its next click opens nothing. */
    private static void autoHide(PopupWindow popup) {
        popup.hide();
        if (popup.getOnAutoHide() != null) {
            popup.getOnAutoHide().handle(new Event(popup, popup, Event.ANY));
        }
    }

    private void hidden(Window window) {
        Subscription moves = open.remove(window);
        if (moves != null) {
            moves.unsubscribe();
        }
    }

    @Override
    public void close() {
        Window.getWindows().removeListener(onWindows);
        open.values().forEach(Subscription::unsubscribe);
    }
}
