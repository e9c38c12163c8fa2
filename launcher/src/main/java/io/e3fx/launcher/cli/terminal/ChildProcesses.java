package io.e3fx.launcher.cli.terminal;

import io.e3fx.os.Processes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Stops a program that the user gave to a command, with its descendants. Stateless. */
public final class ChildProcesses {
    /**
     * How long to wait before sending SIGTERM to the user's command. The command may have received the same signal as
     * this process, and may already be exiting.
     */
    private static final Duration TERMINATE_AFTER = Duration.ofSeconds(3);

    /**
     * How long to wait before sending SIGTERM to the user's command if it runs in a terminal. The wait is longer there,
     * because the command has probably received Ctrl+C too and is already cleaning up.
     */
    private static final Duration TERMINATE_AFTER_CTRL_C = Duration.ofSeconds(10);

    private static final Duration KILL_AFTER = Duration.ofSeconds(5);

    private ChildProcesses() {}

    /** Gives the processes time to exit after this process has received a signal, and then terminates them. */
    public static void stopAfterSignal(Process process, Console console) {
        List<ProcessHandle> tree = withDescendants(List.of(process.toHandle()));
        Processes.awaitExit(tree, console.isTerminal() ? TERMINATE_AFTER_CTRL_C : TERMINATE_AFTER);
        terminate(tree);
    }

    /** Sends SIGTERM at once, and kills the processes that ignore it. */
    public static void terminate(List<ProcessHandle> processes) {
        List<ProcessHandle> tree = withDescendants(processes);
        tree.forEach(ProcessHandle::destroy);
        Processes.awaitExit(tree, KILL_AFTER);
        withDescendants(tree).forEach(ProcessHandle::destroyForcibly);
    }

    private static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
        return processes.stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .distinct()
                .toList();
    }
}
