package io.e3fx.launcher.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.AuthClient.Protection;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Security;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Records that a cluster's auth was enabled or disabled. The caller need not own the cluster. Immutable.
 *
 * <p>Three files hold that state:
 * <ul>
 * <li>{@code cluster.json}: whether the cluster should have auth ({@link Security#auth})
 * <li>{@code auth-enabled}: whether a start or the user has set up auth in the current data; a reset deletes it
 * <li>the {@linkplain LocalAccess#passwordFile password file}: root's password, which outlasts Disable and a reset
 * </ul>
 *
 * @param folder the cluster's directory
 */
public record AuthRecord(Path folder) {

    /** Records a change that the members have applied. The next start leaves root's password as it is. */
    public void set(boolean auth) throws ClusterException {
        LocalAccess access = new KnownCluster(folder).readStatus().layout().access();
        ClusterSecrets secrets = new ClusterSecrets(access);
        try {
            // These files come first, because the record without them makes a start replace the password.
            if (auth) {
                secrets.createPasswordFile();
            }
            boolean followsSetup = auth && Files.exists(secrets.authMarker()) && !secrets.isAuthManual();
            if (!followsSetup) {
                secrets.markAuthManual();
            }
            ClusterRecord saved = new ClusterFiles(folder).saveAuth(auth);
            new ClusterSecrets(ClusterLayout.of(folder, saved).access()).updateCurlConfig();
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    /**
     * Records auth if the cluster has a password file, and its members have auth enabled. Earlier releases wrote only that
     * file, and so may the user. The file alone proves nothing, because it outlasts Disable and a reset.
     *
     * @return the status with the current record
     */
    ClusterStatus reconcile(ClusterStatus observed) throws InterruptedException {
        if (!mayLackAuth(observed.layout().access()) || !isEnabled(observed)) {
            return observed;
        }
        try {
            set(true);
            return new KnownCluster(folder).readStatus();
        } catch (ClusterException _) {
            // A full disk must not fail a start. The next login tries again.
            return observed;
        }
    }

    /** Returns root's stored login, after trying it in these APIs if the cluster has a quorum. Updates curl's copy of it, and this record. */
    public RootLogin login(ClusterStatus observed, ApiVersion... apis) throws IOException, InterruptedException {
        return StoredPassword.login(reconcile(observed), apis);
    }

    /**
     * Takes note of a root login that the cluster has accepted. A different stored password is replaced if {@code stores}
     * is set, and erased otherwise.
     *
     * @return the login, with its file if it is stored
     */
    public Credentials updateLogin(Credentials root, boolean stores) throws ClusterException, InterruptedException {
        ClusterStatus status = new KnownCluster(folder).readStatus();
        try {
            Credentials login = StoredPassword.update(status.layout().access(), root, stores);
            var _ = reconcile(status);
            return login;
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    /** Whether {@link #reconcile} has to ask the members. */
    static boolean mayLackAuth(LocalAccess access) {
        return !access.security().auth() && Files.exists(access.passwordFile());
    }

    /** Whether the first member that responds has auth enabled in either keyspace. */
    public static boolean isEnabled(ClusterStatus cluster) throws InterruptedException {
        LocalAccess access = cluster.layout().access();
        ClientLimits limits = access.checkLimits();
        for (MemberLayout member : cluster.awake()) {
            if (cluster.quorum().hasMajority()) {
                try (V2Client guest = new V2Client(
                        List.of(member.endpoint()), access.guestOptions().withLimits(limits))) {
                    return guest.auth().protection().value() != Protection.NONE
                            || new MemberAdmin(member, limits)
                                    .unprotectedKeyspace()
                                    .isPresent();
                } catch (IOException | EtcdException _) {
                    // Ask the next member.
                }
            }
        }
        return false;
    }
}
