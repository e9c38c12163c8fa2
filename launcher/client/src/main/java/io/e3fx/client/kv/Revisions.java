package io.e3fx.client.kv;

import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import java.util.List;
import java.util.Set;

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

    /** The ranges that the user may not read, in order. */
    List<KeyRange> unreadable() throws EtcdException, InterruptedException;

    /** Returns those of the leases to which a write can attach keys now. */
    Set<Long> liveLeases(Set<Long> leases) throws EtcdException, InterruptedException;

    /** Counts the readable keys that a prefix delete would remove, without fetching the keys under the prefix. */
    long count(Write.DeletePrefix delete) throws EtcdException, InterruptedException;

    /**
     * Returns the keys that a prefix delete removed at the given revision. The result is incomplete if the thread is
     * interrupted.
     */
    Changes deletedBy(Write.DeletePrefix delete, long revision, ReadBounds bounds);

    /**
     * Returns the keys that a put, delete or transaction changed at the given revision. The result is incomplete if the
     * thread is interrupted.
     */
    Changes changedBy(Message request, long revision, ReadBounds bounds);

    /** Like {@link KeyValues#count}, for several sets of ranges in one round trip. */
    List<KeyValues.Counted> countEach(List<List<KeyRange>> sets) throws EtcdException, InterruptedException;
}
