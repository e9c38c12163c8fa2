package io.e3fx.app.session.history;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.ForwardingReads;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Names;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A base for stubs: every request that is not overridden fails the test. */
public class UnsupportedKeys extends ForwardingReads {
    @Override
    protected KeyAccess delegate() {
        throw new AssertionError("unexpected read");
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
