package io.e3fx.app.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.files.TemporaryPath;
import io.e3fx.os.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives tunnels the PATH of the user's login shell. An app that macOS starts from Finder has only the system's
 * directories, so it would find neither kubectl nor the credential plugins that kubectl runs. Thread-safe.
 */
final class LoginPath {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Separates the PATH from whatever the shell's startup files print. */
    private static final String MARKER = "e3fx-path:";

    /** printenv joins the directories with colons in every shell, including fish. */
    private static final String SCRIPT = "printf " + MARKER + "; /usr/bin/printenv PATH";

    private final Optional<String> shell;
    private final Duration timeout;
    private Optional<String> path = Optional.empty();

    LoginPath() {
        this(OperatingSystem.current(), System.getenv(), TIMEOUT);
    }

    LoginPath(OperatingSystem system, Map<String, String> environment, Duration timeout) {
        // An app that was started in a terminal has that shell's PATH, and a second shell would take over the terminal.
        this.shell = system == OperatingSystem.MAC && !environment.containsKey("TERM")
                ? Optional.of(environment.getOrDefault("SHELL", "/bin/zsh"))
                : Optional.empty();
        this.timeout = timeout;
    }

    /** Returns a builder for the command. It has the app's own PATH if the shell is not needed or does not respond. */
    ProcessBuilder builder(List<String> command) throws InterruptedException {
        List<String> words = new ArrayList<>(command);
        ProcessBuilder builder = new ProcessBuilder(words);
        path().ifPresent(directories -> {
            builder.environment().put("PATH", directories);
            // Java looks for the program in the PATH of this process, not in that of the builder.
            words.set(0, locate(words.getFirst(), directories));
        });
        return builder;
    }

    private static String locate(String program, String directories) {
        return program.contains("/")
                ? program
                : Stream.of(directories.split(":", -1))
                        .map(directory -> new File(directory, program))
                        .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
                        .map(File::getPath)
                        .findFirst()
                        .orElse(program);
    }

    private synchronized Optional<String> path() throws InterruptedException {
        if (path.isEmpty() && shell.isPresent()) {
            try {
                path = ask(shell.get());
            } catch (IOException _) {
                // The tunnel reports a program that it does not find, and its next attempt asks again.
            }
        }
        return path;
    }

    /** The shell is interactive, because installers often add to the PATH in {@code .zshrc}. */
    private Optional<String> ask(String program) throws IOException, InterruptedException {
        // A pipe would stay open as long as a daemon that the startup files have started.
        try (TemporaryPath temporary = TemporaryPath.file("path")) {
            Path output = temporary.path();
            Process process = new ProcessBuilder(program, "-l", "-i", "-c", SCRIPT)
                    .redirectOutput(output.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                process.getOutputStream().close();
                var _ = process.waitFor(timeout);
            } finally {
                process.destroyForcibly();
            }
            return Pattern.compile(MARKER + "(.+)\n")
                    .matcher(new String(Files.readAllBytes(output), UTF_8))
                    .results()
                    .findFirst()
                    .map(match -> match.group(1));
        }
    }
}
