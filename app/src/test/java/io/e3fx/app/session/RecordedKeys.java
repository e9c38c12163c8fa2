package io.e3fx.app.session;

import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Write;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Forwards every call unchanged, and records the reads and writes. Thread-safe. */
public abstract class RecordedKeys implements KeyAccess {

    private final BlockingQueue<String> reads;
    private final BlockingQueue<Write> writes;

    RecordedKeys() {
        reads = new LinkedBlockingQueue<>();
        writes = new LinkedBlockingQueue<>();
    }

    private RecordedKeys(RecordedKeys shared) {
        reads = shared.reads;
        writes = shared.writes;
    }

    abstract KeyAccess delegate();

    /** The paths passed to {@link #read} and {@link #list} since the last call. */
    public List<String> takeReads() {
        return take(reads);
    }

    /** The writes attempted since the last call. */
    public List<Write> takeWrites() {
        return take(writes);
    }

    private static <T> List<T> take(BlockingQueue<T> recorded) {
        List<T> taken = new ArrayList<>();
        recorded.drainTo(taken);
        return taken;
    }

    @Override
    public ReadResult list(Key directory, Listing listing) {
        reads.add(directory.toString());
        return delegate().list(directory, listing);
    }

    @Override
    public Result<List<KeyNode>> readAll(List<Key> wanted) throws InterruptedException {
        return delegate().readAll(wanted);
    }

    @Override
    public Result<Optional<Instant>> leaseExpiration(long lease) throws InterruptedException {
        return delegate().leaseExpiration(lease);
    }

    @Override
    public WriteResult write(Write write) {
        writes.add(write);
        return delegate().write(write);
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Consumer<List<GroupWrite>> sink) {
        delegate().apply(mutation, maxInFlight, isStopped, results -> {
            results.forEach(result -> writes.add(result.write()));
            sink.accept(results);
        });
    }

    @Override
    public Optional<Revisions> revisions() {
        return delegate().revisions();
    }

    @Override
    public KeyAccess persistent(BooleanSupplier isGivenUp) {
        KeyAccess persistent = delegate().persistent(isGivenUp);
        return new RecordedKeys(this) {
            @Override
            KeyAccess delegate() {
                return persistent;
            }
        };
    }
}
