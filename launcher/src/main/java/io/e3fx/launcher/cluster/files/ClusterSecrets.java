package io.e3fx.launcher.cluster.files;

import io.e3fx.client.tls.Validity;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.os.ContainerHost;
import io.e3fx.pem.CertificateIssuer;
import io.e3fx.pem.CertificateIssuer.Purpose;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates and renews a local cluster's certificates and root password, at the paths in {@link LocalAccess}. Immutable.
 */
public record ClusterSecrets(LocalAccess access) {
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");

    /** Matches a host name or IP address. A certificate cannot hold other entries of the host whitelist, such as *. */
    private static final Pattern HOST = Pattern.compile("[a-z0-9_-]+(\\.[a-z0-9_-]+)*|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");

    private static final int PASSWORD_BYTES = 16;

    private static final String AUTH_MARKER = "Without this file, the next start enables auth.\n";
    private static final String MANUAL_AUTH_MARKER = "manual\n";

    /**
     * The lifetime of member certificates. It is short, because macOS rejects server certificates that are valid for
     * more than 825 days. Renewal needs no restart, because members reload their certificates.
     */
    private static final int MEMBER_YEARS = 2;

    /** The lifetime of the client and CA certificates. It is long, because running clients do not reload them. */
    private static final int CLIENT_YEARS = 10;

    /** Creates any missing secrets, and renews the certificates. Only the cluster's owner may call this. */
    public void prepare(Instant now) throws IOException {
        renew(now);
        if (isAuthPending()) {
            var _ = storedOrNewPassword();
        }
        updateCurlConfig();
    }

    /** Returns the stored password, or else stores a random one. The caller must give it to root. */
    public String storedOrNewPassword() throws IOException {
        if (access.storedCredentials().isEmpty()) {
            byte[] random = new byte[PASSWORD_BYTES];
            new SecureRandom().nextBytes(random);
            storePassword(Optional.of(HexFormat.of().formatHex(random)));
        }
        return access.storedCredentials().orElseThrow().password();
    }

    /** Creates an empty password file if there is none, so that a password that the user writes to it is private. */
    public void createPasswordFile() throws IOException {
        if (Files.notExists(access.passwordFile())) {
            storePassword(Optional.empty());
        }
    }

    /** Replaces or erases the stored password. The file stays; see {@link #createPasswordFile}. */
    public void storePassword(Optional<String> password) throws IOException {
        Folders.createPrivate(access.secrets());
        AtomicFile.writeSecret(
                access.passwordFile(), password.map(text -> text + "\n").orElse(""));
        updateCurlConfig();
    }

    /** Makes curl's config file match the password file, which the user may have edited. */
    public void updateCurlConfig() throws IOException {
        Optional<String> stored = access.login();
        if (stored.isEmpty()) {
            Files.deleteIfExists(access.curlConfig());
            return;
        }
        String login = stored.get().replaceAll("[\\\\\"]", "\\\\$0");
        String config = "user = \"" + login + "\"\n";
        if (!Files.exists(access.curlConfig())
                || !Files.readString(access.curlConfig()).equals(config)) {
            AtomicFile.writeSecret(access.curlConfig(), config);
        }
    }

    /** Returns whether the cluster is configured with auth, but auth has yet to be enabled with the stored password. */
    public boolean isAuthPending() {
        return access.security().auth() && !Files.exists(authMarker());
    }

    /** Records that the setup of auth has closed both keyspaces to guests. */
    public void markAuthEnabled() throws IOException {
        AtomicFile.write(authMarker(), AUTH_MARKER);
    }

    public void markAuthManual() throws IOException {
        AtomicFile.write(authMarker(), MANUAL_AUTH_MARKER);
    }

    /** Whether the user has switched auth since its last setup, so that guests may reach a keyspace. */
    public boolean isAuthManual() {
        try {
            return Files.readString(authMarker()).equals(MANUAL_AUTH_MARKER);
        } catch (IOException _) {
            // An unreadable marker is no proof of a setup.
            return Files.exists(authMarker());
        }
    }

    /**
     * Returns the marker file whose presence means that a start leaves auth as it is. Unlike the secrets, it is deleted
     * together with the cluster's data.
     */
    public Path authMarker() {
        return access.folder().resolve("auth-enabled");
    }

    /**
     * Reissues each certificate that is past half of its lifetime, not yet valid, not signed by the CA, or lacks a host name. A renewal
     * keeps the private key, so it replaces only one file, atomically. If a certificate or its key is missing, both are
     * created. Copies of the previous certificates stay valid until they expire, unless the CA's key was replaced.
     */
    public void renew(Instant now) throws IOException {
        if (!access.security().tls()) {
            return;
        }
        try {
            Folders.createPrivate(access.secrets());
            CertificateIssuer ca = new CertificateIssuer(subject("ca"), keys("ca"));
            renew("ca", ca.keys(), new Purpose.Ca(), ca, now);
            renew("member", keys("member"), new Purpose.Server(memberHosts()), ca, now);
            renew("peer", keys("peer"), new Purpose.Server(LOOPBACK), ca, now);
            if (access.security().clientCertificates()) {
                renew("client", keys("client"), new Purpose.Client(), ca, now);
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create the certificates in " + access.secrets() + ": " + e, e);
        }
    }

    /** Returns the names and addresses by which clients may reach the members. */
    private List<String> memberHosts() throws IOException {
        Set<String> hosts = new LinkedHashSet<>(LOOPBACK);
        hosts.addAll(ContainerHost.NAMES);
        if (access.listen().isPresent()) {
            hosts.addAll(access.listen().get().localAddresses());
        }
        access.hostWhitelist().stream()
                .flatMap(names -> Stream.of(names.split(",")))
                .map(name -> name.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""))
                .filter(HOST.asMatchPredicate())
                .forEach(hosts::add);
        // The wildcard comes last, because some verifiers stop at a wildcard that has only one other label.
        hosts.add("*.localhost");
        return List.copyOf(hosts);
    }

    private void renew(String name, KeyPair keys, Purpose purpose, CertificateIssuer ca, Instant now)
            throws IOException, GeneralSecurityException {
        if (!isCurrent(name, purpose, ca.keys().getPublic(), now)) {
            // Backdate the certificate, because the clock of a container or virtual machine may be behind.
            OffsetDateTime start = now.atOffset(ZoneOffset.UTC).minusDays(1);
            int years = purpose instanceof Purpose.Server ? MEMBER_YEARS : CLIENT_YEARS;
            Pem.writeCertificate(
                    access.certificate(name), ca.issue(subject(name), keys.getPublic(), purpose, start, years));
        }
    }

    private boolean isCurrent(String name, Purpose purpose, PublicKey ca, Instant now) {
        try {
            X509Certificate certificate =
                    Pem.certificates(access.certificate(name)).getFirst();
            certificate.verify(ca);
            Validity valid = Validity.of(certificate);
            Duration age = Duration.between(valid.notBefore(), now);
            return age.isPositive() && now.plus(age).isBefore(valid.notAfter()) && purpose.isCoveredBy(certificate);
        } catch (IOException | GeneralSecurityException _) {
            return false;
        }
    }

    /**
     * Loads a key pair, or creates one if either of its files is missing. Throws if a file exists but is unreadable,
     * because creating a new pair then could replace the CA that clients trust.
     */
    private KeyPair keys(String name) throws IOException, GeneralSecurityException {
        if (!Files.notExists(access.certificate(name)) && !Files.notExists(access.key(name))) {
            KeyPair stored = new KeyPair(Pem.publicKey(access.certificate(name)), Pem.privateKey(access.key(name)));
            if (Pem.lacksPublicKey(stored)) { // An earlier release wrote the file.
                Pem.writeKey(access.key(name), stored);
            }
            return stored;
        }
        KeyPair keys = CertificateIssuer.newKeys();
        Files.deleteIfExists(access.certificate(name));
        Pem.writeKey(access.key(name), keys);
        return keys;
    }

    private static String subject(String name) {
        return "CN=" + name + ",O=e3fx";
    }
}
