package io.e3fx.app.manual;

import io.e3fx.testkit.ExternalProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A bash session with its own folder, in which apps run headless. Confined to one thread. */
final class Terminal implements AutoCloseable {
    private static final String END = "--- ended with ";
    private static final String NETWORK = "PATH=$PATH:/usr/sbin:/sbin ip link set lo up";

    private final Path errors;
    private final Process bash;
    private final Writer keyboard;
    private final BufferedReader screen;

    /** The result of a command. */
    record Result(int status, String output, String errors) {}

    private Terminal(Path folder, String... shell) throws IOException {
        errors = folder.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder(shell)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()));
        String java = System.getProperty("java.home");
        String home = folder.resolve("home").toString();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        java + "/bin:" + System.getenv("PATH"),
                        "JAVA_HOME",
                        java,
                        "E3FX_HOME",
                        home,
                        "DISPLAY",
                        "in memory",
                        "JAVA_TOOL_OPTIONS",
                        "-Dglass.platform=Headless -Dprism.order=sw -De3fx.home=" + home));
        bash = builder.start();
        keyboard = bash.outputWriter();
        screen = bash.inputReader();
    }

    /** Opens a session that shares this process's network. */
    static Terminal open(Path folder) throws IOException {
        return new Terminal(folder, ExternalProgram.BASH.path(), "--norc");
    }

    /** Opens a session with its own network namespace, in which the default ports are free. */
    static Terminal isolated(Path folder) throws IOException {
        Terminal terminal =
                new Terminal(folder, ExternalProgram.UNSHARE.path(), "-Urn", ExternalProgram.BASH.path(), "--norc");
        terminal.type("set -m; " + NETWORK);
        return terminal;
    }

    /** Whether this system lets users create network namespaces. */
    static boolean isPossible() throws IOException, InterruptedException {
        return new ProcessBuilder(ExternalProgram.UNSHARE.path(), "-Urn", "sh", "-c", NETWORK)
                        .start()
                        .waitFor()
                == 0;
    }

    /** Enters a command and waits for it to finish. */
    Result type(String line) {
        try {
            Files.writeString(errors, "");
            keyboard.write("{ " + line + "\n} < /dev/null; echo \"" + END + "$?\"\n");
            keyboard.flush();
            StringBuilder output = new StringBuilder();
            for (String shown = screen.readLine(); shown != null; shown = screen.readLine()) {
                int end = shown.indexOf(END);
                if (end >= 0) {
                    output.append(shown, 0, end);
                    return new Result(
                            Integer.parseInt(shown.substring(end + END.length())),
                            output.toString().strip(),
                            Files.readString(errors));
                }
                output.append(shown).append('\n');
            }
            throw new IOException("the terminal has ended: " + Files.readString(errors));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops all processes that are still running in the session. */
    @Override
    public void close() {
        bash.descendants().forEach(ProcessHandle::destroyForcibly);
        bash.destroyForcibly();
    }
}
