package io.e3fx.app.session.connection;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.io.IOException;
import java.util.Optional;

/** The app's view of a local cluster's stored login. Thread-safe. */
public final class LocalLogin {
    /** A check is a request to a member, so most polls reuse the last result. */
    private static final int READS_PER_CHECK = 5;

    private final KnownCluster cluster;
    private Optional<Credentials> checked = Optional.empty();
    private int readsSinceCheck;
    private boolean isOutdated;

    public LocalLogin(KnownCluster cluster) {
        this.cluster = cluster;
    }

    /** Reads the stored login. An outdated one lacks its file, so that copied commands prompt. Blocks, but may be polled. */
    public synchronized Optional<Credentials> read(ClusterStatus status) throws IOException {
        Optional<Credentials> stored = status.layout().access().credentials();
        readsSinceCheck++;
        boolean isDue = !stored.equals(checked) || readsSinceCheck >= READS_PER_CHECK;
        if (stored.isPresent() && isDue) {
            try {
                // Unlike a v3 login, a v2 login writes no Raft entry.
                isOutdated = cluster.login(status, ApiVersion.V2).credentials().isEmpty();
                checked = stored;
                readsSinceCheck = 0;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return isOutdated ? stored.map(root -> new Credentials(root.user(), root.password())) : stored;
    }

    public static ClusterRejection advice(LocalAccess access, ConnectionSettings rejected) {
        return StoredPassword.advice(access, rejected.api());
    }
}
