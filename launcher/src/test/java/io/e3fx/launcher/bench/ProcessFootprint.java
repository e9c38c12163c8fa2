package io.e3fx.launcher.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The memory usage of a process.
 *
 * @param residentBytes the resident set size that Linux reports
 * @param liveBytes the live heap after a garbage collection; empty unless the process is a JVM
 */
record ProcessFootprint(long residentBytes, OptionalLong liveBytes) {
    /** Measures only the resident memory. Does not run jcmd, whose attach signal would terminate a native process. */
    static ProcessFootprint ofNative(long pid) throws IOException {
        return new ProcessFootprint(residentBytes(pid), OptionalLong.empty());
    }

    /** Measures a JVM after forcing a garbage collection. */
    static ProcessFootprint ofJava(long pid) throws IOException, InterruptedException {
        OptionalLong live = liveBytes(pid);
        return new ProcessFootprint(residentBytes(pid), live);
    }

    private static long residentBytes(long pid) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("/proc", Long.toString(pid), "status"));
        String resident = lines.stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(resident.replaceAll("\\D", "")) * 1024;
    }

    private static OptionalLong liveBytes(long pid) throws IOException, InterruptedException {
        // The histogram's last line is "Total INSTANCES BYTES".
        return jcmd(pid, "GC.class_histogram")
                .lines()
                .filter(line -> line.startsWith("Total"))
                .mapToLong(line -> Long.parseLong(line.trim().split("\\s+", -1)[2]))
                .findFirst();
    }

    /** Runs {@code jcmd} on the process and returns the output. */
    static String jcmd(long pid, String... command) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString());
        line.add(Long.toString(pid));
        line.addAll(List.of(command));
        Process child = new ProcessBuilder(line).redirectErrorStream(true).start();
        String text = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        child.waitFor();
        return text;
    }
}
