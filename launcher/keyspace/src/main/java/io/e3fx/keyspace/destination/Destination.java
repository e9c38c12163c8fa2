package io.e3fx.keyspace.destination;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The keyspace that a plan writes to, with the restrictions of its API. Reads block. */
public interface Destination {

    /**
     * The keys of a plan, divided into those that are written and those that are skipped.
     *
     * @param ttl returns the TTL for the copy of a source key; empty if the source has expired
     */
    record Puts(
            List<PlanItem<KeyEntry>> sent,
            List<PlanItem<KeyEntry>> skipped,
            boolean isMove,
            Function<Stored, Optional<Ttl>> ttl) {}

    /** The writes that carry out one item of a plan. */
    record Step(PlanItem<?> item, Mutation.Group group) {}

    KeyValues keys();

    /** Returns the means to run several reads at once. */
    default BulkReads<?> bulk() {
        return new BulkReads<>(keys(), Optional.empty());
    }

    /** Whether a scan of the prefix omits this key below it, so that only a direct read finds it. */
    default boolean isUnlisted(Bytes prefix, Key key) {
        return false;
    }

    /**
     * Reads the state of each target: free, existing or not writable.
     *
     * @param sink receives the puts, sorted by target; the result does not contain them
     */
    Targets read(WantedPuts wanted, Consumer<PlanItem<KeyEntry>> sink, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException;

    /** Applies groups of writes, as {@link MutationTask#apply} does. */
    default void apply(MutationTask task, List<Mutation.Group> groups, Consumer<Mutation.Step> onNotApplied) {
        task.apply(groups, onNotApplied);
    }

    /** Returns why a write was not applied; empty if the write is no longer needed. */
    default Optional<TaskFailure> failure(Mutation.Step failed, Optional<Stored> wanted) {
        return Optional.of(MutationTask.failure(failed, wanted));
    }
}
