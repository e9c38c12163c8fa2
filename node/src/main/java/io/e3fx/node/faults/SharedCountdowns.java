package io.e3fx.node.faults;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The countdowns that the members of a local cluster share through a memory-mapped file. The file is a ring of the most
 * recent countdowns, followed by the number of countdowns ever started. It has no meaning once the members have exited.
 * Thread-safe.
 */
public final class SharedCountdowns {
    /** A fault that is still active after so many newer countdowns ends early. */
    static final int MAX_COUNTDOWNS = 4096;

    private static final String FILE_NAME = "fault-counts";

    private final Path file;
    private @Nullable MemorySegment mapped;

    /** The file is created next to the stay file, in the cluster's directory, when it is first needed. */
    public SharedCountdowns(Path stayFile) {
        this.file = stayFile.resolveSibling(FILE_NAME);
    }

    /**
     * Returns the countdown with this ID, and starts it at {@code count} unless another member has done so. Blocks.
     *
     * @param id from 1 to {@link Countdown#MAX_ID}
     */
    public synchronized Countdown join(long id, int count) throws IOException {
        try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE);
                FileLock _ = channel.lock()) {
            if (mapped == null) {
                mapped = channel.map(
                        FileChannel.MapMode.READ_WRITE, 0, (MAX_COUNTDOWNS + 1L) * Long.BYTES, Arena.ofAuto());
            }
            for (int slot = 0; slot < MAX_COUNTDOWNS; slot++) {
                Countdown countdown = countdown(mapped, slot, id);
                if (countdown.isStarted()) {
                    return countdown;
                }
            }
            long started = mapped.getAtIndex(ValueLayout.JAVA_LONG, MAX_COUNTDOWNS);
            mapped.setAtIndex(ValueLayout.JAVA_LONG, MAX_COUNTDOWNS, started + 1);
            return countdown(mapped, Math.floorMod(started, MAX_COUNTDOWNS), id).start(count);
        }
    }

    private static Countdown countdown(MemorySegment ring, long slot, long id) {
        return new Countdown(ring.asSlice(slot * Long.BYTES, Long.BYTES), id);
    }
}
