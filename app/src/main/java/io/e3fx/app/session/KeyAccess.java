package io.e3fx.app.session;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads and writes the keys of one cluster. Methods block, so they must not be called on the FX thread. Failures are
 * returned, not thrown. Thread-safe.
 */
public interface KeyAccess {

    /** Ignores children. */
    Listing NOTHING = new Listing() {
        @Override
        public void begin() {}

        @Override
        public void child(KeyNode child) {}

        @Override
        public void received(long bytes) {}

        @Override
        public boolean wantsValues() {
            return false;
        }
    };

    /** Reads a key, or a directory without its children. */
    default ReadResult read(Key key) {
        return list(key, NOTHING);
    }

    /**
     * Reads a key or a directory. Children are streamed to the listing, because there may be very many. Interruptible;
     * an exception thrown by the listing aborts the read and propagates.
     */
    ReadResult list(Key directory, Listing listing);

    /** Reads the values that a listing has omitted; see {@link io.e3fx.launcher.client.ClusterClient#readAll}. */
    default Result<List<KeyNode>> readAll(List<Key> keys) throws InterruptedException {
        return new Result.Done<>(List.of());
    }

    /** When a lease expires; absent if the user may not read it. */
    default Result<Optional<Instant>> leaseExpiration(long lease) throws InterruptedException {
        return new Result.Done<>(Optional.empty());
    }

    WriteResult write(Write write);

    /**
     * Applies a mutation: with transactions if there are {@link #revisions}, otherwise as {@link SingleWrites}.
     *
     * @param maxInFlight how many single writes are sent at a time
     * @param isStopped asked before each request
     * @param sink receives the results of each request, possibly on several threads
     * @throws UnsupportedOperationException by default, which suits only a read-only view
     */
    default void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Consumer<List<GroupWrite>> sink) {
        throw new UnsupportedOperationException("these keys are read-only");
    }

    /** Absent for the v2 API, which has neither revisions nor transactions. */
    default Optional<Revisions> revisions() {
        return Optional.empty();
    }

    /**
     * Returns a view for tasks, which retries each request for up to a minute while the cluster is unavailable.
     *
     * @param isGivenUp stops the retries
     */
    default KeyAccess persistent(BooleanSupplier isGivenUp) {
        return this;
    }

    /**
     * Replaces the value if the key still has the given mod revision.
     *
     * @param ttl the new TTL; a compare-and-swap without one makes the key permanent
     */
    default WriteResult save(Key key, Bytes value, Ttl ttl, long prevModRevision) {
        return write(new Write.Swap(key, value, ttl, Condition.prevIndex(prevModRevision)));
    }

    /** Creates a key that must not exist yet. */
    default WriteResult create(Key key, Bytes value, Ttl ttl) {
        return write(new Write.Create(key, value, ttl));
    }

    /**
     * Recreates a deleted key on its former lease, or without a TTL if that lease no longer exists.
     *
     * @param lease 0 if it had none
     */
    default WriteResult restore(Key key, Bytes value, long lease) {
        return create(key, value, lease == 0 ? Ttl.NONE : new Ttl.FormerLease(lease));
    }
}
