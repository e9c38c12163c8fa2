package io.e3fx.snapshot.recovery;

import io.e3fx.snapshot.Damage;
import java.io.Serializable;
import java.util.List;

/**
 * What a recovery did. Immutable.
 *
 * @param replayedCount the number of WAL entries after the starting point that were applied
 * @param unknownCommitCount how many of them may not have been committed
 * @param certainRevision the revision without those entries
 * @param keyCount the number of keys at {@code revision}
 * @param databaseBytes the size of the member's own database; 0 if it is unreadable
 */
public record RecoveryReport(
        List<Damage> damage,
        Start start,
        long replayedCount,
        long unknownCommitCount,
        long certainRevision,
        long revision,
        long keyCount,
        List<Caveat> caveats,
        Member member,
        long databaseBytes,
        Doubts doubts,
        KubernetesFindings kubernetes)
        implements Serializable {

    public RecoveryReport {
        damage = List.copyOf(damage);
        caveats = List.copyOf(caveats);
    }

    /** The kinds of starting points, in order of preference. */
    public enum Source {
        DATABASE,
        /** A {@code .snap.db} file. */
        RECEIVED_DATABASE,
        /** The database as of its previous commit, or of its only valid meta page. */
        OTHER_META_PAGE,
        EMPTY_STORE,
        BASE,
        /** The readable pages of the database. */
        SALVAGE
    }

    /** The state to which the WAL was applied, and the index of the last entry that it reflects. */
    public record Start(Source source, long index, long revision) implements Serializable {}

    /**
     * The member that owned the directory.
     *
     * @param name empty if unknown, like {@code peerUrls}
     * @param voterCount the number of voting members of its cluster; 0 if unknown
     */
    public record Member(String name, List<String> peerUrls, int voterCount) implements Serializable {
        public Member {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /** A way in which the result may differ from the cluster's state. */
    public enum Caveat {
        /** Lost rows were rebuilt as far as possible; see {@link Doubts}. */
        SALVAGED,
        /** The revision was compacted, and has been rebuilt from the WAL and unused pages. */
        COMPACTED,
        DAMAGED_ACCOUNTS,
        DAMAGED_LEASES,
        /** Copies of a value differ, or a Kubernetes object does not decode; see {@link Doubts}. */
        DOUBTFUL_VALUES,
        /** The cluster has other members, or may have. They can acknowledge a write without this one. */
        OTHER_MEMBERS,
        NO_WAL,
        /** The WAL is damaged or has a gap after the last replayed entry. */
        WAL_INCOMPLETE,
        /** Some replayed entries may not have been committed. */
        UNKNOWN_COMMIT,
        /** A request's outcome depends on etcd's release, or the replay disagrees with other evidence. */
        UNCERTAIN_REPLAY,
        /** The base and the WAL have no put in common, so it might be a backup of another cluster with the same IDs. */
        UNVERIFIED_BASE,
        /** The keys come from a database's history. Leases, users and roles have no history, and so are newer. */
        LATER_LEASES,
        /** The WAL has writes of v2 keys, which a snapshot does not hold. */
        V2_KEYS
    }

    /** Whether the result may lack acknowledged v3 writes, or is otherwise not proven to be exact. */
    public boolean isPartial() {
        return caveats.stream().anyMatch(caveat -> caveat != Caveat.V2_KEYS);
    }
}
