package io.e3fx.app.session.history;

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
import io.e3fx.client.v2.V2Names;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** A base for stubs: every request that is not overridden fails the test. */
public class UnsupportedKeys implements KeyAccess {
    @Override
    public Optional<KeyNode> get(TreePath key) throws EtcdException, InterruptedException {
        throw new AssertionError("unexpected read");
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        throw new AssertionError("unexpected listing");
    }

    @Override
    public Subtree subtree(TreePath path, Subtree.Bounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        throw new AssertionError("unexpected scan");
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink sink) throws EtcdException, InterruptedException {
        throw new AssertionError("unexpected scan");
    }

    @Override
    public Counted countBelow(TreePath directory) throws EtcdException, InterruptedException {
        throw new AssertionError("unexpected count");
    }

    @Override
    public List<KeyEntry> readAll(List<Key> keys) throws EtcdException, InterruptedException {
        throw new AssertionError("unexpected read");
    }

    @Override
    public Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException {
        throw new AssertionError("unexpected read of a lease");
    }

    @Override
    public WriteOutcome write(Write write) {
        throw new AssertionError("unexpected write");
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        throw new AssertionError("unexpected mutation");
    }

    @Override
    public TreePath locate(Key key) {
        return V2Names.path(key);
    }

    @Override
    public Optional<Revisions> revisions() {
        return Optional.empty();
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        return this;
    }
}
