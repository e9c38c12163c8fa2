package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** What is at the selected paths now, and the failures of those that could not be read. Immutable. */
public record CurrentNodes(List<KeyNode> nodes, List<EtcdException> failures) {

    /** Reads v3 keys in batches, and omits the paths that no longer exist. Blocks. */
    public static CurrentNodes read(KeyAccess keys, List<TreePath> paths) throws InterruptedException {
        BulkReads<KeyAccess> bulk = keys.inBulk();
        SelectedNodes selected = SelectedNodes.prefetch(bulk, paths);
        Queue<EtcdException> failures = new ConcurrentLinkedQueue<>();
        List<Optional<KeyNode>> nodes = bulk.map(paths, path -> {
            try {
                boolean isUnreadKey =
                        path.isOwnKey() && selected.prefetched(path).isEmpty();
                return isUnreadKey ? bulk.keys().getAt(path.asPlainPath()) : selected.find(path);
            } catch (EtcdException failure) {
                failures.add(failure);
                return Optional.empty();
            }
        });
        return new CurrentNodes(nodes.stream().flatMap(Optional::stream).toList(), List.copyOf(failures));
    }
}
