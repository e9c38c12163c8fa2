package io.e3fx.app.ui;

/**
 * Stops JavaFX from grabbing the pointer under GTK. It grabs the pointer when a drag begins, and lets go when the window
 * receives the button's release. Drag and drop consumes that release, so a modal dialog that a drop opens would receive
 * no clicks. Other drags need only X's implicit grab, and popups close when their window loses the focus.
 */
public final class PointerGrabs {
    private PointerGrabs() {}

    /** Call before JavaFX starts. */
    public static void disable() {
        System.setProperty("glass.disableGrab", "true");
    }
}
