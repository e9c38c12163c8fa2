package io.e3fx.app.session.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.kv.KeyEntry;
import java.util.List;
import java.util.stream.Stream;

/**
 * The newest versions of a v3 key. Immutable.
 *
 * <p>Each older version is fetched by reading the key at a past revision. This is cheaper than the watch that
 * {@link PastKeys} uses, which makes etcd scan every later revision.
 *
 * @param versions newest first, without gaps
 * @param end why no older version is listed
 */
public record RecentVersions(List<KeyEntry> versions, End end) {

    /** How many versions are listed, including the current one. */
    public static final int MAX_LISTED = 5;

    /** One more version is kept, to tell what the oldest listed one changed. */
    static final int MAX_VERSIONS = MAX_LISTED + 1;

    /** The limit on the total size of the values. Once it is reached, no older version is read. */
    static final long MAX_VALUE_BYTES = 1L << 20;

    /** The reason why no older version is listed. */
    public enum End {
        /** There is no older version, because the oldest listed one is the key's first version. */
        CREATED,
        /** The history has reached {@code MAX_VERSIONS} or {@code MAX_VALUE_BYTES}. */
        LIMIT,
        /** Older versions have not been read yet. */
        PENDING,
        COMPACTED,
        FAILED
    }

    public RecentVersions {
        versions = List.copyOf(versions);
    }

    /** Creates a history that contains only the current version. */
    public static RecentVersions of(KeyEntry current) {
        return limited(List.of(current));
    }

    /**
     * Returns this history with the key's current version added. Drops the older versions unless {@code current} equals
     * or directly follows the newest one, because the history must have no gaps.
     */
    public RecentVersions withCurrent(KeyEntry current) {
        KeyEntry newest = versions.getFirst();
        if (!newest.key().equals(current.key()) || newest.createRevision() != current.createRevision()) {
            return of(current);
        }
        if (newest.modRevision() == current.modRevision()) {
            return this;
        }
        if (newest.version() + 1 != current.version()) {
            return of(current);
        }
        RecentVersions next =
                limited(Stream.concat(Stream.of(current), versions.stream()).toList());
        return next.end == End.PENDING && end == End.COMPACTED ? new RecentVersions(next.versions, end) : next;
    }

    /** Reads the older versions that have not been read yet. Blocks. */
    public RecentVersions complete(PastRevisions revisions) throws InterruptedException {
        RecentVersions known = this;
        while (known.end == End.PENDING) {
            KeyEntry oldest = known.versions.getLast();
            try {
                List<KeyEntry> found =
                        revisions.keysAt(oldest.modRevision() - 1).readAll(List.of(oldest.key()));
                known = found.isEmpty()
                        ? new RecentVersions(known.versions, End.FAILED)
                        : limited(Stream.concat(known.versions.stream(), found.stream())
                                .toList());
            } catch (EtcdException failure) {
                return new RecentVersions(known.versions, failure.is(Reason.COMPACTED) ? End.COMPACTED : End.FAILED);
            }
        }
        return known;
    }

    private static RecentVersions limited(List<KeyEntry> all) {
        List<KeyEntry> versions = all.stream().limit(MAX_VERSIONS).toList();
        KeyEntry oldest = versions.getLast();
        if (oldest.modRevision() == oldest.createRevision()) {
            return new RecentVersions(versions, End.CREATED);
        }
        boolean isFull = versions.size() == MAX_VERSIONS
                || versions.stream().mapToLong(KeyEntry::valueBytes).sum() >= MAX_VALUE_BYTES;
        return new RecentVersions(versions, isFull ? End.LIMIT : End.PENDING);
    }
}
