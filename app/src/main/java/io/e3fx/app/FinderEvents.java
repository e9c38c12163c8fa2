package io.e3fx.app;

import com.sun.glass.ui.Application;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Receives the files that macOS asks the app to open. JavaFX has no public API for this, and AWT's handler is
 * called only if AWT owns the application, which would disable JavaFX's system menu bar. Confined to the FX
 * thread.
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
     * Reports the files that the app was started with, which JavaFX replays to a new handler, and all later ones.
     *
     * @param arguments the files on the command line; macOS reports them too, but they are already open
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
            // Finder's paths are absolute. Anything else is from the command line, such as the main class.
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
