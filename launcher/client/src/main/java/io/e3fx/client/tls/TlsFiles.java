package io.e3fx.client.tls;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.os.OperatingSystem;
import io.e3fx.pem.PasswordRequiredException;
import io.e3fx.pem.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The TLS files of a client, in the formats that etcd accepts and in PKCS #12. Immutable.
 *
 * @param trustedCa the CA certificates in PEM; absent to trust the CAs of Java and the operating system
 * @param certificate the client certificate followed by its chain in PEM, or a PKCS #12 file that includes the key
 * @param key the private key in PEM; absent if it is in the certificate file
 * @param check whether the server's certificate is verified
 * @param serverName the name that every server's certificate must have; absent for the host of its URL
 */
public record TlsFiles(
        Optional<Path> trustedCa,
        Optional<Path> certificate,
        Optional<Path> key,
        Check check,
        Optional<String> serverName,
        Source source) {

    /** Provides the content of the files, which need not be on this machine. */
    public interface Source {
        Source LOCAL = Pem::read;

        byte[] read(Path file) throws IOException;
    }

    public enum Check {
        ON,
        /**
         * The server's certificate is not verified. For testing only: anyone can impersonate the server and read the
         * traffic.
         */
        OFF
    }

    /** The empty password for in-memory key stores. They need no protection, but the API requires a password. */
    private static final char[] NO_PASSWORD = new char[0];

    public TlsFiles(Optional<Path> trustedCa, Optional<Path> certificate, Optional<Path> key, Check check) {
        this(trustedCa, certificate, key, check, Optional.empty(), Source.LOCAL);
    }

    /** Describes local files, with verification of the server's certificate enabled. */
    public TlsFiles(Optional<Path> trustedCa, Optional<Path> certificate, Optional<Path> key) {
        this(trustedCa, certificate, key, Check.ON);
    }

    /** Returns a configuration without files, which uses the default CAs. */
    public static TlsFiles none() {
        return new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Whether any TLS option is set. If so, an address without a scheme defaults to https, as in etcdctl. */
    public boolean isConfigured() {
        return !equals(none());
    }

    /** Reads the files, assuming an unencrypted key. */
    public TlsContext context() throws IOException {
        return context("");
    }

    /**
     * Reads the files and creates a TLS context, which reads them again for each connection.
     *
     * @param password the password of the key or PKCS #12 file; empty if none
     * @throws PasswordRequiredException if the password is empty and the key needs one
     * @throws IOException with the path in its message, if a file is missing or invalid, the password is wrong, or only
     *     one of certificate and key is given
     */
    public TlsContext context(String password) throws IOException {
        return new TlsContext(new RenewedFiles(this, password), validServerName());
    }

    RenewedFiles.Parsed parse(String password) throws IOException {
        try {
            KeyStore store = clientKeys(password);
            List<KeyManager> keys = List.of(keyManagers(store));
            X509ExtendedTrustManager verifier = trustManager();
            return new RenewedFiles.Parsed(
                    keys, verifier, clientChain(store), TlsContext.create(keys, new ServerTrust(verifier, _ -> {})));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use the certificates: " + e.getMessage(), e);
        }
    }

    private Optional<String> validServerName() throws IOException {
        try {
            return serverName.map(name -> name.contains(":")
                    ? InetAddress.ofLiteral(name).getHostAddress()
                    : new SNIHostName(name.replaceFirst("\\.$", "")).getAsciiName());
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the TLS server name must be a host name or an IP address, without a scheme, port or wildcard", e);
        }
    }

    private static List<X509Certificate> clientChain(KeyStore keys) throws GeneralSecurityException {
        return keys.size() == 0
                ? List.of()
                : Arrays.stream(keys.getCertificateChain(keys.aliases().nextElement()))
                        .map(X509Certificate.class::cast)
                        .toList();
    }

    private static KeyManager[] keyManagers(KeyStore keys) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private KeyStore clientKeys(String password) throws IOException, GeneralSecurityException {
        KeyStore store = emptyStore();
        if (certificate.isPresent() && key.isEmpty() && !Pem.isPem(certificate.get(), source.read(certificate.get()))) {
            addPkcs12(store, certificate.get(), password.toCharArray());
        } else if (certificate.isPresent()
                && (key.isPresent() || Pem.hasPrivateKey(certificate.get(), source.read(certificate.get())))) {
            Path keyFile = key.orElse(certificate.get());
            List<X509Certificate> chain = certificates(certificate.get());
            PrivateKey privateKey = Pem.privateKey(keyFile, source.read(keyFile), password);
            if (!isKeyPair(privateKey, chain.getFirst())) {
                throw new IOException(keyFile + ": the key does not match the certificate " + certificate.get());
            }
            store.setKeyEntry("client", privateKey, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
        } else if (certificate.isPresent() || key.isPresent()) {
            throw new IOException("a certificate and its key are both required: key "
                    + key.map(Path::toString).orElse("none")
                    + ", certificate "
                    + certificate.map(Path::toString).orElse("none"));
        }
        return store;
    }

    /**
     * Reads the certificates in a file. A certificate with an empty issuer gets its own error message, because etcd
     * accepts such a certificate but Java does not.
     */
    private List<X509Certificate> certificates(Path file) throws IOException {
        try {
            return Pem.certificates(file, source.read(file));
        } catch (IOException unusable) {
            try (InputStream in = new ByteArrayInputStream(source.read(file))) {
                var _ = CertificateFactory.getInstance("X.509").generateCertificates(in);
            } catch (IOException | CertificateException e) {
                if (FailureText.isEmptyIssuer(e)) {
                    throw new IOException(file + ": the certificate " + FailureText.EMPTY_ISSUER, e);
                }
            }
            throw unusable;
        }
    }

    private void addPkcs12(KeyStore store, Path file, char[] password) throws IOException {
        try (InputStream in = new ByteArrayInputStream(source.read(file))) {
            KeyStore found = KeyStore.getInstance("PKCS12");
            found.load(in, password);
            for (String alias : Collections.list(found.aliases())) {
                if (found.isKeyEntry(alias)) {
                    store.setKeyEntry(
                            alias, found.getKey(alias, password), NO_PASSWORD, found.getCertificateChain(alias));
                }
            }
            if (store.size() == 0) {
                throw new IOException("no private key found");
            }
        } catch (IOException | GeneralSecurityException e) {
            boolean isPassword = e.getCause() instanceof java.security.UnrecoverableKeyException;
            if (isPassword && password.length == 0) {
                throw new PasswordRequiredException(file + ": a password is required");
            }
            throw new IOException(
                    file + ": " + (isPassword ? "wrong password" : "neither PEM nor PKCS #12: " + e.getMessage()), e);
        }
    }

    /**
     * Whether the private key belongs to the certificate. Returns true if the algorithm is unsupported.
     */
    private static boolean isKeyPair(PrivateKey key, X509Certificate certificate) {
        try {
            return Pem.isKeyPair(key, certificate);
        } catch (java.security.SignatureException | java.security.InvalidKeyException _) {
            return false;
        } catch (GeneralSecurityException _) {
            return true;
        }
    }

    /**
     * Whether a client needs the {@link #context} of this class to connect to these endpoints. This is true for https
     * even if no TLS option is set, because Java's default context does not trust the operating system's CAs.
     */
    public boolean isNeededFor(List<Endpoint> endpoints) {
        return isConfigured() || endpoints.stream().anyMatch(Endpoint::isSecure);
    }

    private X509ExtendedTrustManager trustManager() throws IOException, GeneralSecurityException {
        if (check == Check.OFF) {
            return new TrustsAll();
        }
        List<Certificate> trusted = new ArrayList<>();
        if (trustedCa.isPresent()) {
            trusted.addAll(certificates(trustedCa.get()));
        } else {
            trusted.addAll(jdkTrustedCertificates());
            trusted.addAll(SystemTrustStore.certificates(OperatingSystem.current()));
        }
        KeyStore store = emptyStore();
        for (int i = 0; i < trusted.size(); i++) {
            store.setCertificateEntry("ca" + i, trusted.get(i));
        }
        return (X509ExtendedTrustManager) factory(store).getTrustManagers()[0];
    }

    private static List<Certificate> jdkTrustedCertificates() throws GeneralSecurityException {
        return Arrays.stream(factory(null).getTrustManagers())
                .filter(X509TrustManager.class::isInstance)
                .flatMap(one -> Arrays.stream(((X509TrustManager) one).getAcceptedIssuers()))
                .map(Certificate.class::cast)
                .toList();
    }

    private static TrustManagerFactory factory(@org.jspecify.annotations.Nullable KeyStore store)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory;
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }

    /**
     * Accepts every certificate and host name. It extends {@code X509ExtendedTrustManager} because Java would add its
     * own checks to a plain trust manager.
     */
    private static final class TrustsAll extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
