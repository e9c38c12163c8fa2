package io.e3fx.app.session;

import io.e3fx.app.format.kubernetes.KubernetesObject;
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
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Passes the values that are read to the {@link KubernetesGuard}, and consults it before each write. Thread-safe. */
final class GuardedKeys implements KeyAccess {

    private final KeyAccess keys;
    private final KubernetesGuard guard;
    private final boolean isTask;

    /**
     * Set once a task has been allowed to import Kubernetes objects. Its later writes are not checked, because the
     * objects that it has already written would trigger the guard.
     */
    private volatile boolean isImporting;

    GuardedKeys(KeyAccess keys, KubernetesGuard guard, boolean isTask) {
        this.keys = keys;
        this.guard = guard;
        this.isTask = isTask;
    }

    @Override
    public Optional<KeyNode> get(TreePath key) throws EtcdException, InterruptedException {
        Optional<KeyNode> found = keys.get(key);
        found.ifPresent(guard::observe);
        return found;
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        Lookup found = keys.list(directory, listing);
        found.node().ifPresent(guard::observe);
        return found;
    }

    @Override
    public Subtree subtree(TreePath path, Subtree.Bounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        return keys.subtree(path, bounds, progress);
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink listener) throws EtcdException, InterruptedException {
        return keys.scan(scan, listener);
    }

    @Override
    public Counted countBelow(TreePath directory) throws EtcdException, InterruptedException {
        return keys.countBelow(directory);
    }

    @Override
    public List<KeyEntry> readAll(List<Key> wanted) throws EtcdException, InterruptedException {
        List<KeyEntry> nodes = keys.readAll(wanted);
        nodes.forEach(guard::observe);
        return nodes;
    }

    @Override
    public Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException {
        return keys.leaseExpiration(lease);
    }

    @Override
    public TreePath locate(Key key) {
        return keys.locate(key);
    }

    @Override
    public Optional<Revisions> revisions() {
        return keys.revisions();
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        return new GuardedKeys(keys.withRetries(isCancelled), guard, true);
    }

    @Override
    public WriteOutcome write(Write write) {
        WriteOutcome outcome = check(List.of(write)).orElseGet(() -> keys.write(write));
        if (outcome instanceof WriteOutcome.Conflict conflict) {
            conflict.current().ifPresent(guard::observe);
        }
        return outcome;
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        List<Mutation.Group> groups = mutation.groups();
        check(groups.stream().flatMap(group -> group.writes().stream()).toList())
                .ifPresentOrElse(
                        rejected -> listener.completed(IntStream.range(0, groups.size())
                                .mapToObj(index -> new Mutation.Step(
                                        index, groups.get(index).writes().getFirst(), rejected))
                                .toList()),
                        () -> keys.apply(mutation, maxInFlight, isStopped, listener));
    }

    private Optional<WriteOutcome> check(List<Write> writes) {
        if (isImporting || writes.isEmpty()) {
            return Optional.empty();
        }
        try {
            guard.check(
                    writes.stream()
                            .filter(write -> !(write instanceof Write.DeletePrefix))
                            .map(write -> locate(write.key()).plain())
                            .toList(),
                    writes.stream()
                            .filter(Write.DeletePrefix.class::isInstance)
                            .map(Write.DeletePrefix.class::cast)
                            .map(TreePath::deletedBy)
                            .toList());
        } catch (EtcdException failure) {
            return Optional.of(new WriteOutcome.Rejected(failure));
        }
        isImporting = isTask
                && guard.state() == KubernetesGuard.State.IDLE
                && writes.stream().map(Write::value).anyMatch(KubernetesObject::isStoredByKubernetes);
        return Optional.empty();
    }
}
