package io.e3fx.node.raft;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.log.AppliedIndexFile;
import io.e3fx.node.raft.log.LogFiles;
import io.e3fx.node.raft.log.LogRecovery;
import io.e3fx.node.raft.log.SnapshotFiles;
import io.e3fx.node.raft.peer.RatisPeers;
import io.e3fx.node.raft.settings.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code --force-new-cluster}: turns a member's data into a single-member cluster before Ratis opens it.
 * Applies the whole log, removes all other members, and replaces the log with a snapshot of the result. The commit
 * index is not stored, so entries that may not have been committed are applied too.
 */
public final class ForceNewCluster {
    private static final Logger log = LoggerFactory.getLogger(ForceNewCluster.class);

    private final RaftSettings settings;
    private final MemberId self;
    private final InitialMembers initialMembers;
    private final UUID group;
    private final Path ratisFolder;

    /**
     * A marker file that exists while the data is being converted. If the conversion is interrupted, this file makes
     * the next start finish it, even without {@code --force-new-cluster}.
     */
    private final Path pendingFile;

    /**
     * A marker file which records that {@code --force-new-cluster} has been applied. If the flag is left on the command
     * line, this file stops a restart from removing members again. The next start without the flag deletes the file.
     */
    private final Path doneFile;

    /** Locates the member's files. They are not changed until {@link #run} is called. */
    public ForceNewCluster(RaftSettings settings) {
        this.settings = settings;
        this.self = settings.self().member();
        this.initialMembers = settings.cluster().initialMembers();
        this.group = RaftConsensus.groupId(initialMembers.peerClusterId()).getUuid();
        this.ratisFolder = settings.storage().log().resolve(group.toString()).resolve("current");
        this.pendingFile = settings.storage().peers().resolveSibling("force-new-cluster.pending");
        this.doneFile = settings.storage().peers().resolveSibling("force-new-cluster.done");
    }

    /**
     * Converts the member's data into a single-member cluster if that is requested, or if an earlier conversion was
     * interrupted. Must be called on every start.
     *
     * @param isRequested whether {@code --force-new-cluster} is set
     * @return whether the data was converted
     * @throws IOException with a one-line message for the user
     */
    public boolean run(boolean isRequested) throws IOException {
        boolean isDone = Files.exists(doneFile);
        boolean hasRun = Files.exists(ratisFolder.resolve("raft-meta"));
        boolean rewrites = Files.exists(pendingFile) || (isRequested && !isDone && hasRun);
        if (rewrites) {
            try (AppliedIndexFile appliedIndex = AppliedIndexFile.of(settings)) {
                rewrite(appliedIndex);
            }
        }
        if (!isRequested) {
            Files.deleteIfExists(doneFile);
        } else if (isDone) {
            log.warn("--force-new-cluster is ignored because the previous start also used it; to apply it"
                    + " again, start once without it");
        } else {
            write(doneFile, new byte[0]);
        }
        if (rewrites) {
            Files.delete(pendingFile);
            AtomicFile.sync(pendingFile.resolveSibling("."));
        }
        return rewrites;
    }

    private void rewrite(AppliedIndexFile appliedIndex) throws IOException {
        RaftSettings.Storage storage = settings.storage();
        SnapshotFiles snapshots = new SnapshotFiles(storage.snapshots(), storage.retainedSnapshots());
        LogRecovery.findLoss(storage, snapshots, appliedIndex.raftIndex())
                .ifPresent(loss -> log.warn("--force-new-cluster: acknowledged writes may be lost: {}", loss));
        LogRecovery.run(storage, snapshots, group, self, log::warn);
        Applied last = replay(snapshots);
        ClusterMember member = last.state()
                .membership()
                .member(self)
                .orElseThrow(() -> new IOException("--force-new-cluster cannot be used: member " + self
                        + " was removed or never received the data; use the data directory of another member"));
        Applied singleMember = new Applied(withoutOthers(last.state()), last.raftIndex() + 1, last.raftTerm());

        write(pendingFile, new byte[0]);
        appliedIndex.reset();
        var _ = snapshots.write(singleMember);
        // The new snapshot makes the whole log obsolete. Run the recovery again, which deletes such a log.
        LogRecovery.run(storage, snapshots, group, self, log::debug);
        write(
                ratisFolder.resolve("raft-meta.conf"),
                configuration(singleMember, member).toByteArray());
        ClusterInfo known = new ClusterInfo(
                initialMembers, singleMember.state().membership(), singleMember.raftIndex(), Set.of(self), Map.of());
        write(storage.peers(), ClusterInfoCodec.encode(known));
        log.warn(
                "forced a new cluster member={} removed={} raftIndex={}",
                self,
                last.state().membership().byId().minus(self).keySet(),
                singleMember.raftIndex());
    }

    private Applied replay(SnapshotFiles snapshots) throws IOException {
        try {
            Applied start = snapshots
                    .readNewest(settings.heap())
                    .orElseGet(() -> new Applied(State.initial(initialMembers.membership()), -1, 0));
            LogFiles files = LogFiles.in(settings.storage().log());
            return files.fold(start, files.maxFileBytes(), ForceNewCluster::apply);
        } catch (CorruptDataException e) {
            throw new IOException("--force-new-cluster cannot read the data: " + e.getMessage(), e);
        }
    }

    private static Applied apply(Applied applied, LogEntryProto entry) {
        if (entry.getIndex() <= applied.raftIndex()) {
            return applied;
        }
        if (entry.getIndex() != applied.raftIndex() + 1) {
            throw new CorruptDataException("the entries after " + applied.raftIndex() + " are missing");
        }
        State state = applied.state();
        if (entry.hasStateMachineLogEntry()) {
            state = state.apply(BatchCodec.decode(
                            entry.getStateMachineLogEntry().getLogData().newInput()))
                    .next();
        }
        return new Applied(state, entry.getIndex(), entry.getTerm());
    }

    private State withoutOthers(State before) {
        // Promote this member in case it is a learner; for a voter this has no effect.
        State state =
                before.apply(new Command.PromoteMember(self, Instant.EPOCH)).next();
        for (MemberId other : before.membership().byId().minus(self).keySet()) {
            state = state.apply(new Command.RemoveMember(other, Instant.EPOCH)).next();
        }
        return state;
    }

    private static LogEntryProto configuration(Applied at, ClusterMember onlyVoter) {
        return LogEntryProto.newBuilder()
                .setTerm(at.raftTerm())
                .setIndex(at.raftIndex())
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RatisPeers.peer(onlyVoter).getRaftPeerProto()))
                .build();
    }

    private static void write(Path file, byte[] content) throws IOException {
        AtomicFile.write(file.resolveSibling(file.getFileName() + ".e3fx"), file, out -> out.write(content));
    }
}
