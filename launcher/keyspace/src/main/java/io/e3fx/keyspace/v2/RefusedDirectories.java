package io.e3fx.keyspace.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.v2.V2Names;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Receives the writes of one mutation that were not applied. For a directory that etcd has not deleted because it is not
 * empty, reports what is still in it. Passes on all other writes. Thread-safe.
 */
public final class RefusedDirectories implements Consumer<Mutation.Step> {
    private final KeyAccess keys;
    private final MutationTask task;
    private final List<Mutation.Group> groups;
    private final Consumer<Mutation.Step> others;

    /** The keys and directories that are already known to stay. */
    private final Set<Key> explained = ConcurrentHashMap.newKeySet();

    public RefusedDirectories(
            KeyAccess keys, MutationTask task, List<Mutation.Group> groups, Consumer<Mutation.Step> others) {
        this.keys = keys;
        this.task = task;
        this.groups = groups;
        this.others = others;
        task.report().failures().forEach(skipped -> explained.add(skipped.key()));
    }

    @Override
    public void accept(Mutation.Step failed) {
        groups.get(failed.groupIndex()).writes().forEach(write -> explained.add(write.key()));
        if (!DirectoryWrites.isNotEmpty(failed.outcome())) {
            others.accept(failed);
            return;
        }
        task.dropStep();
        try {
            report(failed.write().key());
        } catch (EtcdException _) {
            task.skip(MutationTask.failure(failed, Optional.empty()));
        } catch (InterruptedException _) {
            task.interrupted();
        }
    }

    private void report(Key directory) throws EtcdException, InterruptedException {
        List<Key> children = new ArrayList<>();
        var _ = keys.list(V2Names.path(directory), new Listing() {
            @Override
            public void begin() {
                children.clear();
            }

            @Override
            public void child(KeyNode child) {
                children.add(child.path().key());
            }
        });
        if (children.isEmpty()) {
            task.skip(new TaskFailure.HiddenKeysRemain(directory));
        }
        for (Key child : children) {
            if (!explained.contains(child)) {
                task.skip(new TaskFailure.Added(child));
            }
        }
    }
}
