package io.e3fx.launcher.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Detects that root's password was changed in a local cluster, and says how to repair the stored one. */
public final class StoredPassword {

    private StoredPassword() {}

    /**
     * Logs in to one member through each API.
     *
     * @return the advice for the first API that rejects the password; empty if none does, or if that is unknown
     */
    public static Optional<String> check(ClusterStatus cluster, ApiVersion... apis) throws InterruptedException {
        LocalAccess access = cluster.layout().access();
        if (!access.security().auth() || !cluster.quorum().hasMajority()) {
            return Optional.empty();
        }
        List<Endpoint> member = cluster.awakeEndpoints().stream().limit(1).toList();
        for (ApiVersion api : apis) {
            if (isRejected(access, member, api)) {
                return Optional.of(advice(access, api).message());
            }
        }
        return Optional.empty();
    }

    static RootLogin login(ClusterStatus cluster, ApiVersion... apis) throws IOException, InterruptedException {
        Optional<String> advice = check(cluster, apis);
        if (advice.isPresent()) {
            return new RootLogin(Optional.empty(), advice);
        }
        LocalAccess access = cluster.layout().access();
        try {
            new ClusterSecrets(access).updateCurlConfig();
        } catch (IOException _) {
            // The login is valid without that file, and the next start reports the failure.
        }
        return new RootLogin(access.credentials(), Optional.empty());
    }

    static Credentials update(LocalAccess access, Credentials root, boolean stores) throws IOException {
        Optional<String> stored = access.storedCredentials().map(Credentials::password);
        Optional<String> password = Optional.of(root.password());
        if (!stored.equals(password) && (stores || stored.isPresent())) {
            new ClusterSecrets(access).storePassword(stores ? password : Optional.empty());
        }
        return access.storedCredentials().orElse(root);
    }

    /** Whether a cluster without a stored password rejects guests, as the copy of a backup with auth does. Blocks. */
    public static boolean isMissing(ClusterLayout layout) throws InterruptedException {
        LocalAccess access = layout.access();
        if (access.security().auth()) {
            return false;
        }
        return isRejected(access, layout.endpoints(), ApiVersion.V3)
                || isRejected(access, layout.endpoints(), ApiVersion.V2);
    }

    /** Returns the advice if the API has rejected the stored password, or needs one and none is stored. */
    public static ClusterRejection advice(LocalAccess access, ApiVersion api) {
        if (!access.security().auth()) {
            return ClusterRejection.of(ClusterRejection.Reason.NO_PASSWORD);
        }
        Path name = access.folder().getFileName();
        return ClusterRejection.of(
                ClusterRejection.Reason.STORED_PASSWORD,
                api,
                access.passwordFile(),
                ClusterName.commandLine("down", String.valueOf(name)),
                ClusterName.commandLine("up", String.valueOf(name)) + " --auth");
    }

    /** Describes why a seed or a reset has failed, with the remedy if it could not log in. */
    static String explain(LocalAccess access, Exception failure) {
        String cause = FailureText.of(failure);
        if (!(failure instanceof EtcdException rejected && rejected.mayNeedLogin())) {
            return cause;
        }
        return cause
                + (access.security().auth()
                        ? "; if root's password was changed, write it to " + access.passwordFile()
                        : "; auth is enabled, so start the cluster with --auth, which gives e3fx root's password");
    }

    private static boolean isRejected(LocalAccess access, List<Endpoint> member, ApiVersion api)
            throws InterruptedException {
        try {
            ClientOptions options = access.options().withLimits(access.checkLimits());
            try (ClusterClient client = ClusterClients.open(api, member, options)) {
                var _ = client.readSerializable(Key.of("/_e3fx"));
                return false;
            }
        } catch (EtcdException e) {
            return e.mayNeedLogin();
        } catch (IOException _) {
            // The command reports an unreadable file when it needs it.
            return false;
        }
    }
}
