package io.e3fx.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** Counts the writes in a member's WAL that its database lacks. */
final class LaterWriteCount {
    /**
     * The numbers of the {@code InternalRaftRequest} fields that represent writes: put, delete, txn, lease grant and
     * revoke, and changes to auth, users and roles.
     */
    private static final Set<Integer> WRITES =
            Set.of(4, 5, 6, 8, 9, 1000, 1011, 1100, 1101, 1103, 1104, 1105, 1200, 1201, 1203, 1204);

    /** Every v2 request sets this field, whether or not it is wrapped in an {@code InternalRaftRequest}. */
    private static final int V2_FIELD = 2;

    private LaterWriteCount() {}

    /**
     * Checks whether a member's WAL has writes that its database lacks.
     *
     * @param database the member's {@code member/snap/db} file
     * @param appliedIndex the Raft index of the last entry that was applied to the database
     */
    static LaterWrites of(Path database, long appliedIndex) throws InterruptedException {
        try {
            Path real = database.toRealPath();
            if (!real.endsWith(Path.of("snap", "db"))) {
                return new LaterWrites.Unknown();
            }
            Wal wal = Wal.read(real.resolveSibling("../wal").normalize(), _ -> {});
            long count = 0;
            for (WalRun run : wal.runs()) {
                for (long index = Math.max(appliedIndex + 1, run.firstIndex()); index <= run.lastIndex(); index++) {
                    count += isWrite(run.entry(index)) ? 1 : 0;
                }
            }
            if (count > 0) {
                return new LaterWrites.InWal(count);
            }
            return wal.runAfter(appliedIndex).filter(wal::endsWith).isPresent()
                    ? new LaterWrites.None()
                    : new LaterWrites.Unknown();
        } catch (IOException _) {
            return new LaterWrites.Unknown();
        }
    }

    static boolean isWrite(WalRun.Entry entry) throws IOException {
        Fields request = Fields.parse(entry.data());
        return entry.isRequest() && !request.has(V2_FIELD) && WRITES.stream().anyMatch(request::has);
    }
}
