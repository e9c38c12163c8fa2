package io.e3fx.launcher.cluster;

import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.process.DetachedProcess;
import io.e3fx.os.LowPriority;
import io.e3fx.os.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The AOT caches that are created on the user's machine. The portable archive, the dmg and the msi need them, because
 * they ship without caches.
 *
 * @param folder where the caches are stored, inside the user's cache folder; the start script derives the name from the
 *     build and the runtime
 * @param lib the installation's directory that contains {@code app} and {@code node}
 */
public record UserCaches(Path folder, Path lib, Path javaHome) {
    private static final String ORIGIN = "origin";
    private static final Duration RETRY_DELAY = Duration.ofDays(1);

    /** Returns the directory of this runtime's caches, or empty if they are beside the jars. */
    public static Optional<Path> configuredFolder() {
        try {
            return Optional.of(Path.of(System.getProperty("e3fx.cache", ""))).filter(Path::isAbsolute);
        } catch (InvalidPathException _) {
            // The path can be invalid on Windows, where JVM options lose characters outside the ANSI code page.
            return Optional.empty();
        }
    }

    /**
     * Returns this process's caches. Empty if the installation keeps them beside its jars, and in a source build, which
     * has no build ID and whose script trains them.
     */
    public static Optional<UserCaches> current() {
        return configuredFolder()
                .map(folder -> new UserCaches(
                        folder,
                        Path.of(System.getProperty("e3fx.node.lib", ""), "..")
                                .toAbsolutePath()
                                .normalize(),
                        Path.of(System.getProperty("java.home"))))
                .filter(caches -> Files.exists(caches.buildId()));
    }

    /**
     * Starts a process that creates the caches, and that may outlive this process. Does nothing if the caches exist, or
     * if creating them was attempted recently.
     */
    public static void fillInBackground() {
        Optional<UserCaches> caches = current();
        try {
            if (caches.isPresent()
                    && !"off".equals(System.getenv("E3FX_AOT"))
                    && caches.get().claim(Instant.now())) {
                caches.get().startTraining();
            }
        } catch (IOException _) {
            // The folder is not writable, or another process is already creating the caches. The caches are optional,
            // so ignore the failure.
        }
    }

    /**
     * Returns whether the caller should start the training run that creates the caches. If so, creates the run's log
     * file, which stops other processes from starting a run too. A run that did not complete is retried once, after
     * a day.
     */
    boolean claim(Instant now) throws IOException {
        if (Files.exists(marker(".done"))) {
            return false;
        }
        Path log = marker(".log");
        if (Files.exists(log)) {
            if (Files.getLastModifiedTime(log).toInstant().plus(RETRY_DELAY).isAfter(now)) {
                return false;
            }
            // A second failure is no accident, so this attempt is the last one, whatever its result.
            Files.createFile(marker(".done"));
            Files.delete(log);
        }
        Folders.createPrivate(folder);
        Files.createFile(log);
        Files.write(folder.resolve(ORIGIN), List.of(lib.toString(), javaHome.toString()));
        return true;
    }

    private void startTraining() throws IOException {
        List<String> command = new ArrayList<>(DetachedProcess.commandPrefix());
        command.addAll(LowPriority.commandPrefix());
        command.addAll(List.of(
                javaHome.resolve("bin", OperatingSystem.current().executable("java"))
                        .toString(),
                "@" + lib.resolve("app", "command.options"),
                "-cp",
                lib.resolve("app") + File.separator + "*",
                "-De3fx.node.lib=" + lib.resolve("node"),
                "-De3fx.cache=" + folder,
                "-De3fx.javafx=" + System.getProperty("e3fx.javafx", ""),
                "io.e3fx.launcher.cli.MakeCaches"));
        ProcessBuilder builder = ChildJvm.processBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(marker(".log").toFile());
        builder.environment().put("E3FX_AOT", "off");
        builder.start().getOutputStream().close();
    }

    public void markComplete() throws IOException {
        Files.writeString(marker(".done"), "");
    }

    /** Deletes the caches of installations and runtimes that have since been removed or replaced. */
    public void deleteOutdated() throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(Objects.requireNonNull(folder.getParent()))) {
            for (Path other : folders) {
                try {
                    List<String> origin = Files.readAllLines(other.resolve(ORIGIN));
                    if (!other.equals(folder)
                            && origin.size() == 2
                            && new UserCaches(other, Path.of(origin.getFirst()), Path.of(origin.getLast()))
                                    .isOutdated()) {
                        Folders.delete(other);
                    }
                } catch (IOException | InvalidPathException _) {
                    // Skip the directory: it is not a cache directory, or it is still in use on Windows.
                }
            }
        }
    }

    private Path buildId() {
        return lib.resolve("app", "build-id");
    }

    private boolean isOutdated() {
        try {
            return Files.notExists(marker(".log"));
        } catch (IOException _) {
            return true;
        }
    }

    /**
     * Returns the path of a marker file that records the state of the training run. The file name is a fingerprint of
     * the installation and the Java runtime, so an old marker is ignored once either is moved or replaced.
     */
    private Path marker(String extension) throws IOException {
        Path build = buildId();
        int fingerprint = Objects.hash(
                lib.toRealPath().toString(),
                Files.readString(build),
                Files.getLastModifiedTime(build).toMillis(),
                Files.getLastModifiedTime(javaHome.resolve("lib", "modules")).toMillis());
        return folder.resolve(Integer.toHexString(fingerprint).concat(extension));
    }
}
