package io.e3fx.client.maintenance;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.files.AtomicFile;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoublePredicate;

/** The result of downloading a member's snapshot and verifying it. */
public sealed interface SnapshotCopy {
    /** The file is complete and synced, and its SHA-256 matches. */
    record Verified(long revision) implements SnapshotCopy {}

    record Corrupt(String details) implements SnapshotCopy {}

    record Cancelled() implements SnapshotCopy {}

    /**
     * Downloads a snapshot to a temporary file that only its owner can read. The caller renames the file if it is
     * verified, and otherwise deletes it.
     *
     * @param progress receives the downloaded fraction, and returns whether to continue
     */
    static SnapshotCopy download(Maintenance maintenance, Endpoint member, Path temporary, DoublePredicate progress)
            throws EtcdException, IOException, InterruptedException {
        try (AtomicFile partial = AtomicFile.open(temporary)) {
            OutputStream out = partial.out();
            AtomicLong written = new AtomicLong();
            AtomicBoolean isWanted = new AtomicBoolean(true);
            maintenance.snapshot(member, (bytes, remaining) -> {
                out.write(bytes);
                long size = written.addAndGet(bytes.length);
                isWanted.set(progress.test((double) size / Math.max(1, size + remaining)));
                return isWanted.get();
            });
            if (!isWanted.get()) {
                return new Cancelled();
            }
            partial.commit();
            try (SnapshotFile snapshot = SnapshotFile.open(temporary, _ -> {})) {
                return snapshot.hasHash() ? new Verified(snapshot.info().revision()) : new Corrupt("no SHA-256");
            }
        } catch (SnapshotException corrupt) {
            return new Corrupt(String.valueOf(corrupt.getMessage()));
        } catch (ClosedByInterruptException _) {
            return new Cancelled();
        }
    }
}
