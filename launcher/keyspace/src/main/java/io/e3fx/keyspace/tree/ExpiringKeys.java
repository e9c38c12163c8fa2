package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;

/**
 * The result of checking the selected paths for keys that expire.
 *
 * @param first the first key found with a TTL or lease
 * @param hasUnread whether some paths were not checked
 */
public record ExpiringKeys(Optional<KeyNode> first, boolean hasUnread) {
    /**
     * The maximum number of paths that are checked for a TTL before a dialog opens. A limit is needed because each
     * check is a request, and the user may have selected 10,000 paths.
     */
    public static final int MAX_PROBED_PATHS = 50;

    /**
     * Whether the selection may contain an expiring key. False only if all selected keys are known not to expire.
     */
    public boolean mayExist() {
        return first.isPresent() || hasUnread;
    }

    /** Reads up to {@link #MAX_PROBED_PATHS} paths, and returns the first that has a TTL or a lease. Blocks. */
    public static ExpiringKeys find(KeyAccess keys, List<TreePath> paths) throws EtcdException, InterruptedException {
        int count = Math.min(paths.size(), MAX_PROBED_PATHS);
        BulkReads<KeyAccess> bulk = keys.inBulk();
        List<TreePath> probed = paths.subList(0, count);
        List<Optional<KeyNode>> nodes = bulk.map(probed, SelectedNodes.prefetch(bulk, probed)::find);
        for (int i = 0; i < count; i++) {
            Optional<KeyNode> expiring = nodes.get(i).filter(KeyNode::expires);
            if (expiring.isPresent()) {
                // A prefetched key lacks its TTL, which the dialog shows.
                Optional<KeyNode> withTtl =
                        expiring.get().remainingTtl().isPresent() ? expiring : keys.findInTree(probed.get(i));
                return new ExpiringKeys(withTtl.filter(KeyNode::expires).or(() -> expiring), i + 1 < paths.size());
            }
        }
        return new ExpiringKeys(Optional.empty(), count < paths.size());
    }
}
