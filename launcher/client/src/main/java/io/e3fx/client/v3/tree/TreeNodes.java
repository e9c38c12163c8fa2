package io.e3fx.client.v3.tree;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Markers;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;

/**
 * Converts key-values to tree nodes. A key with the {@linkplain KeyEntry#MARKER directory marker} as its value becomes
 * a directory.
 */
final class TreeNodes {
    private static final ByteString MARKER = Pairs.bytes(KeyEntry.MARKER);

    private TreeNodes() {}

    static boolean isMarker(KeyValue pair) {
        return pair.getValue().equals(MARKER);
    }

    static KeyNode of(TreePath path, KeyValue pair) {
        return Markers.node(path, Pairs.withValue(path.key(), pair));
    }

    static KeyNode withTtl(TreePath path, KeyValue pair, KeyExpirations leases)
            throws EtcdException, InterruptedException {
        KeyNode node = of(path, pair);
        return node instanceof KeyRow row ? new KeyRow(path, leases.withTtl(row.entry())) : node;
    }

    static KeyRow withoutValue(TreePath path, KeyValue pair) {
        return new KeyRow(path, Pairs.withoutValue(path.key(), pair));
    }

    static TreePath path(V3Calls calls, ByteString key) {
        return TreePath.of(Pairs.bytes(key), calls.separator());
    }
}
