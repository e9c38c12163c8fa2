package io.e3fx.node.raft.members;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.machine.CorruptDataException;
import io.e3fx.node.raft.settings.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest membership that this member has seen, stored in a file next to the log. Thread-safe.
 *
 * <p>A starting member needs its peers' current URLs to find the leader. It cannot get them from its log, because it
 * applies the log only after it has found the leader.
 */
public final class KnownMembers {
    private static final Logger log = LoggerFactory.getLogger(KnownMembers.class);

    private final InitialMembers initialMembers;
    private final Membership initial;
    private final Path file;
    private final Consumer<Membership> onChange;

    private volatile ClusterInfo clusterInfo;
    private volatile boolean isSaved = true;

    /** The newest cluster info that a peer has reported. It supplies only addresses, and is not stored. */
    private volatile ClusterInfo reported;

    /**
     * Loads the file if it exists.
     *
     * @param initialMembers the membership to use if there is no file
     * @param onChange notified of each new membership, on the updating thread; must not block
     */
    public KnownMembers(InitialMembers initialMembers, Path file, Consumer<Membership> onChange) throws IOException {
        this.initialMembers = initialMembers;
        this.initial = initialMembers.membership();
        this.file = file;
        this.onChange = onChange;
        this.clusterInfo = read(initialMembers, file);
        this.reported = clusterInfo;
        onChange.accept(clusterInfo.membership());
    }

    private static ClusterInfo read(InitialMembers initialMembers, Path file) throws IOException {
        if (Files.exists(file)) {
            try {
                return ClusterInfoCodec.decode(Files.readAllBytes(file));
            } catch (CorruptDataException e) {
                log.warn("{} is corrupt, falling back to the initial members: {}", file, e.getMessage());
            }
        }
        Membership initial = initialMembers.membership();
        return new ClusterInfo(initialMembers, initial, 0, initial.byId().keySet(), Map.of());
    }

    public Membership membership() {
        return clusterInfo.membership();
    }

    /** Returns the members to send handshakes to: those that a peer has reported, until this member has caught up. */
    Membership peers() {
        return reported.raftIndex() > clusterInfo.raftIndex() ? reported.membership() : membership();
    }

    synchronized void onReported(ClusterInfo info) {
        if (info.raftIndex() > Math.max(reported.raftIndex(), clusterInfo.raftIndex())) {
            onChange.accept(info.membership());
            reported = info;
        }
    }

    public ClusterInfo clusterInfo() {
        return clusterInfo;
    }

    /**
     * Whether the cluster has registered this member's data directory ID. Also true if this member knows that it was
     * removed, because its vote may be needed to complete the removal.
     */
    boolean isAdmitted(RaftSettings.Self self) {
        Membership known = membership();
        return known.removed().contains(self.member())
                || known.member(self.member())
                        .flatMap(ClusterMember::dataId)
                        .filter(self.dataId()::equals)
                        .isPresent();
    }

    /**
     * Adopts the membership of an applied state. Does nothing if a newer membership is known, which happens during log
     * replay.
     */
    synchronized void update(Applied applied) {
        Membership membership = applied.state().membership();
        if (applied.raftIndex() < clusterInfo.raftIndex()) {
            return;
        }
        boolean isNew = !membership.equals(clusterInfo.membership());
        clusterInfo = new ClusterInfo(
                initialMembers, membership, applied.raftIndex(), clusterInfo.voters(), clusterInfo.seenDataIds());
        if (isNew) {
            isSaved = false;
            onChange.accept(membership);
        }
    }

    /** Records the current voters. */
    synchronized void update(Set<MemberId> voters) {
        if (!voters.isEmpty() && !voters.equals(clusterInfo.voters())) {
            clusterInfo = new ClusterInfo(
                    initialMembers,
                    clusterInfo.membership(),
                    clusterInfo.raftIndex(),
                    voters,
                    clusterInfo.seenDataIds());
            isSaved = false;
        }
    }

    /** Returns a member's registered data directory ID, or else the ID from its first handshake. */
    public Optional<DataId> dataIdOf(MemberId member) {
        ClusterInfo known = clusterInfo;
        return known.membership()
                .member(member)
                .flatMap(ClusterMember::dataId)
                .or(() -> Optional.ofNullable(known.seenDataIds().get(member)));
    }

    /** Whether this is an initial member whose data directory ID has not been recorded yet. */
    public boolean needsDataId(MemberId member) {
        return initial.member(member).isPresent()
                && clusterInfo.membership().member(member).isPresent()
                && dataIdOf(member).isEmpty();
    }

    /**
     * Stores an initial member's data directory ID, and blocks until the ID is on disk. Does nothing if an ID is
     * already known for that member.
     */
    synchronized void recordDataId(MemberId member, DataId dataId) throws IOException {
        if (!needsDataId(member)) {
            return;
        }
        Map<MemberId, DataId> seenDataIds = new HashMap<>(clusterInfo.seenDataIds());
        seenDataIds.put(member, dataId);
        ClusterInfo with = new ClusterInfo(
                initialMembers, clusterInfo.membership(), clusterInfo.raftIndex(), clusterInfo.voters(), seenDataIds);
        write(with);
        clusterInfo = with;
        isSaved = true;
    }

    /** Writes the file if something has changed. Blocks. */
    synchronized void save() {
        if (isSaved) {
            return;
        }
        try {
            write(clusterInfo);
            isSaved = true;
        } catch (IOException e) {
            log.warn("cannot write {}: {}", file, e.toString());
        }
    }

    private void write(ClusterInfo known) throws IOException {
        byte[] bytes = ClusterInfoCodec.encode(known);
        AtomicFile.write(file, bytes);
    }
}
