package io.e3fx.client.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.transport.Endpoint;

/** Looks for proof that an advertised address leads to a twin: a separate cluster with the same IDs. Thread-safe. */
@FunctionalInterface
public interface TwinCheck {

    enum Verdict {
        /** Nothing responds at the address, so the check must be repeated. */
        SILENT,
        TWIN,
        /** Both addresses appear to lead to the same cluster, or the check was not possible. */
        PLAUSIBLE
    }

    /** Checks whether the two addresses belong to different clusters. Blocks. */
    Verdict check(Endpoint entered, Endpoint advertised) throws InterruptedException;

    /**
     * Creates a check that does linearizable reads at the two addresses in turn. Within one cluster, the revision of
     * such reads never decreases, so a decrease proves that there are two clusters.
     *
     * @param client must not track the cluster's identity, or a twin's higher revision would look like a rollback of
     *     the cluster
     */
    static TwinCheck of(ClusterClient client) {
        return (entered, advertised) -> {
            try {
                var _ = client.via(advertised).stats();
            } catch (EtcdException _) {
                return Verdict.SILENT;
            }
            try {
                Reply<?> before = client.via(entered).confirm();
                Reply<?> there = client.via(advertised).confirm();
                Reply<?> after = client.via(entered).confirm();
                boolean isOrdered = isOrdered(before, there) && isOrdered(there, after);
                return !isOrdered && there.clusterId().equals(before.clusterId()) ? Verdict.TWIN : Verdict.PLAUSIBLE;
            } catch (EtcdException _) {
                // The check is impossible: learners and members without a quorum do not serve linearizable reads.
                return Verdict.PLAUSIBLE;
            }
        };
    }

    private static boolean isOrdered(Reply<?> first, Reply<?> second) {
        return first.etcdIndex().orElse(0) <= second.etcdIndex().orElse(Long.MAX_VALUE);
    }
}
