package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warns that a backup of the v3 keyspace lacks a local cluster's v2 keys. Methods block. */
public final class OmittedKeys {

    private OmittedKeys() {}

    /** Returns the warning if an address is that of a running local member, whose cluster has or may have v2 keys. */
    public static Optional<String> warning(Map<String, String> environment, List<Endpoint> addresses)
            throws InterruptedException {
        Optional<KnownCluster> cluster;
        try {
            cluster = ClusterHome.ofUser(environment).clusterAt(addresses);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
        if (cluster.isEmpty() || !mayHaveV2Keys(cluster.get())) {
            return Optional.empty();
        }
        return Optional.of("v2 keys are not included; to save both keyspaces, run 'e3fx save FILE "
                + cluster.get().name() + "'");
    }

    /** Returns false only if every running member reports that it has no v2 keys, because one alone may lag. */
    public static boolean mayHaveV2Keys(KnownCluster cluster) throws InterruptedException {
        try {
            List<MemberLayout> members = cluster.readStatus().awake();
            for (MemberLayout member : members) {
                try (AdminClient admin = new MemberAdmin(member, member.access().checkLimits()).client()) {
                    if (admin.hasV2Keys().orElse(true)) {
                        return true;
                    }
                }
            }
            return members.isEmpty();
        } catch (ClusterException | EtcdException | IOException _) {
            return true;
        }
    }
}
