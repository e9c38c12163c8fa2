package io.e3fx.launcher.client;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A keyspace with transactions and readable revisions. Thread-safe; blocks as {@link ClusterClient} does. */
public interface Transactional {

    /** The outcome of one write of a mutation. */
    sealed interface Outcome {

        /** The index of the write's group in the mutation. */
        int groupIndex();

        Write write();

        /** The write was applied, together with the rest of its group. */
        record Applied(int groupIndex, Write write, Reply<Event> reply) implements Outcome {}

        /**
         * The write's guard failed, so no write of its group was applied.
         *
         * @param current the key as the transaction found it; absent if it does not exist
         */
        record Conflict(int groupIndex, Write write, Optional<KeyNode> current) implements Outcome {}

        /** The group failed. Reported only for its first write. */
        record Failed(int groupIndex, Write write, EtcdException failure) implements Outcome {}
    }

    /** The keys that one revision changed. */
    sealed interface Changes {

        /** All changes, with the previous values and leases. */
        record Complete(List<Event> events) implements Changes {}

        /**
         * The changes exceed the bounds or could not be read.
         *
         * @param action the operation on the first key or range
         * @param key that key, or the start of that range
         */
        record Incomplete(Action action, Key key, boolean isTooLarge) implements Changes {}
    }

    /**
     * Applies a mutation in one transaction, or in several if it exceeds the server's limits. Stops early if the cluster is
     * unavailable.
     *
     * @param isStopped asked before each transaction
     * @param sink receives the outcomes of each transaction, on the calling thread
     */
    void apply(Mutation mutation, Retries retries, BooleanSupplier isStopped, Consumer<List<Outcome>> sink)
            throws InterruptedException;

    /** Applies one write of any kind. */
    Outcome apply(Write write, Retries retries) throws InterruptedException;

    /** Whether a write can attach keys to this lease now. */
    boolean hasLease(long lease) throws EtcdException, InterruptedException;

    /** The keys that a directory delete removed at this revision. */
    Changes deletedBy(Key directory, long revision, int maxKeys, long maxValueBytes, Retries retries)
            throws InterruptedException;

    /** The keys that a put, deleterange or txn request of the JSON gateway changed at this revision. */
    Changes changedBy(String path, String json, long revision, int maxKeys, long maxValueBytes, Retries retries)
            throws InterruptedException;
}
