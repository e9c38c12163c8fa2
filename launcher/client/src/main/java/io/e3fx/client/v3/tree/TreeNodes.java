package io.e3fx.client.v3.tree;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import java.util.Optional;
import java.util.Set;

/** Converts key-values to what the tree shows, where a {@linkplain KeyEntry#MARKER marker} is a directory. */
public final class TreeNodes {
    private static final ByteString MARKER = Pairs.bytes(KeyEntry.MARKER);

    private TreeNodes() {}

    static boolean isMarker(KeyValue pair) {
        return pair.getValue().equals(MARKER);
    }

    public static KeyNode of(TreePath path, KeyValue pair) {
        return isMarker(pair)
                ? new DirectoryNode(path, pair.getModRevision())
                : new KeyRow(path, Pairs.withValue(path.key(), pair));
    }

    static KeyNode withTtl(TreePath path, KeyValue pair, KeyExpirations leases)
            throws EtcdException, InterruptedException {
        KeyNode node = of(path, pair);
        return node instanceof KeyRow row ? new KeyRow(path, leases.withTtl(row.entry())) : node;
    }

    /** Converts a watch event to a tree event, without TTLs. */
    static Event event(TreePath path, io.e3fx.messages.Event event) {
        KeyValue pair = event.getKv();
        Optional<KeyNode> before = event.hasPrevKv() ? Optional.of(of(path, event.getPrevKv())) : Optional.empty();
        if (event.getType() == io.e3fx.messages.Event.EventType.DELETE) {
            return Event.delete(withoutValue(path, pair), before);
        }
        boolean isNew = pair.getCreateRevision() == pair.getModRevision();
        return isNew ? Event.create(of(path, pair)) : Event.put(of(path, pair), before);
    }

    static KeyRow withoutValue(TreePath path, KeyValue pair) {
        return new KeyRow(path, Pairs.withoutValue(path.key(), pair));
    }

    /** Returns the entry, or the directory that it is a placeholder for. */
    public static Stored stored(V3Calls calls, KeyValue pair) {
        return of(path(calls, pair.getKey()), pair).stored();
    }

    /** Returns {@code path.own()} if the tree shows a directory at this path, and otherwise the path itself. */
    public static TreePath locate(TreePath path, Set<TreePath> directories, Optional<TreePath> top) {
        return directories.contains(path) || top.equals(Optional.of(path)) ? path.own() : path;
    }

    static TreePath path(V3Calls calls, ByteString key) {
        return TreePath.of(Pairs.bytes(key), calls.separator());
    }
}
