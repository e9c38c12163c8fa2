package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Enables auth with the stored root password, and then writes a marker file. If the setup is interrupted, the file is
 * missing, so the cluster's next start repeats the setup.
 */
public final class AuthSetup {
    /**
     * How long to keep trying to enable auth. A new cluster may first have to elect a leader and upgrade its data
     * format.
     */
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private AuthSetup() {}

    /** Enables auth, and waits until every ready member enforces it. The cluster's record must have auth. */
    static void run(OwnedMembers cluster) throws ClusterException, InterruptedException {
        LocalAccess access = cluster.layout().access();
        long end = System.nanoTime() + DEADLINE.toNanos();
        while (true) {
            try {
                ClusterSecrets secrets = new ClusterSecrets(access);
                enable(serving(cluster), secrets.storedOrNewPassword());
                secrets.markAuthEnabled();
                return;
            } catch (IOException e) {
                throw ClusterException.unusable(access.folder(), e);
            } catch (EtcdException e) {
                if (System.nanoTime() - end > 0
                        || (e instanceof RejectedException rejected
                                && rejected.error().httpStatus() != HttpURLConnection.HTTP_CONFLICT)) {
                    throw new ClusterException("cannot enable auth: " + e.getMessage(), e);
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    /** Sets root's password, and makes both keyspaces of a running cluster require a login. Idempotent. */
    public static void enable(KnownCluster cluster, String password) throws ClusterException, InterruptedException {
        ClusterException problem = new NotRunningException(cluster.name());
        ClusterStatus status = cluster.readStatus();
        for (MemberLayout member : status.awake()) {
            try {
                enable(List.of(member), password);
                tryMark(status.layout().access());
                return;
            } catch (IOException | EtcdException e) {
                problem = new ClusterException(String.valueOf(e.getMessage()), e);
            }
        }
        throw problem;
    }

    private static void tryMark(LocalAccess access) {
        try {
            new ClusterSecrets(access).markAuthEnabled();
        } catch (IOException _) {
            // Auth is enabled, so the caller must go on. It then counts as manual.
        }
    }

    private static List<MemberLayout> serving(OwnedMembers cluster) throws ClusterException {
        List<MemberLayout> serving = cluster.processes().stream()
                .filter(NodeProcess::isServing)
                .map(NodeProcess::member)
                .toList();
        if (serving.isEmpty() || !cluster.quorum().hasMajority()) {
            List<String> lines = new ArrayList<>(List.of("cannot enable auth without a quorum"));
            cluster.processes().forEach(process -> process.notReadyReason().ifPresent(lines::add));
            throw new ClusterException(String.join("\n", lines));
        }
        return serving;
    }

    private static void enable(List<MemberLayout> members, String password)
            throws IOException, EtcdException, InterruptedException {
        for (MemberLayout member : members) {
            try (AdminClient admin = MemberAdmin.of(member).client()) {
                if (member.equals(members.getFirst())) {
                    admin.enableAuth(password);
                } else {
                    admin.barrier();
                }
            }
        }
    }
}
