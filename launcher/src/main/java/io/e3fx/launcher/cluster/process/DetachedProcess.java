package io.e3fx.launcher.cluster.process;

import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Shields a child process from the signals of this process's terminal, and stops the child on request. */
public final class DetachedProcess {
    /**
     * A command prefix that makes the command ignore terminal signals. It is for systems without setsid, such as macOS.
     * A shell ignores the signals and then execs the JVM, which inherits that setting.
     */
    static final List<String> IGNORING_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' HUP INT QUIT TSTP; exec \"$@\"", "e3fx");

    private DetachedProcess() {}

    /**
     * Returns a command prefix that shields the command from the terminal's signals without changing its PID. Empty on
     * Windows.
     */
    public static List<String> commandPrefix() {
        if (OperatingSystem.current().isWindows()) {
            // No prefix is needed, because Java gives a child with redirected streams its own hidden console.
            return List.of();
        }
        return Stream.of(List.of("/usr/bin/setsid"), IGNORING_SIGNALS)
                .filter(words -> Files.isExecutable(Path.of(words.getFirst())))
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Asks a member to stop gracefully, whether or not it is detached. On Windows, which has no SIGTERM, this method
     * creates a stop file instead. The member polls for that file once its standard input is closed.
     */
    public static void requestStop(ProcessHandle member, Path detachedMarker) {
        if (member.supportsNormalTermination()) {
            member.destroy();
            return;
        }
        Path request = detachedMarker.resolveSibling("stop-" + member.pid());
        try {
            Files.write(request, new byte[0]);
            // Delete the request file when the member exits, or it would stop a later member with the same PID.
            var _ = member.onExit().thenApply(_ -> request.toFile().delete());
        } catch (IOException _) {
            member.destroyForcibly();
        }
    }
}
