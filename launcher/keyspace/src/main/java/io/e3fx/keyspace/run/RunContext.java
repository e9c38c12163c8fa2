package io.e3fx.keyspace.run;

import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Stored;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.WrittenKeys;
import java.time.InstantSource;
import java.util.Optional;

/**
 * What the passes over a {@link RunLog} work with.
 *
 * @param keys writes to a v3 cluster
 * @param ownRevisions remembers what the passes of this tab have written
 * @param written receives the applied writes
 */
public record RunContext(
        KeyValues keys,
        BulkReads<?> bulk,
        InstantSource clock,
        OwnRevisions ownRevisions,
        Optional<WrittenKeys.Collector> written) {
    /** Keys whose runs are kept for undo. */
    public interface Journaled {
        RunContext runContext();

        /** Starts a log, which the journal owns from then on. */
        RunLog newLog();
    }

    public interface OwnRevisions {
        OwnRevisions NONE = new OwnRevisions() {};

        default void recordRevision(long revision, TaskLabel.Activity activity) {}

        /** Records a lease that a write has granted for its TTL. */
        default void recordLease(long lease) {}

        /** Whether an undo or redo has put the expected version back, so that it differs only in its revision. */
        default boolean isRestored(Stored current, Stored expected) {
            return false;
        }
    }

    Revisions revisions() {
        return bulk.keys().revisions().orElseThrow();
    }
}
