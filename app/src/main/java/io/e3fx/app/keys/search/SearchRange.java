package io.e3fx.app.keys.search;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import io.e3fx.client.tree.Walk;

/** The keys that a search reads: those that start with the prefix. Immutable. */
record SearchRange(Bytes prefix, char separator) {

    boolean contains(TreePath path) {
        return path.bytes().startsWith(prefix);
    }

    /**
     * Reads the range. Because v2 lists only whole directories, the sink must skip what the range does not contain.
     * Blocks.
     *
     * @param after the key after which a v3 scan of names resumes
     */
    Scan.Coverage read(KeyAccess keys, boolean wantsValues, Bytes after, TreeSink sink)
            throws EtcdException, InterruptedException {
        TreePath directory = TreePath.of(prefix, separator).parent();
        boolean isDirectory = directory.prefix().equals(prefix);
        if (keys.revisions().isEmpty() || (wantsValues && isDirectory)) {
            return keys.walk(Walk.below(directory, wantsValues), sink);
        }
        return keys.scan(
                new Scan(KeyRange.withPrefix(prefix), wantsValues, after),
                sink.compose(entry -> KeyRow.of(entry, separator)));
    }
}
