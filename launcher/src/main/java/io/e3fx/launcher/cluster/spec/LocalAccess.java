package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The certificates and credentials that a client needs to connect to a local cluster. Immutable.
 *
 * @param folder the cluster's directory
 * @param hostWhitelist the comma-separated host names by which clients may also reach the members
 * @param listen the client address in addition to 127.0.0.1, if any
 */
public record LocalAccess(
        Path folder, Security security, Optional<String> hostWhitelist, Optional<ListenAddress> listen) {
    public static final String SECRETS = "secrets";

    /** The name of {@link #curlConfig}, which is beside {@link #passwordFile}. */
    public static final String CURL_CONFIG = "curlrc";

    private static final String ROOT = "root";

    static LocalAccess of(Path folder, ClusterSettings settings) {
        return new LocalAccess(folder, settings.security(), settings.hostWhitelist(), settings.listen());
    }

    /** Returns the private directory of the certificates, their keys and the root password. */
    public Path secrets() {
        return folder.resolve(SECRETS);
    }

    public Path passwordFile() {
        return secrets().resolve("root-password");
    }

    /**
     * Returns the curl config file that holds root's login. Using this file keeps the password off curl's command line.
     */
    public Path curlConfig() {
        return secrets().resolve(CURL_CONFIG);
    }

    /**
     * Returns the path of a certificate file.
     *
     * @param name {@code ca}, {@code member}, {@code peer} or {@code client}
     */
    public Path certificate(String name) {
        return secrets().resolve(name + ".crt");
    }

    public Path key(String name) {
        return secrets().resolve(name + ".key");
    }

    public TlsFiles tlsFiles() {
        return switch (security.transport()) {
            case PLAIN -> TlsFiles.none();
            case SERVER_TLS -> new TlsFiles(Optional.of(certificate("ca")), Optional.empty(), Optional.empty());
            case MUTUAL_TLS ->
                new TlsFiles(
                        Optional.of(certificate("ca")), Optional.of(certificate("client")), Optional.of(key("client")));
        };
    }

    /** Reads root's stored credentials, which may be outdated. Empty if the cluster has no auth. */
    public Optional<Credentials> credentials() throws IOException {
        return security.auth() ? storedCredentials() : Optional.empty();
    }

    /** Reads the password file, even while auth is disabled. An empty or missing file means that no password is stored. */
    public Optional<Credentials> storedCredentials() throws IOException {
        if (Files.notExists(passwordFile())) {
            return Optional.empty();
        }
        String password = Files.readString(passwordFile()).strip();
        return password.isEmpty()
                ? Optional.empty()
                : Optional.of(new Credentials(ROOT, password, Optional.of(passwordFile())));
    }

    /** Reads root's credentials as {@code USER:PASSWORD}. */
    public Optional<String> login() throws IOException {
        return credentials().map(root -> root.user() + ":" + root.password());
    }

    /**
     * Returns the environment variables that give etcdctl the TLS files and the login.
     *
     * @param api 2 or 3; the variable names differ between etcdctl's API versions
     */
    public Map<String, String> variables(int api, Optional<Credentials> login) {
        Map<String, String> values = new LinkedHashMap<>();
        if (security.tls()) {
            values.put(
                    api == 2 ? "ETCDCTL_CA_FILE" : "ETCDCTL_CACERT",
                    certificate("ca").toString());
        }
        if (security.clientCertificates()) {
            values.put(
                    api == 2 ? "ETCDCTL_CERT_FILE" : "ETCDCTL_CERT",
                    certificate("client").toString());
            values.put(
                    api == 2 ? "ETCDCTL_KEY_FILE" : "ETCDCTL_KEY", key("client").toString());
        }
        login.ifPresent(root ->
                values.put(api == 2 ? "ETCDCTL_USERNAME" : "ETCDCTL_USER", root.user() + ":" + root.password()));
        return values;
    }

    /**
     * Returns the limits with longer timeouts if the cluster uses TLS. A JVM's first TLS handshake can take seconds on
     * a busy machine.
     */
    private ClientLimits withHandshakeTimeout(ClientLimits limits) {
        return security.tls()
                ? limits.withTimeouts(
                        limits.connectTimeout().plusSeconds(3),
                        limits.responseTimeout().plusSeconds(3))
                : limits;
    }

    /** Returns the limits of a request that checks a member. They are short, so that a check delays no command. */
    public ClientLimits checkLimits() {
        return withHandshakeTimeout(ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(2)));
    }

    /** Returns the limits of a request whose result is shown. A healthy local member responds within milliseconds. */
    public ClientLimits reportLimits() {
        return withHandshakeTimeout(
                ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofMillis(1500)));
    }

    public List<String> curlTlsOptions() {
        List<Object> options = new ArrayList<>();
        if (security.tls()) {
            options.addAll(List.of("--cacert", certificate("ca")));
        }
        if (security.clientCertificates()) {
            options.addAll(List.of("--cert", certificate("client"), "--key", key("client")));
        }
        return options.stream().map(Object::toString).toList();
    }

    /** Returns client options with the cluster's certificates and root credentials, if it has them. */
    public ClientOptions options() throws IOException {
        ClientOptions guest = guestOptions();
        return credentials().map(guest::withCredentials).orElse(guest);
    }

    /**
     * Returns client options without credentials, for health checks and admin requests. These requests must work
     * without a quorum, but logging in needs one.
     */
    public ClientOptions guestOptions() throws IOException {
        ClientOptions plain = ClientOptions.defaults();
        return security.tls() ? plain.withTls(tlsFiles().context()) : plain;
    }
}
