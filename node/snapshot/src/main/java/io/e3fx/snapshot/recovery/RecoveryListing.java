package io.e3fx.snapshot.recovery;

import com.google.protobuf.ByteString;
import io.e3fx.snapshot.Damage;
import java.io.Serializable;
import java.util.List;

/**
 * The revisions that can be recovered, and the largest deletions among them. It holds no values. Immutable.
 *
 * @param reach ascending, and not adjacent
 * @param deletions those that removed most keys first
 * @param lastSalvaged up to this revision, a result is partial; 0 if none needs salvage
 */
public record RecoveryListing(List<Damage> damage, List<Revisions> reach, List<Deletion> deletions, long lastSalvaged)
        implements Serializable {

    public RecoveryListing {
        damage = List.copyOf(damage);
        reach = List.copyOf(reach);
        deletions = List.copyOf(deletions);
    }

    /** A range of revisions, including both ends. */
    public record Revisions(long first, long last) implements Serializable {}

    public enum Cause {
        DELETE,
        /** A lease was revoked or expired. */
        REVOKE,
        /** The deletion is known only from a database's history, which records neither requests nor users. */
        UNKNOWN
    }

    /**
     * A revision that deleted keys, or a series of similar ones. Other writes may lie between those of a series.
     *
     * @param revision the first that deleted a key; the one before it is within reach
     * @param lastRevision the same, unless it is a series
     * @param firstKey the lowest of the {@code count} deleted keys
     * @param lastKey the highest
     * @param user empty if the request had none, or it is unknown
     */
    public record Deletion(
            long revision,
            long lastRevision,
            Cause cause,
            ByteString firstKey,
            ByteString lastKey,
            long count,
            String user)
            implements Serializable {}
}
