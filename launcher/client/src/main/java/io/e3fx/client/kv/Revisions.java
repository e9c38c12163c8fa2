package io.e3fx.client.kv;

import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The read operations that only a store with revisions and transactions (v3) supports. All methods block. Thread-safe.
 */
public interface Revisions {
    /** The keys that one revision changed. */
    sealed interface Changes {
        /** All changes of the revision, each with the key's previous value and lease. */
        record Complete(List<WriteEvent> events) implements Changes {}

        /** The changes exceed the {@code ReadBounds} or could not be read; only the first key or range is known. */
        record Incomplete(EventType type, Key key, boolean isTooLarge) implements Changes {}
    }

    /** What became of a transaction whose response was lost. */
    sealed interface Fate {
        /** The revision is 0 if the transaction only deleted keys, and its history has been compacted. */
        record Applied(long revision) implements Fate {}

        /** The keys show no effect of the transaction so far. */
        record NotApplied() implements Fate {}

        /** Other clients have rewritten its keys, and the history has been compacted. */
        record Unprovable() implements Fate {}
    }

    /** The ranges that the user may not read, in order. */
    List<KeyRange> unreadable() throws EtcdException, InterruptedException;

    /** Returns those of the leases to which a write can attach keys now. */
    Set<Long> liveLeases(Set<Long> leases) throws EtcdException, InterruptedException;

    /** Counts the readable keys that a prefix delete would remove, without fetching the keys under the prefix. */
    long count(Write.DeletePrefix delete) throws EtcdException, InterruptedException;

    /** Returns the current revision, by a linearizable read. */
    long current() throws EtcdException, InterruptedException;

    /** Returns the keys as they were at a revision. Their reads fail with {@code COMPACTED} once it is compacted. */
    KeyValues at(long revision);

    /** Reads single keys in order, without their TTLs, and holds only one page of values at a time. */
    void readEach(List<Key> keys, BiConsumer<Key, Optional<KeyEntry>> sink) throws EtcdException, InterruptedException;

    /**
     * Finds out whether a transaction of guarded writes was applied, at any time after its response was lost.
     *
     * @param leases as in its {@link Mutation.Attempt}
     * @param sinceRevision a revision from before it was sent
     */
    Fate settle(List<Write> transaction, Map<Key, Long> leases, long sinceRevision)
            throws EtcdException, InterruptedException;

    /**
     * Returns the keys that a put, delete or transaction changed at the given revision. The result is incomplete if the
     * thread is interrupted.
     */
    Changes changedBy(Message request, long revision, ReadBounds bounds);

    /** Like {@link KeyValues#count}, for several sets of ranges in one round trip. */
    List<KeyValues.Counted> countEach(List<List<KeyRange>> sets) throws EtcdException, InterruptedException;
}
