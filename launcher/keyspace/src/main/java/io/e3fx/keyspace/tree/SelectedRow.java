package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.TtlRun;
import java.util.List;
import java.util.Optional;

/** A row of the key tree as the target of a TTL change. */
public record SelectedRow(KeyAccess keys, TreePath path) implements TtlRun.Target {
    public static List<TtlRun.Target> all(KeyAccess keys, List<TreePath> paths) {
        return paths.stream()
                .<TtlRun.Target>map(path -> new SelectedRow(keys, path))
                .toList();
    }

    @Override
    public Key key() {
        return path.key();
    }

    @Override
    public char separator() {
        return path.separator();
    }

    @Override
    public Optional<Stored> read() throws EtcdException, InterruptedException {
        return keys.findInTree(path).map(KeyNode::stored);
    }
}
