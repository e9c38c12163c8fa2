package io.e3fx.app;

import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.UserCaches;
import io.e3fx.os.NativeText;
import io.e3fx.os.ProcessArguments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import javafx.application.Application;

/**
 * Starts the desktop application. This class does not extend {@link Application}, so that the app can be launched from
 * the class path.
 */
public final class Main {

    private Main() {}

    /** Opens the window and returns when it is closed. */
    public static void main(String[] arguments) {
        try {
            launch(ProcessArguments.of(Main.class, arguments));
        } catch (InvalidPathException e) {
            System.err.println("e3fx: " + NativeText.describe(e));
            System.exit(1);
        }
    }

    private static void launch(String[] files) {
        for (String file : files) {
            // Reject a name here, because JavaFX would report the exception as a crash.
            var _ = Path.of(file);
        }
        AppLog log = Wiring.newLog(Browser.home(), Scheduler.SYSTEM);
        Thread.setDefaultUncaughtExceptionHandler(log);
        Scheduler.SYSTEM.start("preload", () -> {
            preload();
            log.started();
        });
        UserCaches.fillInBackground();
        Application.launch(Browser.class, files);
    }

    /** Loads the texts, the locale's formats and the JSON parser while JavaFX loads its native libraries. */
    private static void preload() {
        try {
            var _ = JsonObject.parse("{}");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        var _ = Texts.load();
        var _ = Texts.number(0);
    }
}
