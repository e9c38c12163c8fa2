package io.e3fx.node.raft;

import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.State;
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
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file from {@code e3fx save} or {@code etcdctl snapshot save} that provides the keys, leases, users and roles of a
 * new cluster. All initial members must use the same file.
 */
public record InitialSnapshot(Path file) {
    private static final Logger log = LoggerFactory.getLogger(InitialSnapshot.class);

    /** The Raft term and index under which the snapshot is stored. They precede the new cluster's first log entry. */
    private static final TermIndex FIRST = TermIndex.valueOf(0, 0);

    /**
     * Installs this snapshot if the member is bootstrapping a new cluster and has no log or snapshot of its own.
     * Otherwise does nothing.
     *
     * @throws IOException with a one-line message if the file is unreadable or not a snapshot
     */
    public void restore(RaftSettings settings) throws IOException {
        RaftSettings.Storage storage = settings.storage();
        SnapshotFiles snapshots = new SnapshotFiles(storage.snapshots(), storage.retainedSnapshots());
        boolean isEmpty = snapshots.newestEntry().equals(TermIndex.INITIAL_VALUE)
                && LogFiles.in(storage.log()).all().isEmpty();
        if (settings.self().entry() != Entry.INITIAL || !isEmpty) {
            return;
        }
        try {
            State first = read(settings.cluster().initialMembers().membership(), settings.heap());
            var _ = snapshots.write(new Applied(first, FIRST.getIndex(), FIRST.getTerm()));
        } catch (NoSuchFileException _) {
            throw new FileNotFoundException("--initial-snapshot " + file + " does not exist");
        } catch (CorruptDataException | SnapshotException e) {
            throw new IOException("--initial-snapshot " + file + " cannot be read as a snapshot: " + e.getMessage(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading --initial-snapshot " + file);
        }
    }

    private State read(Membership members, Heap heap) throws IOException, InterruptedException {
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
