package io.e3fx.app.ui;

import javafx.collections.ListChangeListener;
import javafx.event.EventHandler;
import javafx.scene.input.DragEvent;
import javafx.stage.Modality;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * Ends the pointer grabs that JavaFX leaves behind under GTK. It grabs the pointer when a drag begins, and lets go when
 * the window receives the button's release. Drag and drop consumes that release, and a window behind a modal dialog
 * ignores it, so no other window would receive clicks.
 *
 * <p>{@code glass.disableGrab} is no alternative: a menu needs its grab to notice a click on the title bar.
 */
public final class PointerGrabs {
    private PointerGrabs() {}

    /** Releases the pointer after each drag from the window, and whenever a modal dialog opens. */
    public static Subscription releaseStale(Window dragSource, Gtk gtk) {
        EventHandler<DragEvent> onDragDone = _ -> gtk.ungrabPointer();
        ListChangeListener<Window> onNewWindows = change -> {
            while (change.next()) {
                if (change.getAddedSubList().stream().anyMatch(PointerGrabs::isModal)) {
                    gtk.ungrabPointer();
                }
            }
        };
        dragSource.addEventFilter(DragEvent.DRAG_DONE, onDragDone);
        Window.getWindows().addListener(onNewWindows);
        return () -> {
            dragSource.removeEventFilter(DragEvent.DRAG_DONE, onDragDone);
            Window.getWindows().removeListener(onNewWindows);
        };
    }

    private static boolean isModal(Window window) {
        return window instanceof Stage stage && stage.getModality() != Modality.NONE;
    }
}
