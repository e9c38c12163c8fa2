package io.e3fx.launcher.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The start time of a Linux process, as the boot ID and the clock ticks since boot. Unlike the start time that Java
 * reports, it does not change when the system clock is adjusted.
 */
final class ProcessStartTime {

    private static final Path PROC = Path.of("/proc");

    /**
     * The offset of the start time (field 22 of {@code /proc/PID/stat}) from the state (field 3). Fields are counted
     * from the state, because the program name before it may contain any character.
     */
    private static final int START_TIME = 22 - 3;

    private static final Optional<String> BOOT_ID = read(PROC.resolve("sys/kernel/random/boot_id"));

    private ProcessStartTime() {}

    /** Returns the start time of the process, or empty if it does not exist or the system is not Linux. */
    static Optional<String> of(long pid) {
        return BOOT_ID.flatMap(boot -> read(PROC.resolve(Long.toString(pid)).resolve("stat"))
                .flatMap(ProcessStartTime::ticks)
                .map(ticks -> boot + "/" + ticks));
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file).strip());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Extracts the start time from the content of {@code /proc/PID/stat}. Empty for a zombie process, which Java
     * reports as alive; zombies are common in containers without an init process.
     */
    static Optional<String> ticks(String stat) {
        int end = stat.lastIndexOf(") ");
        if (end < 0 || stat.startsWith("Z", end + 2) || stat.startsWith("X", end + 2)) {
            return Optional.empty();
        }
        String[] fields = stat.substring(end + 2).split(" ", START_TIME + 2);
        return fields.length > START_TIME ? Optional.of(fields[START_TIME]) : Optional.empty();
    }
}
