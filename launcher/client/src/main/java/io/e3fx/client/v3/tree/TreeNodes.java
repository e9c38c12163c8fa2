package io.e3fx.client.v3.tree;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.messages.KeyValue;
import java.util.Optional;

/** Converts key-values to what the tree shows, where a {@linkplain KeyEntry#MARKER marker} is a directory. */
public final class TreeNodes {
    private static final ByteString MARKER = Pairs.bytes(KeyEntry.MARKER);

    private TreeNodes() {}

    static boolean isMarker(KeyValue pair) {
        return pair.getValue().equals(MARKER);
    }

    public static KeyNode of(TreePath path, KeyValue pair) {
        return isMarker(pair) ? new DirectoryNode(path, pair.getModRevision()) : Pairs.withValue(path, pair);
    }

    static KeyNode withTtl(TreePath path, KeyValue pair, KeyExpirations leases)
            throws EtcdException, InterruptedException {
        KeyNode node = of(path, pair);
        return node instanceof KeyEntry entry ? leases.withTtl(entry) : node;
    }

    /** A change of one key, without TTLs. */
    public static Event event(TreePath path, io.e3fx.messages.Event event) {
        KeyValue pair = event.getKv();
        Optional<KeyNode> before = event.hasPrevKv() ? Optional.of(of(path, event.getPrevKv())) : Optional.empty();
        if (event.getType() == io.e3fx.messages.Event.EventType.DELETE) {
            return Event.delete(Pairs.withoutValue(path, pair), before);
        }
        boolean isNew = pair.getCreateRevision() == pair.getModRevision();
        return isNew ? Event.create(of(path, pair)) : Event.put(of(path, pair), before);
    }
}
