package io.e3fx.app.session.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Markers;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/** Reads a key from one member's own store, without a quorum. Thread-safe. */
@FunctionalInterface
public interface MemberReads {

    /**
     * One member's copy of a key.
     *
     * @param node absent if the member has no such key
     * @param storeRevision the member's revision at the time of the read
     */
    record Replica(Optional<KeyNode> node, long storeRevision) {}

    /** Reads the key from the given member. Blocks. */
    Replica read(Endpoint member, TreePath key) throws EtcdException, InterruptedException;

    /** Reads through the connections of this client. */
    static MemberReads of(ClusterClient client) {
        return (member, key) -> readFrom(client.via(member), key);
    }

    private static Replica readFrom(ClusterClient member, TreePath key) throws EtcdException, InterruptedException {
        try {
            boolean isV3 = member.keys().revisions().isPresent();
            Reply<Optional<Stored>> reply = member.readSerializable(key.key());
            return new Replica(
                    reply.value().map(stored -> isV3 ? Markers.node(key, stored) : KeyNode.of(key, stored)),
                    reply.etcdIndex().orElse(0));
        } catch (RejectedException rejected) {
            if (rejected.is(Reason.NOT_FOUND)) {
                return new Replica(
                        Optional.empty(), rejected.error().etcdIndex().orElse(0));
            }
            throw rejected;
        }
    }
}
