package io.e3fx.app.ssh;

import io.e3fx.os.OperatingSystem;
import io.e3fx.os.UserCommand;
import io.e3fx.os.WindowsJob;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A process that does not outlive the app. Closing it also stops its descendants. Used by one thread. */
final class ChildProcess implements AutoCloseable {

    static final boolean IS_POSIX = !OperatingSystem.current().isWindows();

    private static final int MAX_LINES = 20;

    /**
     * A shell script that stops the child's process tree when the app exits. The script waits for its own standard
     * input to close, which happens even if the app is killed with SIGKILL.
     */
    private static final String WATCHDOG = """
    stop() { set -- "$1" $(pgrep -P "$1"); kill "$1"; shift; for child; do stop "$child"; done; }
    exec 2>/dev/null; trap '' INT HUP; read -r line; stop "$1"; shift; for folder; do rm -r "$folder" && rm "$folder.lock"; done
    """;

    private final BlockingQueue<Optional<String>> output = new LinkedBlockingQueue<>(1024);
    private final List<String> lastLines = new ArrayList<>();
    private final Process process;
    private final Thread reader;
    private Optional<Process> watchdog = Optional.empty();

    /**
     * Starts the process.
     *
     * @param temporary folders of {@code TemporaryPath}, which the watchdog script deletes if the app is killed
     */
    ChildProcess(ProcessBuilder builder, List<Path> temporary) throws IOException {
        process = UserCommand.start(builder.redirectErrorStream(true));
        reader = Thread.ofPlatform().daemon().name("tunnel-output").start(this::read);
        try {
            if (IS_POSIX) {
                List<String> command =
                        new ArrayList<>(List.of("sh", "-c", WATCHDOG, "sh", Long.toString(process.pid())));
                temporary.forEach(folder -> command.add(folder.toString()));
                watchdog = Optional.of(new ProcessBuilder(command).start());
            } else {
                WindowsJob.add(process);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns the queue of output lines. An empty {@code Optional} marks the end of the output. */
    BlockingQueue<Optional<String>> output() {
        return output;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Keeps a line that may explain a later failure. */
    void remember(String line) {
        lastLines.add(line);
        lastLines.subList(0, Math.max(0, lastLines.size() - MAX_LINES)).clear();
    }

    List<String> lastLines() {
        return lastLines;
    }

    private void read() {
        try {
            try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    output.put(Optional.of(line.strip()));
                }
            } catch (IOException _) {
                // The process was stopped.
            }
            output.put(Optional.empty());
        } catch (InterruptedException _) {
            // Nobody reads the output any more.
        }
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        children.forEach(ProcessHandle::destroy);
        watchdog.ifPresent(Process::destroyForcibly);
        reader.interrupt();
    }
}
