package io.e3fx.app.session.connection;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.RootLogin;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.spec.ClusterException;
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
                isOutdated = new AuthRecord(cluster.folder())
                        .login(status, ApiVersion.V2)
                        .credentials()
                        .isEmpty();
                checked = stored;
                readsSinceCheck = 0;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return isOutdated ? stored.map(LocalLogin::withoutFile) : stored;
    }

    /** Tries the stored password in both APIs, as {@code env} does, and drops its file if it is outdated. Drops the login if the cluster needs none. Blocks. */
    public static ConnectionSettings verify(KnownCluster cluster, ConnectionSettings access)
            throws InterruptedException {
        try {
            RootLogin login = new AuthRecord(cluster.folder()).login(cluster.readStatus(), ApiVersion.values());
            if (!login.isUsed()) {
                return access.withoutCredentials();
            }
            return login.credentials().isPresent() ? access : prompting(access);
        } catch (ClusterException | IOException _) {
            return prompting(access);
        }
    }

    public static boolean usesFile(ConnectionSettings access) {
        return access.credentials().flatMap(Credentials::passwordFile).isPresent();
    }

    /** Returns a copy whose copied commands prompt for the password. */
    public static ConnectionSettings prompting(ConnectionSettings access) {
        return access.credentials()
                .map(login -> access.withCredentials(withoutFile(login), Accounts.UNKNOWN))
                .orElse(access);
    }

    private static Credentials withoutFile(Credentials login) {
        return new Credentials(login.user(), login.password());
    }

    public static ClusterRejection advice(LocalAccess access, ConnectionSettings rejected) {
        return StoredPassword.advice(access, rejected.api());
    }
}
