package io.e3fx.node.tls;

import io.e3fx.node.tls.TlsSettings.Clients;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The key and trust material of one port.
 *
 * @param keys this member's certificate and key
 * @param trust verifies remote certificates
 */
public record TlsCredentials(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {

    /** Returns all files that the settings refer to. */
    static List<Path> paths(TlsSettings files) {
        Clients clients = files.clients();
        return Stream.of(
                        Stream.of(files.certificate(), files.key()),
                        files.outgoing().stream().flatMap(pair -> Stream.of(pair.certificate(), pair.key())),
                        clients.trustedCas().stream(),
                        clients.revoked().stream())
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
    static TlsCredentials read(TlsSettings files, Consumer<String> onRejected) throws IOException {
        try {
            X509ExtendedKeyManager keys = keys(files.certificate(), files.key());
            if (files.outgoing().isPresent()) {
                TlsSettings.KeyPair outgoing = files.outgoing().get();
                keys = new ClientServerKeyManager(keys, keys(outgoing.certificate(), outgoing.key()));
            }
            return new TlsCredentials(keys, trust(files.clients(), onRejected));
        } catch (GeneralSecurityException e) {
            throw new IOException("tls: " + e.getMessage() + " (" + files.certificate() + ")", e);
        }
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        byte[] anything = {1};
        signature.initSign(key);
        signature.update(anything);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(anything);
        return signature.verify(signed);
    }

    private static X509ExtendedKeyManager keys(Path certificate, Path keyFile)
            throws GeneralSecurityException, IOException {
        List<X509Certificate> chain = Pem.certificates(certificate);
        PrivateKey key = Pem.privateKey(keyFile);
        if (!matches(key, chain.getFirst())) {
            throw new IOException("tls: private key does not match public key (" + keyFile + ", " + certificate + ")");
        }
        char[] none = {};
        KeyStore store = emptyStore();
        store.setKeyEntry("member", key, none, chain.toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(store, none);
        for (KeyManager manager : factory.getKeyManagers()) {
            if (manager instanceof X509ExtendedKeyManager keys) {
                return keys;
            }
        }
        throw new IllegalStateException("no X509ExtendedKeyManager is available");
    }

    private static X509ExtendedTrustManager trust(Clients clients, Consumer<String> onRejected)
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
}
