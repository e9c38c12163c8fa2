package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a client needs to reach a local cluster at its {@link ClusterLayout#endpoints}. Immutable.
 *
 * @param folder the cluster's directory
 */
public record LocalAccess(Path folder, Security security) {
    public static final String ROOT = "root";

    /** Returns the private directory of the certificates, their keys and the root password. */
    public Path secrets() {
        return folder.resolve("secrets");
    }

    public Path passwordFile() {
        return secrets().resolve("root-password");
    }

    public TlsFiles tlsFiles() {
        return security.tls()
                ? new TlsFiles(
                        Optional.of(secrets().resolve("ca.crt")),
                        Optional.of(secrets().resolve("client.crt")),
                        Optional.of(secrets().resolve("client.key")))
                : TlsFiles.none();
    }

    /** Reads root's credentials; empty if the cluster was created without auth. */
    public Optional<Credentials> credentials() throws IOException {
        return security.auth()
                ? Optional.of(
                        new Credentials(ROOT, Files.readString(passwordFile()).strip()))
                : Optional.empty();
    }

    /** Returns the options of a client that may do everything. */
    public ClientOptions options() throws IOException {
        ClientOptions guest = guestOptions();
        return credentials().map(guest::withCredentials).orElse(guest);
    }

    /** Returns the options for health checks and admin requests, which need no login and so no quorum. */
    public ClientOptions guestOptions() throws IOException {
        ClientOptions plain = ClientOptions.defaults();
        return security.tls() ? plain.withTls(tlsFiles().context()) : plain;
    }
}
