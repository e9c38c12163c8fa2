package io.e3fx.app.session;

import io.e3fx.app.kubernetes.KubernetesObject;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Write;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Passes the values that are read to the {@link KubernetesGuard}, and consults it before each write. Thread-safe. */
final class GuardedKeys implements KeyAccess {

    private final KeyAccess keys;
    private final KubernetesGuard guard;
    private final boolean isTask;

    /** A task that was allowed to import Kubernetes objects must not be stopped halfway by its own writes. */
    private volatile boolean isImporting;

    GuardedKeys(KeyAccess keys, KubernetesGuard guard, boolean isTask) {
        this.keys = keys;
        this.guard = guard;
        this.isTask = isTask;
    }

    @Override
    public ReadResult list(Key directory, Listing listing) {
        ReadResult result = keys.list(directory, listing);
        if (result instanceof ReadResult.Found found) {
            guard.observe(found.node());
        }
        return result;
    }

    @Override
    public Result<List<KeyNode>> readAll(List<Key> wanted) throws InterruptedException {
        Result<List<KeyNode>> result = keys.readAll(wanted);
        if (result instanceof Result.Done<List<KeyNode>>(List<KeyNode> nodes)) {
            nodes.forEach(guard::observe);
        }
        return result;
    }

    @Override
    public Result<Optional<Instant>> leaseExpiration(long lease) throws InterruptedException {
        return keys.leaseExpiration(lease);
    }

    @Override
    public Optional<Revisions> revisions() {
        return keys.revisions();
    }

    @Override
    public KeyAccess persistent(BooleanSupplier isGivenUp) {
        return new GuardedKeys(keys.persistent(isGivenUp), guard, true);
    }

    @Override
    public WriteResult write(Write write) {
        return check(List.of(write)).orElseGet(() -> keys.write(write));
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Consumer<List<GroupWrite>> sink) {
        List<Mutation.Group> groups = mutation.groups();
        check(groups.stream().flatMap(group -> group.writes().stream()).toList())
                .ifPresentOrElse(
                        rejected -> sink.accept(IntStream.range(0, groups.size())
                                .filter(index -> !groups.get(index).isImpliedByKeys())
                                .mapToObj(index -> new GroupWrite(
                                        index, groups.get(index).writes().getFirst(), rejected))
                                .toList()),
                        () -> keys.apply(mutation, maxInFlight, isStopped, sink));
    }

    private Optional<WriteResult> check(List<Write> writes) {
        if (isImporting || writes.isEmpty()) {
            return Optional.empty();
        }
        Optional<Problem> problem = guard.check(
                writes.stream()
                        .filter(write -> !(write instanceof Write.DeleteTree))
                        .map(Write::key)
                        .toList(),
                writes.stream()
                        .filter(Write.DeleteTree.class::isInstance)
                        .map(Write::key)
                        .toList());
        isImporting = isTask
                && problem.isEmpty()
                && guard.state() == KubernetesGuard.State.IDLE
                && writes.stream().map(Write::value).anyMatch(KubernetesObject::isStoredByKubernetes);
        return problem.map(WriteResult.NotDone::new);
    }
}
