package io.e3fx.app;

import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.UserCaches;
import io.e3fx.os.NativeText;
import io.e3fx.os.ProcessArguments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.Optional;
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
            fail(NativeText.describe(e));
        }
    }

    private static void fail(String message) {
        System.err.println("e3fx: " + message);
        System.exit(1);
    }

    private static void launch(String[] files) {
        // Reject names here, because JavaFX would report the exception as a crash.
        var _ = ClusterHome.ofUser();
        for (String file : files) {
            var _ = NativeText.path(file);
        }
        AppLog log = Wiring.newLog(Browser.home(), Scheduler.SYSTEM);
        Thread.setDefaultUncaughtExceptionHandler(log);
        Scheduler.SYSTEM.start("preload", () -> {
            preload();
            log.started();
        });
        UserCaches.fillInBackground();
        try {
            Application.launch(Browser.class, files);
        } catch (RuntimeException e) {
            // The log omits the messages of exceptions, and these have the only hint.
            Throwable cause = toolkitFailure(e).orElseThrow(() -> e);
            fail("cannot open a window (" + cause.getMessage() + "); to start a cluster without the app, run: e3fx up");
        }
    }

    /** Finds a missing display or native library. JavaFX wraps all exceptions of the app itself. */
    private static Optional<Throwable> toolkitFailure(RuntimeException failure) {
        if (failure instanceof UnsupportedOperationException) {
            return Optional.of(failure);
        }
        return Optional.ofNullable(failure.getCause()).filter(UnsatisfiedLinkError.class::isInstance);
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
