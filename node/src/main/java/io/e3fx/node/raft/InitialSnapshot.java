package io.e3fx.node.raft;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.log.LogFiles;
import io.e3fx.node.raft.log.SnapshotFiles;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.raft.settings.RaftSettings.Entry;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A snapshot of another cluster. A new cluster begins with its keys, users and roles; all founders take the same one.
 *
 * @param file where it is
 */
public record InitialSnapshot(Path file) {
    /** The place before the first entry that the founders put into the log. */
    private static final TermIndex FIRST = TermIndex.valueOf(0, 0);

    /**
     * Puts the snapshot where a founder without log and snapshot finds it; does nothing for any other member.
     *
     * @throws IOException with one line for the user: the file cannot be read, or is no snapshot
     */
    public void restore(RaftSettings settings) throws IOException {
        RaftSettings.Storage storage = settings.storage();
        SnapshotFiles snapshots = new SnapshotFiles(storage.snapshots(), storage.keptSnapshots());
        boolean isEmpty = snapshots.newestEntry().equals(TermIndex.INITIAL_VALUE)
                && LogFiles.in(storage.log()).all().isEmpty();
        if (settings.self().entry() != Entry.FOUNDED || !isEmpty) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            State saved = AppliedCodec.read(in, settings.heap()).state();
            State founding = saved.refounded(settings.cluster().founders().membership());
            var _ = snapshots.write(new Applied(founding, FIRST.getIndex(), FIRST.getTerm()));
        } catch (NoSuchFileException _) {
            throw new FileNotFoundException("--initial-snapshot " + file + " does not exist");
        } catch (CorruptDataException e) {
            throw new IOException("--initial-snapshot " + file + " cannot be read as a snapshot: " + e.getMessage(), e);
        }
    }
}
