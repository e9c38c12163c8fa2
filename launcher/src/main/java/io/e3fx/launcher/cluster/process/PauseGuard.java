package io.e3fx.launcher.cluster.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Resumes a paused member if this process, which owns it, dies. A member should exit when its owner dies, but cannot do
 * so while paused. The guard is a shell that waits for EOF on a pipe from this process.
 */
public final class PauseGuard implements AutoCloseable {

    /**
     * The guard's shell script. It waits for EOF on standard input, then resumes the member ({@code $1}) unless the
     * marker file ({@code $2}) exists. The script sees EOF only if this JVM dies, because a normal {@code close} kills
     * the shell.
     */
    private static final String SCRIPT = "read -r _ || [ -e \"$2\" ] || kill -CONT \"$1\"";

    private final Process shell;

    private PauseGuard(Process shell) {
        this.shell = shell;
    }

    /**
     * Starts guarding the process.
     *
     * @param detachedMarker a marker file; if it exists when this JVM dies, the guard leaves the member paused
     * @throws IOException if the shell cannot be started
     */
    public static PauseGuard start(long pid, Path detachedMarker) throws IOException {
        List<String> command = new ArrayList<>(DetachedProcess.commandPrefix());
        command.addAll(List.of("sh", "-c", SCRIPT, "e3fx-paused", Long.toString(pid), detachedMarker.toString()));
        return new PauseGuard(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** Stops the guard, after the process was resumed or has exited. */
    @Override
    public void close() {
        shell.destroyForcibly();
    }
}
