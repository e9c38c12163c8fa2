package io.e3fx.app;

import io.e3fx.app.SingleInstance.Claim;
import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.files.TemporaryPath;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.UserCaches;
import io.e3fx.os.NativeText;
import io.e3fx.os.ProcessArguments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.Application;

/**
 * Starts the desktop application. This class does not extend {@link Application}, so that the app can be launched from
 * the class path.
 */
public final class Main {

    private Main() {}

    /** Opens the window and returns when it is closed, or passes the arguments to an app that is already running. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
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

    private static void launch(String[] files) throws IOException, InterruptedException {
        // Reject names here, because JavaFX would report the exception as a crash.
        var _ = ClusterHome.ofUser();
        List<Path> paths = Stream.of(files).map(NativeText::path).toList();
        switch (Wiring.singleInstance(Browser.home()).claim(paths)) {
            case Claim.Acquired acquired -> {
                try (var _ = acquired.lock()) {
                    run(files);
                }
            }
            case Claim.Unlockable(IOException cause) -> {
                System.err.println(
                        "e3fx: cannot lock the settings folder, so do not start a second app: " + cause.getMessage());
                run(files);
            }
            case Claim.Forwarded _ -> System.err.println("e3fx: the app is already running; using its window");
            case Claim.Blocked _ -> {
                System.err.println(Texts.load().get("app.alreadyRunning"));
                show(AlreadyRunning.class);
                System.exit(1);
            }
        }
    }

    private static void run(String[] files) {
        AppLog log = Wiring.newLog(Browser.home(), Scheduler.SYSTEM);
        Thread.setDefaultUncaughtExceptionHandler(log);
        Scheduler.SYSTEM.start("preload", () -> {
            preload();
            log.started();
            TemporaryPath.deleteLeftovers();
        });
        UserCaches.fillInBackground();
        show(Browser.class, files);
    }

    private static void show(Class<? extends Application> application, String... arguments) {
        try {
            Application.launch(application, arguments);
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
