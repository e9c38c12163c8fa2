package io.e3fx.app.local.logs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Opens folders in the system's file manager. Stateless. */
final class FileManager {

    private FileManager() {}

    /** Launches the file manager without waiting for it. */
    static void open(Path folder) throws IOException {
        new ProcessBuilder(command(System.getProperty("os.name"), folder))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    static List<String> command(String osName, Path folder) {
        String os = osName.toLowerCase(Locale.ROOT);
        String program = os.contains("mac") ? "open" : os.contains("win") ? "explorer" : "xdg-open";
        return List.of(program, folder.toString());
    }
}
