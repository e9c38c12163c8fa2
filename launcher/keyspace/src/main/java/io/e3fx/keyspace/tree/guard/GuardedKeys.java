package io.e3fx.keyspace.tree.guard;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.ForwardingReads;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks the {@link KubernetesGuard} whether each write is allowed. Also shows the guard the values that are read, so
 * that it can detect Kubernetes data. Thread-safe.
 */
final class GuardedKeys extends ForwardingReads {

    private final KeyAccess keys;
    private final KubernetesGuard guard;
    private final boolean isTask;

    /**
     * Whether the guard has allowed this task to import Kubernetes objects. If so, the task's later writes are not
     * checked, because the objects that it has already imported would trigger the guard.
     */
    private volatile boolean isImporting;

    GuardedKeys(KeyAccess keys, KubernetesGuard guard, boolean isTask) {
        this.keys = keys;
        this.guard = guard;
        this.isTask = isTask;
    }

    @Override
    protected KeyAccess delegate() {
        return keys;
    }

    @Override
    public Optional<KeyEntry> get(Key key) throws EtcdException, InterruptedException {
        Optional<KeyEntry> found = keys.get(key);
        found.ifPresent(guard::observe);
        return found;
    }

    @Override
    public Optional<KeyNode> getAt(TreePath path) throws EtcdException, InterruptedException {
        Optional<KeyNode> found = keys.getAt(path);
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
    public List<KeyEntry> readAll(List<Key> wanted) throws EtcdException, InterruptedException {
        List<KeyEntry> nodes = keys.readAll(wanted);
        nodes.forEach(guard::observe);
        return nodes;
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        return new GuardedKeys(keys.withRetries(isCancelled), guard, true);
    }

    @Override
    public BulkReads<KeyAccess> inBulk() {
        BulkReads<KeyAccess> bulk = keys.inBulk();
        return bulk.through(new GuardedKeys(bulk.keys(), guard, isTask));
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

    /**
     * Returns the paths that the writes affect. The guard looks for Kubernetes data among the siblings of each path.
     *
     * <p>If a key {@code /a} has the same name as a directory, two paths are returned for it: one beside the directory
     * {@code /a}, and one inside it (its {@linkplain TreePath#asOwnKey own key}).
     *
     * <p>The first key gets both paths even if no such directory is known. The user may have found that key by
     * searching, so the directory may exist without having been listed.
     */
    private List<TreePath> affectedPaths(List<Write> writes) {
        List<TreePath> paths = writes.stream()
                .filter(write -> !(write instanceof Write.DeletePrefix))
                .map(write -> locate(write.key()))
                .toList();
        return Stream.of(
                        paths.stream(),
                        paths.stream().map(TreePath::asPlainPath),
                        paths.stream().limit(1).map(TreePath::asOwnKey))
                .flatMap(each -> each)
                .toList();
    }

    private Optional<WriteOutcome> check(List<Write> writes) {
        if (isImporting || writes.isEmpty()) {
            return Optional.empty();
        }
        try {
            guard.check(
                    affectedPaths(writes),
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
                && writes.stream().map(Write::value).anyMatch(KubernetesValues::isStoredByKubernetes);
        return Optional.empty();
    }
}
