package io.e3fx.app.shell;

import io.e3fx.app.files.UnfitFileException;
import io.e3fx.app.files.UserFiles;
import io.e3fx.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings as a JSON file, replaced as a whole so that it is never half-written. What can't be
 * read is put aside. Thread-safe.
 */
public final class SettingsFile {

    private static final String FILE_NAME = "settings.json";

    private final Path file;

    /** The file in this folder, which need not exist. */
    public SettingsFile(Path folder) {
        this.file = folder.resolve(FILE_NAME);
    }

    /** The folder for settings that the platform wants. */
    public static Path userFolder(Map<String, String> environment, String osName, Path userHome) {
        String os = osName.toLowerCase(Locale.ROOT);
        if (os.contains("mac")) {
            return userHome.resolve("Library").resolve("Application Support").resolve("e3fx");
        }
        if (os.contains("win")) {
            String appData = environment.get("APPDATA");
            return appData == null || appData.isBlank() ? userHome.resolve("e3fx") : Path.of(appData, "e3fx");
        }
        String config = environment.get("XDG_CONFIG_HOME");
        return (config == null || config.isBlank() ? userHome.resolve(".config") : Path.of(config)).resolve("e3fx");
    }

    /**
     * What was found at the start. Immutable.
     *
     * @param settings what was saved last; the defaults if nothing can be read
     * @param damaged the file that is there and can't be read; it was given this other name, so that it is not overwritten
     */
    public record Loaded(Settings settings, Optional<Path> damaged) {}

    /** What was saved last. */
    public synchronized Loaded load() {
        try {
            Settings found = Files.exists(file) ? SettingsJson.parse(UserFiles.text(file)) : Settings.defaults();
            return new Loaded(found, Optional.empty());
        } catch (IOException | UnfitFileException | IllegalArgumentException _) {
            return new Loaded(
                    Settings.defaults(), newerFile().isPresent() ? Optional.empty() : Optional.of(keepDamaged()));
        }
    }

    /** The file, if it has a newer format. It is then read as far as possible, and never replaced or renamed. */
    public synchronized Optional<Path> newerFile() {
        try {
            return SettingsJson.isNewer(UserFiles.text(file)) ? Optional.of(file) : Optional.empty();
        } catch (IOException | UnfitFileException _) {
            return Optional.empty();
        }
    }

    /** The name under which it is now; its own, if it can't be renamed. */
    private Path keepDamaged() {
        Path kept = file.resolveSibling(FILE_NAME + ".damaged");
        try {
            return Files.move(file, kept, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException _) {
            return file;
        }
    }

    /**
     * Replaces what was saved.
     *
     * @throws IOException with the file's name if it can't be written
     */
    public synchronized void save(Settings settings) throws IOException {
        if (newerFile().isPresent()) {
            throw new IOException(file + " was written by a newer version of e3fx");
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        try {
            AtomicFile.write(file, SettingsJson.render(settings));
        } catch (IOException failure) {
            throw new IOException("cannot write " + file + ": " + failure.getMessage(), failure);
        }
    }
}
