package io.e3fx.app;

import com.sun.glass.ui.Application;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Receives the files that macOS asks the app to open. It uses an internal JavaFX API, because there is no public one.
 * AWT's handler is no alternative: it works only if AWT owns the application, which disables JavaFX's system menu bar.
 * Confined to the FX thread.
 */
final class FinderEvents extends Application.EventHandler {

    private final Application.EventHandler toolkit;
    private final Consumer<Path> open;
    private List<Path> ignored = List.of();

    private FinderEvents(Application.EventHandler toolkit, Consumer<Path> open) {
        this.toolkit = toolkit;
        this.open = open;
    }

    /**
     * Installs a handler that passes to {@code open} each file that macOS asks the app to open. This includes the files
     * that the app was launched with, because JavaFX replays them to a new handler.
     *
     * @param arguments the files on the command line; macOS reports them too, but they are skipped because they are
     *     already open
     */
    static void install(List<Path> arguments, Consumer<Path> open) {
        Application application = Application.GetApplication();
        FinderEvents events = new FinderEvents(application.getEventHandler(), open);
        events.ignored = arguments;
        application.setEventHandler(events);
        events.ignored = List.of();
    }

    @Override
    public void handleOpenFilesAction(Application application, long time, String[] files) {
        for (String name : files) {
            Path file = Path.of(name);
            // Skip relative paths. Finder sends absolute paths, so a relative one is a command-line argument, such as
            // the name of the main class.
            if (file.isAbsolute() && !ignored.contains(file)) {
                open.accept(file);
            }
        }
    }

    @Override
    public void handleQuitAction(Application application, long time) {
        toolkit.handleQuitAction(application, time);
    }

    @Override
    public void handlePreferencesChanged(Map<String, Object> preferences) {
        toolkit.handlePreferencesChanged(preferences);
    }
}
