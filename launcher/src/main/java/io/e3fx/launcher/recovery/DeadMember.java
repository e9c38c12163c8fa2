package io.e3fx.launcher.recovery;

import com.google.protobuf.ByteString;
import com.sun.management.OperatingSystemMXBean;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryException.Reason;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryRequest;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;

/**
 * The files from which a member is recovered. They are never changed. Methods block, report progress from 0 to 1, and
 * are cancelled by interruption. They throw {@link RecoveryException} to refuse.
 *
 * @param wal the folder of the WAL
 * @param base an earlier backup of the same cluster
 */
public record DeadMember(DataDirectory directory, Path wal, Optional<Path> base) {
    private static final long MIN_HEAP_BYTES = 256 << 20;

    public DeadMember(DataDirectory directory) {
        this(directory, directory.wal(), Optional.empty());
    }

    /**
     * Writes a snapshot, without fsync. After a failure the file's content is undefined.
     *
     * @param revision 0 for the newest
     */
    public RecoveryReport recover(Path file, long revision, DoubleConsumer progress)
            throws IOException, InterruptedException {
        return (RecoveryReport) run(new RecoveryRequest.Snapshot(name(file), revision), progress);
    }

    /** Lists the revisions that can be recovered, and the largest deletions of keys with the prefix. */
    public RecoveryListing list(ByteString prefix, DoubleConsumer progress) throws IOException, InterruptedException {
        return (RecoveryListing) run(new RecoveryRequest.Listing(prefix), progress);
    }

    private Object run(RecoveryRequest.Goal goal, DoubleConsumer progress) throws IOException, InterruptedException {
        List<Path> received = directory.receivedDatabases();
        long databaseBytes = Stream.concat(Stream.of(directory.database()), received.stream())
                .mapToLong(file -> file.toFile().length())
                .max()
                .orElse(0);
        long walBytes = Wal.files(wal).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
        long machineBytes = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
        return RecoveryProcess.run(
                new RecoveryRequest(
                        name(directory.database()),
                        received.stream().map(DeadMember::name).toList(),
                        name(wal),
                        base.map(DeadMember::name).orElse(""),
                        goal),
                heapBytes(databaseBytes, walBytes, base.isPresent(), machineBytes),
                progress);
    }

    /**
     * Returns the heap's limit. Small keys take up to three times their stored size, and a base may be compressed.
     *
     * @throws RecoveryException if the database cannot fit in three quarters of the machine's memory
     */
    static long heapBytes(long databaseBytes, long walBytes, boolean hasBase, long machineBytes)
            throws RecoveryException {
        long available = machineBytes / 4 * 3;
        if (databaseBytes > available) {
            throw new RecoveryException(
                    Reason.TOO_LARGE,
                    "the database has " + Sizes.text(databaseBytes) + " and must fit in memory, of which "
                            + Sizes.text(available) + " can be used here");
        }
        long wanted = Math.max(3 * databaseBytes, MIN_HEAP_BYTES + databaseBytes * 3 / 2 + 3 * walBytes);
        return hasBase ? available : Math.min(available, wanted);
    }

    private static String name(Path path) {
        return path.toAbsolutePath().toString();
    }
}
