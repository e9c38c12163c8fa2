package io.e3fx.launcher.recovery;

import com.google.protobuf.ByteString;
import com.sun.management.OperatingSystemMXBean;
import io.e3fx.files.TemporaryPath;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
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
import java.util.Comparator;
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

    /** What the member's store needs for one version of a key, apart from its name and value. */
    private static final long VERSION_OVERHEAD_BYTES = 128;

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
        TemporaryPath.deleteLeftovers();
        List<Path> received = directory.receivedDatabases();
        Path database = Stream.concat(Stream.of(directory.database()), received.stream())
                .max(Comparator.comparingLong(file -> file.toFile().length()))
                .orElseThrow();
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
                heapBytes(database, walBytes, base.isPresent(), machineBytes),
                progress);
    }

    /**
     * Returns the heap's limit. Small keys take up to three times their stored size, and a base may be compressed.
     *
     * @throws RecoveryException if the database's keys cannot fit in three quarters of the machine's memory
     */
    static long heapBytes(Path database, long walBytes, boolean hasBase, long machineBytes)
            throws IOException, InterruptedException {
        long available = machineBytes / 4 * 3;
        long databaseBytes = database.toFile().length();
        if (3 * databaseBytes > available) {
            requireFit(database, available);
        }
        long wanted = Math.max(3 * databaseBytes, MIN_HEAP_BYTES + databaseBytes * 3 / 2 + 3 * walBytes);
        return hasBase ? available : Math.min(available, wanted);
    }

    /** Measures the keys, because a file may consist mostly of free pages. Stops as soon as they exceed the limit. */
    private static void requireFit(Path database, long maxBytes) throws IOException, InterruptedException {
        long[] bytes = {0};
        try (SnapshotFile file = SnapshotFile.openAtMetaPage(database, 0)) {
            file.forEachChange(_ -> {}, change -> {
                bytes[0] += VERSION_OVERHEAD_BYTES
                        + change.kv().getKey().size()
                        + change.kv().getValue().size();
                if (bytes[0] > maxBytes) {
                    throw new RecoveryException(
                            Reason.TOO_LARGE,
                            "the database's keys need more than the " + Sizes.text(maxBytes)
                                    + " of memory that can be used here; copy the directory to a larger machine");
                }
            });
        } catch (SnapshotException _) {
            // The recovery reports the damage, and looks for another starting point.
        }
    }

    private static String name(Path path) {
        return path.toAbsolutePath().toString();
    }
}
