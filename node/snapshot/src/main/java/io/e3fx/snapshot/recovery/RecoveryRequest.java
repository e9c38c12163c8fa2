package io.e3fx.snapshot.recovery;

import com.google.protobuf.ByteString;
import java.io.Serializable;
import java.util.List;

/**
 * What to recover. Files are named by their absolute paths, and need not exist.
 *
 * @param receivedDatabases the member's {@code .snap.db} files
 * @param base an earlier backup of the cluster, or empty
 */
public record RecoveryRequest(String database, List<String> receivedDatabases, String wal, String base, Goal goal)
        implements Serializable {

    public RecoveryRequest {
        receivedDatabases = List.copyOf(receivedDatabases);
    }

    public sealed interface Goal extends Serializable {}

    /**
     * Asks for a snapshot file and a {@link RecoveryReport}.
     *
     * @param file an existing file, which is overwritten
     * @param revision 0 for the newest
     */
    public record Snapshot(String file, long revision) implements Goal {}

    /** Asks for a {@link RecoveryListing} that counts only the keys with this prefix. */
    public record Listing(ByteString prefix) implements Goal {}
}
