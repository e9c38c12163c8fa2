package io.e3fx.app.session;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Revisions;
import io.e3fx.client.tree.Scan;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWalk;
import io.e3fx.client.v2.V2Names;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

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
    public Optional<KeyNode> get(TreePath key) throws EtcdException, InterruptedException {
        reads.add(key.toString());
        return delegate().get(key);
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        reads.add(directory.toString());
        return delegate().list(directory, listing);
    }

    @Override
    public Subtree subtree(TreePath path, Subtree.Bounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        return revisions().isEmpty()
                ? new DirectoryWalk(this).subtree(path, bounds, progress)
                : delegate().subtree(path, bounds, progress);
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink sink) throws EtcdException, InterruptedException {
        return revisions().isEmpty()
                ? new DirectoryWalk(this).read(scan, sink)
                : delegate().scan(scan, sink);
    }

    @Override
    public Counted countBelow(TreePath directory) throws EtcdException, InterruptedException {
        return delegate().countBelow(directory);
    }

    @Override
    public List<KeyEntry> readAll(List<Key> wanted) throws EtcdException, InterruptedException {
        return delegate().readAll(wanted);
    }

    @Override
    public Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException {
        return delegate().leaseExpiration(lease);
    }

    @Override
    public WriteOutcome write(Write write) {
        writes.add(write);
        return delegate().write(write);
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        delegate().apply(mutation, maxInFlight, isStopped, new Mutation.Listener() {
            @Override
            public void beforeWrite(Write write) {
                listener.beforeWrite(write);
            }

            @Override
            public void completed(List<Mutation.Step> steps) {
                steps.forEach(step -> writes.add(step.write()));
                listener.completed(steps);
            }
        });
    }

    @Override
    public TreePath locate(Key key) {
        return V2Names.path(key);
    }

    @Override
    public Optional<Revisions> revisions() {
        return delegate().revisions();
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        KeyAccess persistent = delegate().withRetries(isCancelled);
        return new RecordedKeys(this) {
            @Override
            KeyAccess delegate() {
                return persistent;
            }
        };
    }
}
