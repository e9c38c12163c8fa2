package io.e3fx.app;

import javafx.application.Application;

/**
 * Starts the desktop application. This class does not extend {@link Application}, so that the app can be launched from
 * the class path.
 */
public final class Main {

    private Main() {}

    /** Opens the window and returns when it is closed. */
    public static void main(String[] arguments) {
        Application.launch(Browser.class, arguments);
    }
}
