package io.e3fx.app.shell.settings;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.SaveTarget;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Stores the settings in a JSON file, which is replaced atomically. An unreadable file is moved aside. Thread-safe. */
public final class SettingsFile {

    private static final String FILE_NAME = "settings.json";

    private final Path file;

    /** Uses the settings file in the given folder, which need not exist. */
    public SettingsFile(Path folder) {
        this.file = folder.resolve(FILE_NAME);
    }

    /** Returns the platform's conventional folder for settings. */
    public static Path userFolder(Map<String, String> environment, OperatingSystem os, Path userHome) {
        if (os == OperatingSystem.MAC) {
            return userHome.resolve("Library").resolve("Application Support").resolve("e3fx");
        }
        if (os.isWindows()) {
            String appData = environment.get("APPDATA");
            return appData == null || appData.isBlank() ? userHome.resolve("e3fx") : Path.of(appData, "e3fx");
        }
        String config = environment.get("XDG_CONFIG_HOME");
        return (config == null || config.isBlank() ? userHome.resolve(".config") : Path.of(config)).resolve("e3fx");
    }

    /**
     * The result of loading the settings. Immutable.
     *
     * @param settings the saved settings, or the defaults if they cannot be read
     * @param corruptFile where an unreadable file was moved to keep it from being overwritten
     */
    public record Loaded(Settings settings, Optional<Path> corruptFile) {}

    public synchronized Loaded load() {
        try {
            Settings found = Files.exists(file) ? SettingsJson.parse(UserFiles.text(file)) : Settings.defaults();
            return new Loaded(found, Optional.empty());
        } catch (IOException | InvalidFileException | IllegalArgumentException _) {
            return new Loaded(
                    Settings.defaults(), newerFile().isPresent() ? Optional.empty() : Optional.of(moveCorruptAside()));
        }
    }

    /**
     * Returns the settings file if it has a newer format than this release supports. Such a file is read as far as
     * possible, but never replaced or renamed.
     */
    public synchronized Optional<Path> newerFile() {
        try {
            return SettingsJson.isNewer(UserFiles.text(file)) ? Optional.of(file) : Optional.empty();
        } catch (IOException | InvalidFileException _) {
            return Optional.empty();
        }
    }

    /** Moves the corrupt file aside. Returns its new path, or the old one if the move fails. */
    private Path moveCorruptAside() {
        Path backup = file.resolveSibling(FILE_NAME + ".damaged");
        try {
            return SaveTarget.keeping(backup).moveFrom(file);
        } catch (IOException _) {
            return file;
        }
    }

    /**
     * Replaces the saved settings.
     *
     * @throws IOException if the file cannot be written; the message names the file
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
