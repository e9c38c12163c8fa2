package io.e3fx.launcher.cluster.process;

import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.os.OperatingSystem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Sends SIGSTOP and SIGCONT, for which Java has no API. */
public final class Signals {

    /** The maximum wait for all threads to stop; far longer than any system needs. */
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private Signals() {}

    static boolean canPause() {
        return !OperatingSystem.current().isWindows();
    }

    /** Suspends a process until {@link #resume}. On Linux, waits up to 5 s for its threads to stop. */
    public static void pause(long pid) throws ClusterException, InterruptedException {
        send("-STOP", pid);
        long end = System.nanoTime() + PAUSE_TIMEOUT.toNanos();
        while (!areThreadsPaused(pid) && System.nanoTime() < end) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /**
     * Whether all threads of the process have stopped; true if that cannot be determined. This check is needed because,
     * on a busy machine, a thread may keep running briefly after SIGSTOP.
     */
    private static boolean areThreadsPaused(long pid) {
        Path threads = Path.of("/proc", Long.toString(pid), "task");
        if (!Files.isDirectory(threads)) {
            return true;
        }
        try (Stream<Path> each = Files.list(threads)) {
            for (Path thread : each.toList()) {
                if (!stateInProc(Files.readString(thread.resolve("stat"))).equals("T")) {
                    return false;
                }
            }
            return true;
        } catch (IOException _) {
            return false; // A thread exited during the check; the caller retries.
        }
    }

    public static void resume(long pid) throws ClusterException, InterruptedException {
        send("-CONT", pid);
    }

    /** Returns whether the process is suspended, no matter by whom; false if that cannot be determined. */
    public static boolean isPaused(long pid) {
        Path stat = Path.of("/proc", Long.toString(pid), "stat");
        try {
            return Files.exists(stat)
                    ? stateInProc(Files.readString(stat)).equals("T")
                    : canPause() && stateByPs(pid).startsWith("T");
        } catch (IOException _) {
            return false;
        }
    }

    /** Unlike {@link ProcessHandle#onExit}, does not wait for the parent to reap the process, which it may never do. */
    public static boolean hasExited(ProcessHandle process) {
        return !process.isAlive() || isZombie(process.pid());
    }

    /** Returns whether all threads of a Linux process have exited, although its parent has not reaped it yet. */
    public static boolean isZombie(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            return stateInProc(Files.readString(process.resolve("stat"))).equals("Z") && threads.count() == 1;
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    /**
     * Extracts the process state from the content of {@code /proc/PID/stat}. The state follows the program name in
     * parentheses. The search starts at the end, because the name may contain parentheses too.
     */
    private static String stateInProc(String stat) {
        int end = stat.lastIndexOf(") ");
        return end < 0 ? "" : stat.substring(end + 2, Math.min(stat.length(), end + 3));
    }

    private static String stateByPs(long pid) throws IOException {
        Process ps = new ProcessBuilder("ps", "-o", "stat=", "-p", Long.toString(pid))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader lines = ps.inputReader()) {
            String state = lines.readLine();
            return state == null ? "" : state.trim();
        }
    }

    private static void send(String signal, long pid) throws ClusterException, InterruptedException {
        if (!canPause()) {
            throw new ClusterException("pausing a process is not supported on this system");
        }
        try {
            Process kill = new ProcessBuilder("sh", "-c", "kill " + signal + " " + pid)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (kill.waitFor() != 0) {
                throw new ClusterException("cannot signal process " + pid + ": it has exited");
            }
        } catch (IOException e) {
            throw new ClusterException("cannot run 'sh': " + e.getMessage(), e);
        }
    }
}
