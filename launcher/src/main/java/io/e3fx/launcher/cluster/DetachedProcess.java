package io.e3fx.launcher.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts a process apart from our terminal. */
final class DetachedProcess {

    /**
     * Programs that run the rest of their arguments in the same process, in a session of its own, or at least without a
     * hang-up.
     */
    private static final List<Path> PROGRAMS = List.of(Path.of("/usr/bin/setsid"), Path.of("/usr/bin/nohup"));

    private DetachedProcess() {}

    /** The words before the command; none where the system has no such program. */
    static List<String> awayFrom() {
        return PROGRAMS.stream()
                .filter(Files::isExecutable)
                .findFirst()
                .map(program -> List.of(program.toString()))
                .orElse(List.of());
    }
}
