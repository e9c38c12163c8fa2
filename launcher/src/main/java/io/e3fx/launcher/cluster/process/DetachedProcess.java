package io.e3fx.launcher.cluster.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Shields a child process from the signals of this process's terminal. */
public final class DetachedProcess {
    /** Replaces setsid on systems such as macOS. Signals that the shell ignores stay ignored in the JVM it execs. */
    static final List<String> IGNORING_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' HUP INT QUIT TSTP; exec \"$@\"", "e3fx");

    private DetachedProcess() {}

    /** Returns a command prefix that executes the command under the same PID. Empty on Windows. */
    public static List<String> commandPrefix() {
        return Stream.of(List.of("/usr/bin/setsid"), IGNORING_SIGNALS)
                .filter(words -> Files.isExecutable(Path.of(words.getFirst())))
                .findFirst()
                .orElse(List.of());
    }
}
