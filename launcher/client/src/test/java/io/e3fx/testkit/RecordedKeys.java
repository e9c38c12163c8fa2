package io.e3fx.testkit;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.ForwardingReads;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.v2.DirectoryWalk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** Forwards every call unchanged, and records the reads and writes. Thread-safe. */
public abstract class RecordedKeys extends ForwardingReads {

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

    /** The paths passed to {@link #get}, {@link #getAt} and {@link #list} since the last call. */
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
    public Optional<KeyEntry> get(Key key) throws EtcdException, InterruptedException {
        reads.add(key.toString());
        return delegate().get(key);
    }

    @Override
    public Optional<KeyNode> getAt(TreePath path) throws EtcdException, InterruptedException {
        reads.add(path.key().toString());
        return delegate().getAt(path);
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        reads.add(directory.toString());
        return delegate().list(directory, listing);
    }

    @Override
    public Subtree subtree(TreePath path, ReadBounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        return revisions().isEmpty()
                ? new DirectoryWalk(this).subtree(path, bounds, progress)
                : delegate().subtree(path, bounds, progress);
    }

    @Override
    public Scan.Coverage walk(Walk walk, Scan.Sink<KeyRow> sink) throws EtcdException, InterruptedException {
        return revisions().isEmpty()
                ? new DirectoryWalk(this).read(walk, sink)
                : delegate().walk(walk, sink);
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
            public boolean beforeRound(List<Mutation.Attempt> attempts, long sinceRevision) {
                return listener.beforeRound(attempts, sinceRevision);
            }

            @Override
            public void completed(List<Mutation.Step> steps) {
                steps.forEach(step -> writes.add(step.write()));
                listener.completed(steps);
            }
        });
    }

    @Override
    public BulkReads<KeyAccess> inBulk() {
        BulkReads<KeyAccess> bulk = delegate().inBulk();
        return bulk.through(new RecordedKeys(this) {
            @Override
            protected KeyAccess delegate() {
                return bulk.keys();
            }
        });
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        KeyAccess persistent = delegate().withRetries(isCancelled);
        return new RecordedKeys(this) {
            @Override
            protected KeyAccess delegate() {
                return persistent;
            }
        };
    }
}
