package io.e3fx.app.ui;

import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Opens a folder in the system's file manager, or a file in its default application. Stateless. */
public final class FileManager {

    private FileManager() {}

    /** Launches the program without waiting for it. */
    public static Process open(Path path) throws IOException {
        return new ProcessBuilder(command(OperatingSystem.current(), path))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    public static List<String> command(OperatingSystem os, Path path) {
        String program = os == OperatingSystem.MAC ? "open" : os.isWindows() ? "explorer" : "xdg-open";
        return List.of(program, path.toString());
    }
}
