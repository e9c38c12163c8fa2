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
 * The latest membership that this member has seen, stored in a file next to the log. A starting member cannot apply its
 * log until it finds a leader, so it needs this file to reach peers whose URLs have changed. Thread-safe.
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
     * Loads the file if it exists.
     *
     * @param founders the membership to use if there is no file
     * @param changed notified of each new membership, on the updating thread; must not block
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

    public Membership membership() {
        return newest.membership();
    }

    public ClusterInfo newest() {
        return newest;
    }

    /**
     * Whether the cluster has registered this member's data directory. Also true if the directory records the member's
     * own removal, because its vote may be needed to complete that removal.
     */
    boolean isAdmitted(RaftSettings.Self self) {
        Membership known = membership();
        return known.removed().contains(self.member())
                || known.member(self.member())
                        .flatMap(ClusterMember::data)
                        .filter(self.data()::equals)
                        .isPresent();
    }

    /** Adopts the membership of an applied state, unless a newer one is known, as during log replay. */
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

    /** Records the current voters. */
    synchronized void learn(Set<MemberId> voters) {
        if (!voters.isEmpty() && !voters.equals(newest.voters())) {
            newest = new ClusterInfo(founders, newest.membership(), newest.raftIndex(), voters, newest.met());
            isSaved = false;
        }
    }

    /** Returns a member's registered data directory ID, or else the ID from its first handshake. */
    public Optional<DataId> dataOf(MemberId member) {
        ClusterInfo known = newest;
        return known.membership()
                .member(member)
                .flatMap(ClusterMember::data)
                .or(() -> Optional.ofNullable(known.met().get(member)));
    }

    /** Whether this is an initial member whose data directory ID has not been recorded yet. */
    boolean isToBeMet(MemberId member) {
        return founding.member(member).isPresent()
                && newest.membership().member(member).isPresent()
                && dataOf(member).isEmpty();
    }

    /**
     * Records an initial member's data directory ID unless it is already known, and blocks until it is durable. At most
     * one ID is stored per initial member.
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
