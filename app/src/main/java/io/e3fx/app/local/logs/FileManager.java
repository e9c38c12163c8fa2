package io.e3fx.app.local.logs;

import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Opens folders in the system's file manager. Stateless. */
final class FileManager {

    private FileManager() {}

    /** Launches the file manager without waiting for it. */
    static void open(Path folder) throws IOException {
        new ProcessBuilder(command(OperatingSystem.current(), folder))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    static List<String> command(OperatingSystem os, Path folder) {
        String program = os == OperatingSystem.MAC ? "open" : os.isWindows() ? "explorer" : "xdg-open";
        return List.of(program, folder.toString());
    }
}
