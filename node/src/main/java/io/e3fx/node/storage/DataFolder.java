package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.node.cluster.MemberId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of one member, locked for this process while it is open.
 *
 * <pre>
 * DATA-DIR/member/lock         held by the running process
 * DATA-DIR/member/identity     whose data this is
 * DATA-DIR/member/peers        what is known of the other members
 * DATA-DIR/member/left         there when the member has left its cluster for good
 * DATA-DIR/member/wal          the log (elsewhere with --wal-dir); in it the file owner: whose log this is
 * DATA-DIR/member/snap         the snapshots
 * DATA-DIR/member/counters     how often clients have read through this member
 * DATA-DIR/member/admin-token  who can read it may administer the running member
 * </pre>
 */
public final class DataFolder implements AutoCloseable {
    private static final String PEERS = "peers";
    private static final String LEFT = "left";

    private final Path member;
    private final Path log;
    private final Identity identity;
    private final boolean isFirstStart;
    private final FileChannel lock;

    private DataFolder(Path member, Path log, Identity identity, boolean isFirstStart, FileChannel lock) {
        this.member = member;
        this.log = log;
        this.identity = identity;
        this.isFirstStart = isFirstStart;
        this.lock = lock;
    }

    /**
     * Opens a data directory, making it when it is missing.
     *
     * @param dataDir the folder
     * @param walDir where the log is, if not below it
     * @param source who the starting member says it is
     * @param now the time of the start
     * @throws IOException with one line for the user: in use, another member's, damaged, not writable
     */
    public static DataFolder open(Path dataDir, Optional<Path> walDir, IdentitySource source, Instant now)
            throws IOException {
        Path member = dataDir.toAbsolutePath().resolve("member");
        Path log = walDir.map(Path::toAbsolutePath).orElseGet(() -> member.resolve("wal"));
        FileChannel lock = null;
        boolean opened = false;
        try {
            Folders.createPrivate(member);
            lock = lock(member.resolve("lock"), dataDir);
            boolean isFirstStart = !Files.exists(member.resolve("identity"));
            Identity identity =
                    identity(dataDir, log, member.resolve("identity"), source).startedAt(now.toEpochMilli());
            LogOwner owner = new LogOwner(log);
            if (isFirstStart) {
                // Comes before the identity: a directory with an identity has a log, too, however
                // the member was stopped.
                owner.write(identity.data());
            } else {
                owner.check(identity);
            }
            identity.write(member.resolve("identity"));
            DataFolder folder = new DataFolder(member, log, identity, isFirstStart, lock);
            opened = true;
            return folder;
        } catch (FileSystemException e) {
            throw new IOException("cannot use data directory " + dataDir + ": " + reason(e), e);
        } finally {
            if (!opened && lock != null) {
                lock.close();
            }
        }
    }

    /** The identity that a starting member claims. */
    public interface IdentitySource {
        /** The name on the command line. */
        String name();

        /**
         * How a member begins that has never started before.
         *
         * @throws IOException when the flags do not make one; called only for a directory without an identity
         */
        BootstrapResult identify() throws IOException;

        /** The ID that the flags would give, if they give one. */
        Optional<MemberId> memberId();
    }

    /**
     * How a member begins.
     *
     * @param identity its identity
     * @param peers the knowledge about the others that it was sent, for {@link DataFolder#peers}; empty for a founder
     */
    public record BootstrapResult(Identity identity, Optional<byte[]> peers) {}

    /** The owner of this data, in this life of the member. */
    public Identity identity() {
        return identity;
    }

    /** Whether the member had no data before. */
    public boolean isFirstStart() {
        return isFirstStart;
    }

    /** The folder of the log. */
    public Path log() {
        return log;
    }

    /** The folder of the snapshots. */
    public Path snapshots() {
        return member.resolve("snap");
    }

    /** The file of this member's own counters, which are no part of the replicated state. */
    public Path counters() {
        return member.resolve("counters");
    }

    /** The file of the secret for the administration of the running member. */
    public Path adminToken() {
        return member.resolve("admin-token");
    }

    /** The file with this member's knowledge about its peers. */
    public Path peers() {
        return member.resolve(PEERS);
    }

    /** Whether the member has left its cluster for good. */
    public boolean hasLeft() {
        return Files.exists(member.resolve(LEFT));
    }

    /** From now on the member has left its cluster for good. */
    public void leave() throws IOException {
        AtomicFile.write(member.resolve(LEFT), "This member was removed from its cluster.\n");
    }

    /** Undoes {@link #leave}, for a member that has become a cluster of its own. */
    public void forgetLeaving() throws IOException {
        Files.deleteIfExists(member.resolve(LEFT));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    private static FileChannel lock(Path file, Path dataDir) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        @Nullable FileLock held;
        try {
            held = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            held = null;
        }
        if (held == null) {
            channel.close();
            throw new IOException("data directory " + dataDir + " is in use by another process");
        }
        return channel;
    }

    private static void writePeers(Path file, Optional<byte[]> peers) throws IOException {
        Files.deleteIfExists(file);
        if (peers.isPresent()) {
            AtomicFile.write(file, peers.get());
        }
    }

    private static Identity identity(Path dataDir, Path log, Path file, IdentitySource source) throws IOException {
        Optional<Identity> known = Identity.read(file);
        if (known.isEmpty()) {
            if (isOfEtcd(log, file.resolveSibling("snap"))) {
                throw new IOException("data directory " + dataDir
                        + " contains etcd's own files, which a member cannot use in place: start a copy with 'e3fx up NAME --from "
                        + dataDir + "', or use an empty directory with --initial-snapshot");
            }
            if (LogOwner.holdsData(log)
                    || LogOwner.holdsData(file.resolveSibling("wal"))
                    || LogOwner.holdsData(file.resolveSibling("snap"))) {
                throw new IOException("data directory " + dataDir
                        + " contains data, but member/identity is missing; restore that file, or start with an"
                        + " empty directory");
            }
            BootstrapResult result = source.identify();
            // Before the identity: with that the entrance is over.
            writePeers(file.resolveSibling(PEERS), result.peers());
            return result.identity();
        }
        Identity identity = known.get();
        // A member that joined later may have the name of a founder; that founder's ID is no claim.
        boolean isSiblings = source.memberId()
                .filter(_ -> identity.joined().isEmpty())
                .filter(claimed -> !claimed.equals(identity.memberId()))
                .filter(claimed -> identity.founding().member(claimed).isPresent())
                .isPresent();
        if (!identity.name().equals(source.name()) || isSiblings) {
            throw new IOException("data directory " + dataDir + " belongs to member " + identity.name() + " ("
                    + identity.memberId() + "), not to " + source.name() + "; give each member its own --data-dir");
        }
        return identity;
    }

    private static boolean isOfEtcd(Path log, Path snapshots) throws IOException {
        if (Files.exists(snapshots.resolve("db"))) {
            return true;
        }
        if (!Files.isDirectory(log)) {
            return false;
        }
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(log, "*.wal")) {
            return segments.iterator().hasNext();
        }
    }

    /** The failure and its file, in words for the user. */
    static String reason(FileSystemException e) {
        String type = switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "not a directory";
            case NoSuchFileException _ -> "no such directory";
            default -> e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
        };
        return type + " (" + e.getFile() + ")";
    }
}
