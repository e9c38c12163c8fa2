package io.e3fx.app.session.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyAccess;

/** The keys as they were at earlier revisions. Thread-safe. */
public interface PastRevisions {

    /** Whether a revision can be read. Immutable. */
    sealed interface Availability {
        /** The revision is readable until the cluster compacts it. */
        record Available(long currentRevision) implements Availability {}

        /** The revision was compacted. {@code oldestRevision} is the first that is still readable. */
        record Compacted(long oldestRevision, long currentRevision) implements Availability {}

        /** The cluster has not reached the revision yet. */
        record Future(long currentRevision) implements Availability {}
    }

    /** The cluster's current revision. Blocks. */
    long current() throws EtcdException, InterruptedException;

    /** Whether a positive revision can be read. Blocks. */
    Availability availability(long revision) throws EtcdException, InterruptedException;

    /**
     * The keys at a positive revision. Reads report lease IDs but no TTLs, and fail if the revision is not available. Writes
     * are rejected.
     */
    KeyAccess keysAt(long revision);
}
