package io.e3fx.launcher.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a process holds.
 *
 * @param residentBytes in memory, in all, as Linux tells it
 * @param liveBytes the objects that are left of a Java process' heap when its garbage was collected; empty for others
 */
record ProcessFootprint(long residentBytes, OptionalLong liveBytes) {
    /** A process that is no Java process; asking such a one for its objects would end it. */
    static ProcessFootprint ofNative(long pid) throws IOException {
        return new ProcessFootprint(residentBytes(pid), OptionalLong.empty());
    }

    /** A Java process, which is made to collect its garbage first. */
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
        // Its last line is the sum: "Total  INSTANCES  BYTES".
        return jcmd(pid, "GC.class_histogram")
                .lines()
                .filter(line -> line.startsWith("Total"))
                .mapToLong(line -> Long.parseLong(line.trim().split("\\s+", -1)[2]))
                .findFirst();
    }

    /** What a Java process answers to a command of the JDK's {@code jcmd}. */
    static String jcmd(long pid, String... command) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString());
        line.add(Long.toString(pid));
        line.addAll(List.of(command));
        Process asked = new ProcessBuilder(line).redirectErrorStream(true).start();
        String text = new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        asked.waitFor();
        return text;
    }
}
