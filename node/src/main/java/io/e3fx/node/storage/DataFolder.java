package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.snapshot.SnapshotException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member's data directory, locked by this process while open. {@code DATA-DIR/member} contains:
 * <ul>
 * <li>{@code lock}: held by the running process
 * <li>{@code identity}: the member that owns the data
 * <li>{@code peers}: the last known membership
 * <li>{@code initial-digest}: identifies the state from which an initial member has started
 * <li>{@code left}: exists once the member has been removed
 * <li>{@code wal}: the log, unless {@code --wal-dir} is set; its {@code owner} file identifies the data directory
 * <li>{@code applied-index}: the last applied entry, which is used to detect a truncated log
 * <li>{@code revisions}: the highest revision and v2 index, above which a reset continues
 * <li>{@code snap}: the snapshots
 * <li>{@code counters}: this member's read counters
 * <li>{@code admin-token}: grants admin access to the running member
 * </ul>
 *
 * <p>If the member was bootstrapped from {@link EtcdFiles}, they stay in {@code wal} and {@code snap}. Its log is then in
 * a subdirectory of {@code wal}, and its snapshots are in {@code e3fx-snap}.
 */
public final class DataFolder implements AutoCloseable {
    private static final String PEERS = "peers";
    private static final String REMOVED_MARKER = "left";
    private static final String RESTORED_SNAPSHOTS = "e3fx-snap";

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
     * Opens a data directory, creating it if necessary.
     *
     * @param walDir the log directory, if not the default
     * @param now the start time
     * @throws IOException with a one-line message if the directory is in use, corrupt, not writable, or belongs to
     *     another member
     */
    public static DataFolder open(Path dataDir, Optional<Path> walDir, IdentitySource source, Instant now)
            throws IOException {
        Path member = dataDir.toAbsolutePath().resolve("member");
        Path file = member.resolve("identity");
        EtcdFiles etcd =
                new EtcdFiles(dataDir, walDir.map(Path::toAbsolutePath).orElseGet(() -> member.resolve("wal")));
        FileChannel lock = null;
        boolean opened = false;
        try {
            // Reject etcd's directories before anything is created in them.
            Optional<EtcdFiles.Restored> restored = Files.exists(file) ? Optional.empty() : etcd.read();
            Folders.createPrivate(member);
            lock = lock(member.resolve("lock"), dataDir);
            Optional<Identity> known = Identity.read(file);
            boolean isFirstStart = known.isEmpty();
            Identity identity = (isFirstStart ? bootstrap(member, etcd, restored, source) : known.get())
                    .startedAt(now.toEpochMilli());
            Path log = identity.isRestored() ? etcd.memberLog() : etcd.wal();
            LogOwner owner = new LogOwner(log);
            if (isFirstStart) {
                // Mark the log directory as this member's before writing the identity file. In the reverse order, a
                // crash between the two writes would make the next start conclude that the log was lost.
                owner.write(identity.dataId());
            } else {
                checkOwner(dataDir, identity, source);
                if (!identity.isRestored() && etcd.hasWal()) {
                    throw etcd.rejected("also those of an e3fx member");
                }
                owner.check(identity);
                if (identity.isRestored()) {
                    etcd.checkUnchanged(identity.initialMembers(), source);
                }
            }
            identity.write(file);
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

    /** Supplies the identity of a starting member, as derived from its flags. */
    public interface IdentitySource {
        /** Returns the member name given on the command line. */
        String name();

        /**
         * Bootstraps a new member. Called only if the directory has no identity.
         *
         * @throws IOException if the flags do not yield a valid identity
         */
        BootstrapResult identify() throws IOException;

        /**
         * Bootstraps a member whose identity a restore has decided, instead of {@link #identify}.
         *
         * @throws IOException if its peers contradict that identity
         */
        BootstrapResult confirm(Identity restored) throws IOException;

        /**
         * Returns a digest of the state with which a cluster starts from etcd's database.
         *
         * @throws SnapshotException if the database is corrupt
         */
        long stateDigest(Path database, Membership members) throws IOException;

        /** Returns the member ID derived from the flags, if any. */
        Optional<MemberId> memberId();
    }

    /**
     * The result of bootstrapping a member.
     *
     * @param peers the cluster info to store in {@link DataFolder#peers}; empty for an initial member
     */
    public record BootstrapResult(Identity identity, Optional<byte[]> peers) {}

    /** Returns the member's identity, with its current incarnation. */
    public Identity identity() {
        return identity;
    }

    /** Whether the member had no data before this start. */
    public boolean isFirstStart() {
        return isFirstStart;
    }

    public Path log() {
        return log;
    }

    public Path snapshots() {
        return member.resolve(identity.isRestored() ? RESTORED_SNAPSHOTS : "snap");
    }

    /** Returns etcd's database, if this member bootstraps or was bootstrapped from it. */
    public Optional<Path> restoredDatabase() {
        return identity.isRestored() ? Optional.of(member.resolve("snap/db")) : Optional.empty();
    }

    /** Returns the file with this member's local, unreplicated counters. */
    public Path counters() {
        return member.resolve("counters");
    }

    public Path adminToken() {
        return member.resolve("admin-token");
    }

    /** Returns the file with the last known membership. */
    public Path peers() {
        return member.resolve(PEERS);
    }

    /** Whether the member has been permanently removed from its cluster. */
    public boolean isRemoved() {
        return Files.exists(member.resolve(REMOVED_MARKER));
    }

    /** Records that the member has been permanently removed from its cluster. */
    public void markRemoved() throws IOException {
        AtomicFile.write(member.resolve(REMOVED_MARKER), "This member was removed from its cluster.\n");
    }

    /** Undoes {@link #markRemoved}, after {@code --force-new-cluster} has made this member the only member. */
    public void clearRemoved() throws IOException {
        Files.deleteIfExists(member.resolve(REMOVED_MARKER));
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

    /** Bootstraps a member whose directory has no identity. */
    private static Identity bootstrap(
            Path member, EtcdFiles etcd, Optional<EtcdFiles.Restored> restored, IdentitySource source)
            throws IOException {
        boolean holdsData = restored.isPresent()
                ? etcd.memberLogHoldsData()
                : LogOwner.holdsData(etcd.wal())
                        || LogOwner.holdsData(member.resolve("wal"))
                        || LogOwner.holdsData(member.resolve("snap"));
        if (holdsData || LogOwner.holdsData(member.resolve(RESTORED_SNAPSHOTS))) {
            throw new IOException("data directory " + etcd.dataDir()
                    + " contains data, but member/identity is missing; restore that file, or start with an"
                    + " empty directory");
        }
        BootstrapResult result = restored.isPresent() ? adopt(etcd, restored.get(), source) : source.identify();
        // Write the peers before the identity, because the identity file marks the bootstrap as complete.
        writePeers(member.resolve(PEERS), result.peers());
        return result.identity();
    }

    /** Marks etcd's files as stale only after all checks, so that etcd can still start if this member cannot. */
    private static BootstrapResult adopt(EtcdFiles etcd, EtcdFiles.Restored restored, IdentitySource source)
            throws IOException {
        long digest;
        try {
            digest = source.stateDigest(
                    etcd.database(), restored.initialMembers(0).membership());
        } catch (SnapshotException e) {
            throw etcd.unreadable(e);
        }
        DataId data = new DataId(new SecureRandom().nextLong());
        Identity identity = new Identity(restored.name(), restored.initialMembers(digest), Optional.empty(), data, 0);
        checkOwner(etcd.dataDir(), identity, source);
        BootstrapResult result = source.confirm(identity);
        etcd.supersede();
        return result;
    }

    private static void checkOwner(Path dataDir, Identity identity, IdentitySource source) throws IOException {
        // Compare the stored member ID with the ID derived from the flags, but only for an initial member. A member
        // that joined later may reuse an initial member's name, so its flags may yield that other member's ID.
        boolean belongsToOtherMember = source.memberId()
                .filter(_ -> identity.joinedMemberId().isEmpty())
                .filter(claimed -> !claimed.equals(identity.memberId()))
                .filter(claimed -> identity.initialMembership().member(claimed).isPresent())
                .isPresent();
        // A restore without --name calls the member "default", so a restored member may take any unused name.
        boolean acceptsName = identity.name().equals(source.name())
                || (identity.isRestored()
                        && !identity.initialMembers().peerUrlsByName().containsKey(source.name()));
        if (!acceptsName || belongsToOtherMember) {
            throw new IOException("data directory " + dataDir + " belongs to member " + identity.name() + " ("
                    + identity.memberId() + "), not to " + source.name() + "; give each member its own --data-dir");
        }
    }

    /** Describes the failure and the affected file for the user. */
    static String reason(FileSystemException e) {
        // If a parent is a file, Windows reports a missing path, and the other systems name the path below that file.
        Path failed = Path.of(Objects.requireNonNullElse(e.getFile(), ""));
        for (Path path = failed.getParent(); path != null; path = path.getParent()) {
            if (Files.isRegularFile(path)) {
                return "not a directory (" + path + ")";
            }
        }
        String type = switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "not a directory";
            case NoSuchFileException _ -> "no such directory";
            default -> e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
        };
        return type + " (" + e.getFile() + ")";
    }
}
