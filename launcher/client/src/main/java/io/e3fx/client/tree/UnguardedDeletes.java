package io.e3fx.client.tree;

import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Keys whose mutations {@linkplain Mutation#allowsUnguardedDeletes allow unguarded deletes}. Thread-safe. */
public final class UnguardedDeletes extends ForwardingReads {
    private final KeyAccess keys;

    public UnguardedDeletes(KeyAccess keys) {
        this.keys = keys;
    }

    @Override
    protected KeyAccess delegate() {
        return keys;
    }

    @Override
    public WriteOutcome write(Write write) {
        List<Mutation.Step> steps = new ArrayList<>();
        apply(Mutation.of(write), 1, () -> false, steps::addAll);
        return steps.getFirst().outcome();
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        keys.apply(
                new Mutation(mutation.groups(), /* allowsUnguardedDeletes= */ true), maxInFlight, isStopped, listener);
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        return new UnguardedDeletes(keys.withRetries(isCancelled));
    }

    @Override
    public BulkReads<KeyAccess> inBulk() {
        return keys.inBulk();
    }
}
