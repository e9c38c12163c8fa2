package io.e3fx.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Describes whether a database file lacks writes that etcd has accepted. etcd syncs a write to its WAL before it
 * responds, but commits {@code member/snap/db} only in batches. etcd recovers the difference by replaying the WAL on
 * startup. e3fx loads keys only from the database, so it would miss those writes.
 */
public sealed interface LaterWrites {

    /** No writes are missing: the file comes from {@code etcdctl snapshot save}, or its WAL has no later write. */
    record None() implements LaterWrites {}

    /**
     * The WAL contains writes that the database has not recorded as applied.
     *
     * @param count the number of those writes, at least 1; includes requests that changed nothing or were never
     *     committed
     */
    record InWal(long count) implements LaterWrites {}

    /**
     * Writes may be missing: the file is a member's database, and its WAL is stored elsewhere, unreadable or
     * incomplete.
     */
    record Unknown() implements LaterWrites {}

    /**
     * Checks whether the database at {@code path}, a file or a data directory, lacks writes that etcd has accepted.
     * Does not read the keys. Returns {@link None} if the database cannot be opened, because the caller gets that error
     * later, when it opens the database itself.
     */
    static LaterWrites of(Path path) throws InterruptedException {
        try (SnapshotFile file = SnapshotFile.openUnverified(path)) {
            return file.laterWrites();
        } catch (IOException _) {
            return new None();
        }
    }

    /**
     * Returns a one-line warning about the file or data directory at {@code path}, or empty if no writes are missing.
     */
    default Optional<String> warning(Path path) {
        String remedy = " To include them, run 'etcdctl snapshot save' while etcd is running on that data directory.";
        return switch (this) {
            case None _ -> Optional.empty();
            case InWal(long count) ->
                Optional.of(path + ": etcd's WAL has " + count + (count == 1 ? " write" : " writes")
                        + " after the database's last commit. Only the database is read, so the latest writes may be missing."
                        + remedy);
            case Unknown _ ->
                Optional.of(path + ": this is a member's database, and its WAL could not be checked."
                        + " The latest writes may be missing." + remedy);
        };
    }
}
