package io.e3fx.app;

import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.shell.settings.Languages;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.SettingsFile;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.os.OperatingSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import javafx.util.Subscription;

/**
 * The desktop application. Each command-line argument is a snapshot file to open. The system property {@code e3fx.home}
 * overrides the platform's default folders for settings and clusters.
 */
public final class Browser extends Application {

    /** The system property that overrides the folder for settings and clusters. */
    public static final String HOME_PROPERTY = "e3fx.home";

    private final Optional<Path> home = home();
    private SettingsFile.Loaded loaded = new SettingsFile.Loaded(Settings.defaults(), Optional.empty());
    private Optional<Path> newerSettings = Optional.empty();

    /** Called by JavaFX, on the FX thread. */
    public Browser() {
        if (OperatingSystem.current() == OperatingSystem.MAC) {
            // Glass keeps the first name that it gets for Hide and Quit. Without a bundle, that would be this class's.
            com.sun.glass.ui.Application.GetApplication().setName(Texts.load().get("app.name"));
        }
    }

    static Optional<Path> home() {
        return Optional.ofNullable(System.getProperty(HOME_PROPERTY)).map(Path::of);
    }

    /** Loads the settings before the window exists, so that the FX thread does not block on them. */
    @Override
    public void init() {
        loaded = Wiring.settingsFile(home).load();
        newerSettings = Wiring.settingsFile(home).newerFile();
    }

    @Override
    public void start(Stage stage) {
        Platform.setImplicitExit(false);
        boolean hasFont = Languages.apply(loaded.settings().preferences().language(), Languages::hasChineseFont);
        Wiring wiring = new Wiring(stage, home, loaded.settings());
        // Main has logged the errors so far. From now on, the window also shows them.
        if (Thread.getDefaultUncaughtExceptionHandler() instanceof AppLog) {
            Thread.setDefaultUncaughtExceptionHandler(wiring.log());
        }
        Subscription collector = IdleCollector.start(wiring.window()::hasRunningTasks);
        wiring.window().onQuit(() -> {
            collector.unsubscribe();
            wiring.close(Platform::exit);
            // Close all windows now, because JavaFX can crash on exit if a child window is still open.
            List.copyOf(Window.getWindows()).reversed().forEach(Window::hide);
        });
        wiring.window().show();
        loaded.corruptFile().ifPresent(wiring::warnOfCorruptSettings);
        // getParameters() is null unless JavaFX launched this instance.
        List<Path> files = Optional.ofNullable(getParameters()).map(Parameters::getRaw).orElse(List.of()).stream()
                .map(Path::of)
                .toList();
        files.forEach(wiring.window()::openSnapshot);
        newerSettings.ifPresent(wiring::warnOfNewerSettings);
        if (!hasFont) {
            wiring.window().warnUntilClosed(Texts.load().get("language.noFont"));
        }
        Thread launches =
                Wiring.singleInstance(home).serve(FxMailbox.onPulse()::post, more -> activate(stage, wiring, more));
        // While the app quits, a launch waits for the lock instead.
        stage.addEventHandler(WindowEvent.WINDOW_HIDING, _ -> launches.interrupt());
    }

    /** Brings the window and its dialogs to the front, and opens the files. */
    private static void activate(Stage stage, Wiring wiring, List<Path> files) {
        if (!stage.isShowing()) {
            return;
        }
        stage.setIconified(false);
        for (Window window : List.copyOf(Window.getWindows())) {
            if (window instanceof Stage shown) {
                shown.toFront();
                shown.requestFocus();
            }
        }
        files.forEach(wiring.window()::openSnapshot);
    }
}
