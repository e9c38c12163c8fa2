package io.e3fx.keyspace.run;

import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Stored;
import io.e3fx.keyspace.task.TaskLabel;
import java.time.InstantSource;
import java.util.List;

/**
 * What the passes over a {@link RunLog} work with.
 *
 * @param keys writes to a v3 cluster
 * @param ownRevisions remembers what the passes of this tab have written
 */
public record RunContext(
        KeyValues keys, BulkReads<?> bulk, InstantSource clock, OwnRevisions ownRevisions, AppliedKeys appliedKeys) {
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

    @FunctionalInterface
    public interface AppliedKeys {
        /** Records applied keys. Of a directory, {@code some} has only the first keys and the last. */
        void record(long revision, List<Key> some, int count);
    }

    Revisions revisions() {
        return bulk.keys().revisions().orElseThrow();
    }
}
