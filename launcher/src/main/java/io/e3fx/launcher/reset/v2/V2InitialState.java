package io.e3fx.launcher.reset.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v2.V2Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The v2 keys of a cluster at one moment. Hidden keys are neither recorded nor deleted, because v2 does not list them.
 *
 * @param nodes the children of the root directory
 */
public record V2InitialState(List<V2Node> nodes) {
    public static final V2InitialState EMPTY = new V2InitialState(List.of());

    public static V2InitialState read(V2Client client) throws EtcdException, InterruptedException {
        return new V2InitialState(
                client.get("/", ReadOption.RECURSIVE, ReadOption.QUORUM).value().nodes());
    }

    /** Corrects what differs from this state, and returns whether anything did. */
    public boolean restore(V2Client client) throws EtcdException, InterruptedException {
        return restore(client, nodes, read(client).nodes());
    }

    private static boolean restore(V2Client client, List<V2Node> wanted, List<V2Node> current)
            throws EtcdException, InterruptedException {
        Map<TreePath, V2Node> missing = new HashMap<>();
        wanted.forEach(node -> missing.put(node.key(), node));
        boolean hasDiffered = false;
        for (V2Node node : current) {
            V2Node original = missing.get(node.key());
            if (original != null && isSame(original, node)) {
                missing.remove(node.key());
                hasDiffered |= restore(client, original.nodes(), node.nodes());
            } else {
                var _ = client.deleteRecursively(node.key().toString());
                hasDiffered = true;
            }
        }
        for (V2Node node : missing.values()) {
            Ttl ttl = node.ttl().map(Ttl::of).orElse(Ttl.NONE);
            var _ = node.isDirectory()
                    ? client.mkdir(node.key().toString(), ttl)
                    : client.set(
                            node.key().toString(),
                            node.value().orElse(Bytes.EMPTY).text(),
                            ttl);
            var _ = restore(client, node.nodes(), List.of());
        }
        return hasDiffered || !missing.isEmpty();
    }

    private static boolean isSame(V2Node original, V2Node node) {
        return original.isDirectory() == node.isDirectory()
                && original.value().equals(node.value())
                && original.ttl().isPresent() == node.ttl().isPresent();
    }
}
