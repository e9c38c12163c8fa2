package io.e3fx.client.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import java.util.List;

/** The reads that need a store with revisions and transactions. All methods block. Thread-safe. */
public interface Revisions {
    /** The keys that one revision changed. */
    sealed interface Changes {
        /** All changes, with previous values and leases. */
        record Complete(List<WriteEvent> events) implements Changes {}

        /** The changes exceed the bounds or could not be read; only the first key or range is known. */
        record Incomplete(EventType type, Key key, boolean isTooLarge) implements Changes {}
    }

    /** The ranges that the user may not read, in order. */
    List<KeyRange> unreadable() throws EtcdException, InterruptedException;

    /** Whether a write can attach keys to this lease now. */
    boolean hasLease(long lease) throws EtcdException, InterruptedException;

    /** Counts the readable keys that a prefix delete would remove, without fetching the keys under the prefix. */
    long count(Write.DeletePrefix delete) throws EtcdException, InterruptedException;

    /** The keys that a prefix delete removed at this revision; incomplete if the thread is interrupted. */
    Changes deletedBy(Write.DeletePrefix delete, long revision, ReadBounds bounds);

    /** The keys that a request of the JSON gateway changed at this revision; incomplete if the thread is interrupted. */
    Changes changedBy(String path, String json, long revision, ReadBounds bounds);
}
