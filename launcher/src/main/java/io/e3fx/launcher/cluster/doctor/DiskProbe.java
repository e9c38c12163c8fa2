package io.e3fx.launcher.cluster.doctor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;

/** Measures the latency of a small write with fsync, which every append to a member's Raft log incurs. */
final class DiskProbe {

    private static final int WRITES = 20;
    private static final int WRITE_BYTES = 4096;

    /** Limits the duration of the probe; a few writes are enough to detect a slow disk. */
    private static final Duration MAX_DURATION = Duration.ofSeconds(3);

    private DiskProbe() {}

    /** Returns the median latency of several synced writes to a temporary file in the directory. */
    static Duration medianSyncLatency(Path folder) throws IOException {
        Path file = Files.createTempFile(folder, ".disk-", ".tmp");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long begin = System.nanoTime();
            long[] nanos = new long[WRITES];
            int count = 0;
            while (count < WRITES && System.nanoTime() - begin < MAX_DURATION.toNanos()) {
                long before = System.nanoTime();
                channel.write(ByteBuffer.allocate(WRITE_BYTES));
                channel.force(false);
                nanos[count++] = System.nanoTime() - before;
            }
            Arrays.sort(nanos, 0, count);
            return Duration.ofNanos(nanos[count / 2]);
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
