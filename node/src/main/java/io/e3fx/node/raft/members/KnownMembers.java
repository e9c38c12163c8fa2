package io.e3fx.node.raft.members;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.Founders;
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
 * The newest membership that this member has ever seen, kept in a file beside the log. A member that starts cannot apply its
 * log before it finds a leader; the file tells where members are that have moved. Thread-safe.
 */
public final class KnownMembers {
    private static final Logger log = LoggerFactory.getLogger(KnownMembers.class);

    private final Founders founders;
    private final Membership founding;
    private final Path file;
    private final Consumer<Membership> changed;

    private volatile ClusterInfo newest;
    private volatile boolean isSaved = true;

    /**
     * Reads the file, if there is one.
     *
     * @param founders the membership while there is no file
     * @param file where it is kept
     * @param changed hears of each new membership, on the thread that brings it: must not block
     */
    public KnownMembers(Founders founders, Path file, Consumer<Membership> changed) throws IOException {
        this.founders = founders;
        this.founding = founders.membership();
        this.file = file;
        this.changed = changed;
        this.newest = read(founders, file);
        changed.accept(newest.membership());
    }

    private static ClusterInfo read(Founders founders, Path file) throws IOException {
        if (Files.exists(file)) {
            try {
                return ClusterInfoCodec.decode(Files.readAllBytes(file));
            } catch (CorruptDataException e) {
                log.warn("{} is corrupt, falling back to the initial members: {}", file, e.getMessage());
            }
        }
        Membership founding = founders.membership();
        return new ClusterInfo(founders, founding, 0, founding.byId().keySet(), Map.of());
    }

    /** The newest membership. */
    public Membership membership() {
        return newest.membership();
    }

    /** All that this member knows of the cluster. */
    public ClusterInfo newest() {
        return newest;
    }

    /**
     * Whether the cluster has this data directory on record as the one that the member votes from. It had, too, when this
     * directory tells of the member's removal; the last vote of a removed member may be needed for just that.
     */
    boolean isAdmitted(RaftSettings.Self self) {
        Membership known = membership();
        return known.removed().contains(self.member())
                || known.member(self.member())
                        .flatMap(ClusterMember::data)
                        .filter(self.data()::equals)
                        .isPresent();
    }

    /**
     * Takes the membership of an applied state, unless this member knows a newer one, as while it applies an old log again.
     */
    synchronized void learn(Applied applied) {
        Membership membership = applied.state().membership();
        if (applied.raftIndex() < newest.raftIndex()) {
            return;
        }
        boolean isNew = !membership.equals(newest.membership());
        newest = new ClusterInfo(founders, membership, applied.raftIndex(), newest.voters(), newest.met());
        if (isNew) {
            isSaved = false;
            changed.accept(membership);
        }
    }

    /** Takes the voters of this moment. */
    synchronized void learn(Set<MemberId> voters) {
        if (!voters.isEmpty() && !voters.equals(newest.voters())) {
            newest = new ClusterInfo(founders, newest.membership(), newest.raftIndex(), voters, newest.met());
            isSaved = false;
        }
    }

    /**
     * The data directory from which a member votes, or may have voted: the one on record, or else the one that it has
     * introduced itself with.
     */
    public Optional<DataId> dataOf(MemberId member) {
        ClusterInfo known = newest;
        return known.membership()
                .member(member)
                .flatMap(ClusterMember::data)
                .or(() -> Optional.ofNullable(known.met().get(member)));
    }

    /** Whether this founder's data directory is not written down anywhere yet. */
    boolean isToBeMet(MemberId member) {
        return founding.member(member).isPresent()
                && newest.membership().member(member).isPresent()
                && dataOf(member).isEmpty();
    }

    /**
     * Writes down the data directory of a founder, if it is not known yet. It is on the disk when this returns. There are as
     * many as founders. Blocks.
     *
     * @throws IOException when it could not be written
     */
    synchronized void meet(MemberId member, DataId data) throws IOException {
        if (!isToBeMet(member)) {
            return;
        }
        Map<MemberId, DataId> met = new HashMap<>(newest.met());
        met.put(member, data);
        ClusterInfo with = new ClusterInfo(founders, newest.membership(), newest.raftIndex(), newest.voters(), met);
        write(with);
        newest = with;
        isSaved = true;
    }

    /** Writes the file if something has changed. Blocks. */
    synchronized void save() {
        if (isSaved) {
            return;
        }
        try {
            write(newest);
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
