package io.e3fx.keyspace.formats;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import java.util.List;
import java.util.function.Consumer;

/** The keys at and below some paths, which must not overlap. */
public record SelectedKeys(KeyAccess keys, List<TreePath> paths) {
    /** Lists them at one revision, without their values. Blocks. */
    public Scan.Coverage list(Consumer<Key> receiver) throws EtcdException, InterruptedException {
        return keys.walk(
                new Walk(paths, Walk.Mode.ONE_REVISION, false),
                row -> receiver.accept(row.path().key()));
    }
}
