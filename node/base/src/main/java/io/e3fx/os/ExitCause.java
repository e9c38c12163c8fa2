package io.e3fx.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Why a member has exited. As in etcd, the exit status is the same for all failures, so a local member passes the
 * constant's name to the launcher in a file.
 */
public enum ExitCause {
    /** There is no specific remedy. The log may have an explanation. */
    UNKNOWN,
    DISK_FULL,
    /** The member's data is corrupt, incomplete or no longer accepted by its peers. */
    UNUSABLE_DATA;

    /** The environment variable that gives a member the path of the file. */
    public static final String FILE_VARIABLE = "E3FX_EXIT_FILE";

    /** Overwrites the file in place, so that an existing file needs no space on a full disk. Ignores failures. */
    public void write(Path file) {
        try {
            Files.writeString(file, "%-31s".formatted(name()), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException _) {
            // The cause is only informational.
        }
    }

    /** Returns {@link #UNKNOWN} also if the file is missing, or has a cause of a later release. */
    public static ExitCause read(Path file) {
        try {
            return valueOf(Files.readString(file).strip());
        } catch (IOException | IllegalArgumentException _) {
            return UNKNOWN;
        }
    }
}
