package io.e3fx.launcher.cluster;

import io.e3fx.os.OperatingSystem;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Reads the memory usage of a process from the operating system. */
public final class ProcessMemory {

    private static final String RESIDENT = "VmRSS:";
    private static final long KIB = 1024;

    private ProcessMemory() {}

    /** Returns the resident set size, or empty if it is unavailable or the process has exited. */
    public static OptionalLong residentBytes(long pid) {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        try {
            if (Files.exists(status)) {
                return Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith(RESIDENT))
                        .mapToLong(line -> kibibytes(line) * KIB)
                        .findFirst();
            }
            return kibibytesByTool(pid);
        } catch (IOException | NumberFormatException _) {
            return OptionalLong.empty();
        }
    }

    private static OptionalLong kibibytesByTool(long pid) throws IOException {
        String number = Long.toString(pid);
        List<String> tool = OperatingSystem.current().isWindows()
                ? List.of("tasklist", "/FI", "PID eq " + number, "/FO", "CSV", "/NH")
                : List.of("ps", "-o", "rss=", "-p", number);
        Process process = new ProcessBuilder(tool)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader lines = process.inputReader()) {
            String line = lines.readLine();
            if (line == null || line.isBlank()) {
                return OptionalLong.empty();
            }
            // ps prints only the size. On Windows, tasklist prints it in the last CSV column, such as "151,234 K".
            String last = line.substring(line.lastIndexOf("\",\"") + 1);
            return OptionalLong.of(kibibytes(last) * KIB);
        }
    }

    /** Parses the digits in the text, ignoring separators and units. */
    private static long kibibytes(String text) {
        return Long.parseLong(text.replaceAll("[^0-9]", ""));
    }
}
