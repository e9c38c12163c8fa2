package io.e3fx.node.raft.log;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.raft.settings.RaftSettings;
import io.e3fx.node.storage.UnusableDataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** Detects lost log entries, and repairs the log and term file after a crash, before Ratis reads them. */
public final class LogRecovery {
    private LogRecovery() {}

    /**
     * Throws an exception if the log has lost entries and a crash cannot be the cause. Call this before {@link #run},
     * so that such a log is not modified by repairs.
     *
     * @param appliedIndex see {@link AppliedIndexFile#raftIndex}
     * @throws IOException with a one-line message
     */
    public static void checkComplete(
            RaftSettings.Storage storage, SnapshotFiles snapshots, UUID group, OptionalLong appliedIndex)
            throws IOException {
        Optional<String> loss = findLoss(storage, snapshots, appliedIndex);
        if (loss.isPresent()) {
            String lastResort = termFile(storage, group).exists()
                    ? ". If no other member has the data, --force-new-cluster starts this one without the lost writes"
                    : "";
            throw new UnusableDataException("this member cannot start because its Raft log is incomplete: " + loss.get()
                    + ". Restore the data directory, or remove the member and add it again with an empty one"
                    + lastResort);
        }
    }

    /**
     * Describes the entries that the log has lost, if any.
     *
     * @param appliedIndex see {@link AppliedIndexFile#raftIndex}
     * @throws IOException with a one-line message if the log is corrupt, or the snapshot before it is missing
     */
    public static Optional<String> findLoss(
            RaftSettings.Storage storage, SnapshotFiles snapshots, OptionalLong appliedIndex) throws IOException {
        long snapshotIndex = snapshots.newestEntry().getIndex();
        LogFiles files = LogFiles.in(storage.log());
        files.checkStart(storage.snapshots(), snapshotIndex);
        long lastIndex = files.lastReadableIndex(snapshotIndex);
        if (appliedIndex.isEmpty()) {
            // Earlier releases did not record the applied index. Without it, an empty open (last) log segment is the
            // only sign of lost entries. This does not apply to a segment that begins after the snapshot, because a
            // crash can leave such a segment empty.
            Optional<LogFiles.LogFile> open = files.open().filter(file -> file.firstIndex() <= snapshotIndex);
            return open.isPresent() && RaftLogTail.isBlank(open.get().path())
                    ? Optional.of(open.get().path() + " is empty")
                    : Optional.empty();
        }
        long applied = appliedIndex.getAsLong();
        // If the snapshot is newer than the applied index, nothing is lost: the member has installed a snapshot from
        // the leader, which replaces the log.
        if (applied <= lastIndex || applied < snapshotIndex) {
            return Optional.empty();
        }
        String content = lastIndex == RaftLog.INVALID_LOG_INDEX ? " is empty" : " ends with entry " + lastIndex;
        return Optional.of("entry " + applied + " was committed, but the log in " + storage.log() + content);
    }

    /**
     * Repairs the log and the term file.
     *
     * @param group the Raft group ID, which names the log directory
     * @param repaired receives a one-line description of each repair
     * @throws IOException with a one-line message if a file cannot be read or written
     */
    public static void run(
            RaftSettings.Storage storage, SnapshotFiles snapshots, UUID group, MemberId self, Consumer<String> repaired)
            throws IOException {
        RaftLogTail.repair(storage.log())
                .ifPresent(where -> repaired.accept("truncated a partial write left by a crash: " + where));
        TermIndex snapshot = snapshots.newestEntry();
        LogFiles files = LogFiles.in(storage.log());
        long lastTerm = Math.max(files.lastTerm().orElse(0), snapshot.getTerm());
        if (files.deleteIfSuperseded(snapshot.getIndex())) {
            repaired.accept("deleted a log that ends before the newest snapshot");
        }
        if (lastTerm > 0 && termFile(storage, group).catchUp(lastTerm, self)) {
            repaired.accept("restored term " + lastTerm + ", which was lost in a crash");
        }
    }

    /**
     * Deletes the stored Raft configurations with which Ratis cannot start.
     *
     * @param repaired receives a one-line description of each repair
     */
    public static void repairConfiguration(RaftSettings.Storage storage, UUID group, Consumer<String> repaired)
            throws IOException {
        // Ratis stores the voters of its first start here, and rejects a later start with others. A joining member may
        // have learned of other voters since, and KnownMembers has stored those.
        Files.deleteIfExists(ratisFolder(storage, group).resolve("raft-meta.bootstrap"));

        // If the disk is full, Ratis replaces this file with an empty one.
        Path file = configurationFile(storage, group);
        if (!hasConfiguration(file) && Files.deleteIfExists(file)) {
            repaired.accept("deleted the unreadable " + file);
        }
    }

    /**
     * Throws an exception if Ratis would fall back to initial voters that are outdated, because the member could then
     * elect a second leader. Call this after {@link #run}.
     *
     * @throws IOException with a one-line message
     */
    public static void checkVoters(RaftSettings settings, SnapshotFiles snapshots, UUID group, int maxEntryBytes)
            throws IOException {
        Path file = configurationFile(settings.storage(), group);
        // A member that has joined campaigns only with a configuration from the log.
        if (hasConfiguration(file) || settings.self().entry() == RaftSettings.Entry.JOINED) {
            return;
        }
        // Without a snapshot after the initial one, whose index is 0, the log has all configurations.
        long snapshotIndex = snapshots.newestEntry().getIndex();
        if (snapshotIndex <= 0) {
            return;
        }
        // Ratis writes the file again when it applies a configuration entry.
        long configurationIndex = LogFiles.in(settings.storage().log())
                .fold(
                        RaftLog.INVALID_LOG_INDEX,
                        maxEntryBytes,
                        (index, entry) -> entry.hasConfigurationEntry() ? entry.getIndex() : index);
        if (configurationIndex <= snapshotIndex && haveMembersChanged(settings, snapshots)) {
            throw new UnusableDataException("this member cannot start because its list of voters is missing or"
                    + " unreadable: " + file + ". Remove the member and add it again with an empty data directory."
                    + " If the other members have no quorum, see 'Recover from a lost quorum' in the manual");
        }
    }

    /** Reads the whole snapshot, because the file of the known members may be lost too. */
    private static boolean haveMembersChanged(RaftSettings settings, SnapshotFiles snapshots) throws IOException {
        Membership initial = settings.cluster().initialMembers().membership();
        Membership stored =
                snapshots.readNewest(settings.heap()).orElseThrow().state().membership();
        return !stored.removed().isEmpty()
                || !stored.byId().keySet().equals(initial.byId().keySet());
    }

    private static boolean hasConfiguration(Path file) throws IOException {
        try {
            return LogEntryProto.parseFrom(Files.readAllBytes(file)).hasConfigurationEntry();
        } catch (NoSuchFileException | InvalidProtocolBufferException _) {
            return false;
        }
    }

    private static Path configurationFile(RaftSettings.Storage storage, UUID group) {
        return ratisFolder(storage, group).resolve("raft-meta.conf");
    }

    private static TermFile termFile(RaftSettings.Storage storage, UUID group) {
        return new TermFile(ratisFolder(storage, group));
    }

    private static Path ratisFolder(RaftSettings.Storage storage, UUID group) {
        return storage.log().resolve(group.toString()).resolve("current");
    }
}
