package io.e3fx.client.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.Endpoint;

/**
 * Checks whether an advertised address leads to a twin, that is, a separate cluster with the same cluster and member
 * IDs. The check can prove that a twin exists, but cannot rule one out. Thread-safe.
 */
@FunctionalInterface
public interface TwinCheck {

    enum Verdict {
        /** Nothing responds at the advertised address, so the check must be repeated later. */
        SILENT,
        TWIN,
        /** Both addresses appear to lead to the same cluster, or the check was not possible. */
        PLAUSIBLE
    }

    /** Checks whether the two addresses belong to different clusters. Blocks. */
    Verdict check(Endpoint entered, Endpoint advertised) throws InterruptedException;

    /**
     * Creates a check that alternates linearizable reads between the two addresses. Within one cluster, the revision of
     * such reads never decreases, so a decrease proves that there are two clusters.
     *
     * @param client a client that does not track the cluster's identity; one that does would mistake the decrease for a
     *     rollback
     */
    static TwinCheck of(ClusterClient client) {
        return (entered, advertised) -> {
            try {
                if (client.via(advertised)
                        .stats()
                        .value()
                        .status()
                        .filter(Maintenance.Status::isLearner)
                        .isPresent()) {
                    return Verdict.PLAUSIBLE;
                }
            } catch (EtcdException failure) {
                return failure.isFromLearner() ? Verdict.PLAUSIBLE : Verdict.SILENT;
            }
            try {
                Reply<?> before = client.via(entered).confirm();
                Reply<?> there = client.via(advertised).confirm();
                Reply<?> after = client.via(entered).confirm();
                boolean isOrdered = isOrdered(before, there) && isOrdered(there, after);
                return !isOrdered && there.clusterId().equals(before.clusterId()) ? Verdict.TWIN : Verdict.PLAUSIBLE;
            } catch (EtcdException _) {
                // Accept the address unchecked if a linearizable read fails, as it does on a learner or without a
                // quorum.
                return Verdict.PLAUSIBLE;
            }
        };
    }

    private static boolean isOrdered(Reply<?> first, Reply<?> second) {
        return first.etcdIndex().orElse(0) <= second.etcdIndex().orElse(Long.MAX_VALUE);
    }
}
