package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The time until a cluster's seed and auth are in place. It lasts as long as the {@code setup} file exists, whatever
 * happens to the owner or to a member. Meanwhile the members reject all clients that lack the token in that file.
 * Immutable.
 *
 * @param folder the cluster's directory
 */
public record ClusterSetup(Path folder) {

    private static final String TOKEN_HEADER = "e3fx-setup-token";

    /** Creates or deletes the file, depending on what remains to be done. Call this before starting a member. */
    void prepare(LocalAccess access) throws IOException {
        if (!Files.exists(new ClusterFiles(folder).seedingMarker()) && !new ClusterSecrets(access).isAuthPending()) {
            Files.deleteIfExists(file());
        } else if (!isPending()) {
            // An existing token is kept, because detached members may have read it.
            AtomicFile.writeSecret(file(), UUID.randomUUID() + "\n");
        }
    }

    public boolean isPending() {
        return Files.exists(file());
    }

    /** Throws if the members reject clients. */
    public void requireFinished() throws ClusterException {
        if (isPending()) {
            throw new ClusterException(rejection());
        }
    }

    /** Explains why the cluster is not ready. */
    public ClusterRejection rejection() {
        return ClusterRejection.of(
                ClusterRejection.Reason.NOT_READY, ClusterName.commandLine("up", String.valueOf(folder.getFileName())));
    }

    /** Returns options whose requests the members serve during the setup. */
    ClientOptions admitted(ClientOptions options) throws IOException {
        try {
            return options.withHeaders(
                    Map.of(TOKEN_HEADER, Files.readString(file()).strip()));
        } catch (NoSuchFileException _) {
            return options;
        }
    }

    /** Lets clients in, once the members have applied the seed, so that even a serializable read finds all of it. */
    void finish(List<NodeProcess> members) throws ClusterException, InterruptedException {
        for (NodeProcess process : members) {
            if (process.isServing()) {
                try (AdminClient admin = MemberAdmin.of(process.member()).client()) {
                    admin.barrier();
                } catch (EtcdException | IOException _) {
                    // The member has stopped or lost its leader, so its health check fails until it has caught up.
                }
            }
        }
        try {
            Files.deleteIfExists(file());
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    Path file() {
        return new ClusterFiles(folder).setupFile();
    }
}
