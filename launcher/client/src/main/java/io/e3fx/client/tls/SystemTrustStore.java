package io.e3fx.client.tls;

import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The CAs that the operating system trusts. These include corporate CAs that Java's trust store lacks. Stateless. */
final class SystemTrustStore {

    /** The CA bundles of Debian, Red Hat, SUSE and Alpine. */
    private static final List<Path> FILES = List.of(
            Path.of("/etc/ssl/certs/ca-certificates.crt"),
            Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
            Path.of("/etc/ssl/ca-bundle.pem"),
            Path.of("/etc/ssl/cert.pem"));

    private SystemTrustStore() {}

    /** Returns the CA certificates; empty if the system has no known trust store. */
    static List<Certificate> certificates() {
        String os = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        try {
            if (os.contains("win")) {
                return ofStores("Windows-ROOT");
            }
            if (os.contains("mac")) {
                // Apple's roots, and the CAs that the user or their company added.
                return ofStores("KeychainStore-ROOT", "KeychainStore");
            }
            for (Path file : FILES) {
                if (Files.isReadable(file)) {
                    return List.copyOf(Pem.certificates(file));
                }
            }
        } catch (IOException _) {
            // Fall back to Java's own CAs.
        }
        return List.of();
    }

    private static List<Certificate> ofStores(String... types) {
        List<Certificate> certificates = new ArrayList<>();
        for (String type : types) {
            try {
                KeyStore store = KeyStore.getInstance(type);
                store.load(null, null);
                for (String alias : Collections.list(store.aliases())) {
                    if (store.isCertificateEntry(alias)) {
                        certificates.add(store.getCertificate(alias));
                    }
                }
            } catch (IOException | GeneralSecurityException _) {
                // An unreadable store must not hide the others.
            }
        }
        return certificates;
    }
}
