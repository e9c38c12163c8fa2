package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.KeyLookup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads what the tree shows at many selected paths, without a round trip for each. Thread-safe. */
public final class SelectedNodes {

    private final KeyAccess keys;
    private final Map<Key, KeyEntry> plainKeys;

    private SelectedNodes(KeyAccess keys, Map<Key, KeyEntry> plainKeys) {
        this.keys = keys;
        this.plainKeys = plainKeys;
    }

    /** Reads, in batches, those of the paths that are v3 own keys, or keys with nothing below them. Blocks. */
    public static SelectedNodes prefetch(BulkReads<KeyAccess> bulk, List<TreePath> paths) throws InterruptedException {
        if (paths.size() < 2 || bulk.keys().revisions().isEmpty()) {
            return new SelectedNodes(bulk.keys(), Map.of());
        }
        try {
            KeyLookup lookup = new KeyLookup(bulk);
            List<TreePath> unrestricted =
                    paths.stream().filter(path -> !path.isOwnKey()).toList();
            Set<TreePath> mayBeDirectories = Set.copyOf(lookup.withoutEmpty(unrestricted, TreePath::range));
            List<Key> plain = paths.stream()
                    .filter(path -> !mayBeDirectories.contains(path))
                    .map(TreePath::key)
                    .toList();
            return new SelectedNodes(bulk.keys(), lookup.read(plain));
        } catch (EtcdException _) {
            // Each path is then read separately, which shows which ones fail.
            return new SelectedNodes(bulk.keys(), Map.of());
        }
    }

    /** Returns the key at the path if it has been prefetched. It has its lease, but no TTL. */
    public Optional<KeyNode> prefetched(TreePath path) {
        return Optional.ofNullable(plainKeys.get(path.key()))
                .filter(entry -> !KeyEntry.isMarker(entry))
                .map(entry -> new KeyRow(path, entry));
    }

    /** Like {@link KeyAccess#findInTree}, but a v3 key may lack its TTL. Blocks unless the key has been prefetched. */
    public Optional<KeyNode> find(TreePath path) throws EtcdException, InterruptedException {
        Optional<KeyNode> known = prefetched(path);
        return known.isPresent() ? known : keys.findInTree(path);
    }
}
