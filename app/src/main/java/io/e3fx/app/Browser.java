package io.e3fx.app;

import io.e3fx.app.shell.Settings;
import io.e3fx.app.shell.SettingsFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.stage.Window;

/**
 * The desktop application. The system property {@code e3fx.home} names a folder for settings and clusters instead of
 * those of the platform. Each argument is a snapshot to open.
 */
public final class Browser extends Application {

    /** Names the folder for settings and clusters. */
    public static final String HOME_PROPERTY = "e3fx.home";

    private final Optional<Path> home =
            Optional.ofNullable(System.getProperty(HOME_PROPERTY)).map(Path::of);
    private SettingsFile.Loaded loaded = new SettingsFile.Loaded(Settings.defaults(), Optional.empty());
    private Optional<Path> newerSettings = Optional.empty();

    /** Made by the toolkit. */
    public Browser() {}

    /** Reads what was saved last, before there is a window that would wait for it. */
    @Override
    public void init() {
        loaded = Wiring.settingsFile(home).load();
        newerSettings = Wiring.settingsFile(home).newerFile();
    }

    @Override
    public void start(Stage stage) {
        Platform.setImplicitExit(false);
        speak(loaded.settings().preferences().language());
        Wiring wiring = new Wiring(stage, home, loaded.settings());
        stage.setOnCloseRequest(request -> {
            request.consume();
            wiring.close(Platform::exit);
            // An owned window that is still open when the toolkit ends can bring it down.
            List.copyOf(Window.getWindows()).reversed().forEach(Window::hide);
        });
        wiring.window().show();
        loaded.damaged().ifPresent(wiring::tellDamagedSettings);
        // There are no parameters unless the toolkit has launched this instance.
        Optional.ofNullable(getParameters())
                .map(Parameters::getRaw)
                .orElse(List.of())
                .forEach(file -> wiring.window().openSnapshot(Path.of(file)));
        newerSettings.ifPresent(wiring::warnOfNewerSettings);
    }

    /** Sets the language of all texts, the toolkit's too; numbers and times stay as the system has them. */
    private static void speak(Settings.Language language) {
        Locale formats = Locale.getDefault(Locale.Category.FORMAT);
        switch (language) {
            case SYSTEM -> {}
            case ENGLISH -> Locale.setDefault(Locale.ENGLISH);
            case CHINESE -> Locale.setDefault(Locale.SIMPLIFIED_CHINESE);
        }
        Locale.setDefault(Locale.Category.FORMAT, formats);
    }
}
