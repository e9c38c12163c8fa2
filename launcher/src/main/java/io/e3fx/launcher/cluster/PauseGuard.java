package io.e3fx.launcher.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Wakes a paused process when the process that has paused it is gone, however that ended. A paused process cannot notice the
 * end of its owner; once awake it ends as the other members do. The guard is a shell that waits for the end of a pipe whose
 * other end is here.
 */
final class PauseGuard implements AutoCloseable {

    /** Closing the guard kills the shell first, so the pipe's end means that this process was killed. */
    private static final String SCRIPT = "read -r _ || [ -e \"$2\" ] || kill -CONT \"$1\"";

    private final Process shell;

    private PauseGuard(Process shell) {
        this.shell = shell;
    }

    /**
     * Begins to watch.
     *
     * @param stay while this file exists, members outlive their owner, and a paused one stays paused
     * @throws IOException when there is no shell
     */
    static PauseGuard over(long pid, Path stay) throws IOException {
        List<String> command = new ArrayList<>(DetachedProcess.awayFrom());
        command.addAll(List.of("sh", "-c", SCRIPT, "e3fx-paused", Long.toString(pid), stay.toString()));
        return new PauseGuard(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** Ends the watch: the process goes on, or has ended in another way. */
    @Override
    public void close() {
        shell.destroyForcibly();
    }
}
