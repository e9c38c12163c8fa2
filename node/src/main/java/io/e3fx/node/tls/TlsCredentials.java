package io.e3fx.node.tls;

import io.e3fx.node.tls.TlsSettings.Clients;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The key and trust material of one port.
 *
 * @param keyManager this member's certificate and key
 * @param trustManager verifies remote certificates
 */
public record TlsCredentials(X509ExtendedKeyManager keyManager, X509ExtendedTrustManager trustManager) {

    /** Returns all files that the settings refer to. */
    static List<Path> paths(TlsSettings settings) {
        Clients clients = settings.clients();
        return Stream.of(
                        Stream.of(settings.certificate(), settings.key()),
                        settings.outgoing().stream().flatMap(pair -> Stream.of(pair.certificate(), pair.key())),
                        clients.trustedCas().stream(),
                        clients.crlFile().stream())
                .flatMap(path -> path)
                .toList();
    }

    /**
     * Loads the files.
     *
     * @param onRejected receives the reason when a certificate is rejected
     * @throws IOException with a one-line message for the user if a file is unreadable or a key does not match its
     *     certificate
     */
    static TlsCredentials read(TlsSettings settings, Consumer<String> onRejected) throws IOException {
        try {
            X509ExtendedKeyManager keyManager = readKeyManager(settings.certificate(), settings.key());
            if (settings.outgoing().isPresent()) {
                TlsSettings.KeyPair outgoing = settings.outgoing().get();
                keyManager =
                        new ClientServerKeyManager(keyManager, readKeyManager(outgoing.certificate(), outgoing.key()));
            }
            return new TlsCredentials(keyManager, readTrustManager(settings.clients(), onRejected));
        } catch (GeneralSecurityException e) {
            throw new IOException("tls: " + e.getMessage() + " (" + settings.certificate() + ")", e);
        }
    }

    private static X509ExtendedKeyManager readKeyManager(Path certificate, Path keyFile)
            throws GeneralSecurityException, IOException {
        List<X509Certificate> chain = Pem.certificates(certificate);
        PrivateKey key = Pem.privateKey(keyFile);
        if (!Pem.isKeyPair(key, chain.getFirst())) {
            throw new IOException("tls: private key does not match public key (" + keyFile + ", " + certificate + ")");
        }
        char[] none = {};
        KeyStore store = emptyStore();
        store.setKeyEntry("member", key, none, chain.toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(store, none);
        for (KeyManager manager : factory.getKeyManagers()) {
            if (manager instanceof X509ExtendedKeyManager keyManager) {
                return keyManager;
            }
        }
        throw new IllegalStateException("no X509ExtendedKeyManager is available");
    }

    private static X509ExtendedTrustManager readTrustManager(Clients clients, Consumer<String> onRejected)
            throws GeneralSecurityException, IOException {
        KeyStore trustStore = null;
        if (clients.trustedCas().isPresent()) {
            trustStore = emptyStore();
            for (X509Certificate ca : Pem.certificates(clients.trustedCas().get())) {
                trustStore.setCertificateEntry("authority " + trustStore.size(), ca);
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trustStore);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager signed) {
                return CertificateCheck.of(clients, signed, onRejected);
            }
        }
        throw new IllegalStateException("no X509ExtendedTrustManager is available");
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    /** Creates a context that presents this certificate and trusts these authorities. */
    public SSLContext newContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keyManager}, new TrustManager[] {trustManager}, new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }
}
