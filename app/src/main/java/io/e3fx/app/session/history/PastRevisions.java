package io.e3fx.app.session.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyAccess;

/** The keys as they were at earlier revisions. Thread-safe. */
public interface PastRevisions {

    record Range(long oldest, long newest) {}

    /** The revisions that can be read. Blocks; takes two requests if {@code knownOldest} is still the oldest. */
    Range available(long knownOldest) throws EtcdException, InterruptedException;

    /**
     * The keys at a positive revision. Reads report lease IDs but no TTLs, and fail if the revision is not available. Writes
     * are rejected.
     */
    KeyAccess keysAt(long revision);
}
