package io.e3fx.node.raft;

import io.e3fx.files.Digests;
import io.e3fx.files.Revisions;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.log.InitialDigestFile;
import io.e3fx.node.raft.log.LogFiles;
import io.e3fx.node.raft.log.SnapshotFiles;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.raft.settings.RaftSettings.Entry;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file from {@code e3fx save} or {@code etcdctl snapshot save} that provides the keys, leases, users and roles of a
 * new cluster. All initial members must use the same file.
 *
 * @param isRestore whether the file is the database that etcd's {@code snapshot restore} wrote into the data directory
 */
public record InitialSnapshot(Path file, boolean isRestore) {
    private static final Logger log = LoggerFactory.getLogger(InitialSnapshot.class);

    /** The Raft term and index under which the snapshot is stored. They precede the new cluster's first log entry. */
    private static final TermIndex FIRST = TermIndex.valueOf(0, 0);

    /** The value of {@code --initial-snapshot}. */
    public InitialSnapshot(Path file) {
        this(file, false);
    }

    public static InitialSnapshot ofRestore(Path database) {
        return new InitialSnapshot(database, true);
    }

    /**
     * Installs this snapshot if the member is bootstrapping a new cluster and has no log or snapshot of its own.
     * Otherwise does nothing.
     *
     * @param revisions see {@link State#continuedAt}
     * @throws IOException with a one-line message if the file is unreadable or not a snapshot
     */
    public void restore(RaftSettings settings, Revisions revisions) throws IOException {
        if (!isBootstrapping(settings)) {
            return;
        }
        try {
            State state = first(settings.cluster().initialMembers().membership(), settings.heap());
            install(settings.storage(), state.continuedAt(revisions));
        } catch (SnapshotException e) {
            throw unreadable(e);
        }
    }

    /** Like {@link #restore}, for a cluster that starts without keys. */
    public static void startEmpty(RaftSettings settings, Revisions revisions) throws IOException {
        if (!isBootstrapping(settings)) {
            return;
        }
        if (revisions.equals(Revisions.NONE)) {
            InitialDigestFile.write(settings.storage(), InitialDigestFile.EMPTY);
        } else {
            State state = State.initial(settings.cluster().initialMembers().membership());
            install(settings.storage(), state.continuedAt(revisions));
        }
    }

    private static boolean isBootstrapping(RaftSettings settings) throws IOException {
        return settings.self().entry() == Entry.INITIAL
                && LogFiles.in(settings.storage().log()).all().isEmpty()
                && snapshots(settings.storage()).newestEntry().equals(TermIndex.INITIAL_VALUE);
    }

    /** Writes the digest first, because the snapshot marks the bootstrap as complete. */
    private static void install(RaftSettings.Storage storage, State state) throws IOException {
        InitialDigestFile.write(storage, digest(state));
        var _ = snapshots(storage).write(beforeLog(state));
    }

    private static SnapshotFiles snapshots(RaftSettings.Storage storage) throws IOException {
        return new SnapshotFiles(storage.snapshots(), storage.retainedSnapshots());
    }

    private static Applied beforeLog(State state) {
        return new Applied(state, FIRST.getIndex(), FIRST.getTerm());
    }

    /**
     * Returns a digest of the cluster's first state. Unlike the file's bytes, it is equal for all restores of a snapshot.
     *
     * @throws SnapshotException if the file is corrupt
     */
    public long stateDigest(Membership members, Heap heap) throws IOException {
        return digest(first(members, heap));
    }

    private static long digest(State state) throws IOException {
        MessageDigest digest = Digests.sha256();
        AppliedCodec.write(beforeLog(state), new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return ByteBuffer.wrap(digest.digest()).getLong();
    }

    private State first(Membership members, Heap heap) throws IOException {
        try {
            return read(members, heap);
        } catch (NoSuchFileException _) {
            throw new FileNotFoundException(name() + " does not exist");
        } catch (CorruptDataException e) {
            throw unreadable(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + name());
        }
    }

    private IOException unreadable(Exception cause) {
        return new IOException(name() + " cannot be read as a snapshot: " + cause.getMessage(), cause);
    }

    private String name() {
        return (isRestore ? "the restored database " : "--initial-snapshot ") + file;
    }

    private State read(Membership members, Heap heap) throws IOException, InterruptedException {
        if (isRestore) {
            if (Files.notExists(file)) {
                throw new NoSuchFileException(file.toString());
            }
            try (SnapshotFile database = SnapshotFile.openAtMetaPage(file, 0)) {
                return EtcdSnapshots.read(database, members, heap);
            }
        }
        try (SnapshotFile etcdSnapshot = SnapshotFile.open(file, _ -> {})) {
            etcdSnapshot.laterWrites().warning(file).ifPresent(log::warn);
            return EtcdSnapshots.read(etcdSnapshot, members, heap);
        } catch (SnapshotException e) {
            if (e.reason() != SnapshotException.Reason.E3FX_SAVE) {
                throw e;
            }
        }
        try (InputStream in = Files.newInputStream(file)) {
            return AppliedCodec.read(in, heap).state().forNewCluster(members);
        }
    }
}
