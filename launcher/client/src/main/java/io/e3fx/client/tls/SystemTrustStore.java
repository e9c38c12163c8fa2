package io.e3fx.client.tls;

import io.e3fx.os.OperatingSystem;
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

/** The CAs that the operating system trusts. These include corporate CAs that Java's trust store lacks. Stateless. */
final class SystemTrustStore {

    /** The CA bundles of Debian, Red Hat, SUSE and Alpine. */
    private static final List<Path> FILES = List.of(
            Path.of("/etc/ssl/certs/ca-certificates.crt"),
            Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
            Path.of("/etc/ssl/ca-bundle.pem"),
            Path.of("/etc/ssl/cert.pem"));

    private SystemTrustStore() {}

    /**
     * Returns the CA certificates; empty if the system has no known trust store.
     *
     * @throws IOException if the trust store of Windows or macOS cannot be read
     */
    static List<Certificate> certificates(OperatingSystem os) throws IOException {
        return switch (os) {
            case WINDOWS -> ofStores("Windows-ROOT");
            // Apple's roots, and the CAs that the user or their company added.
            case MAC -> ofStores("KeychainStore-ROOT", "KeychainStore");
            case LINUX -> ofBundle();
        };
    }

    private static List<Certificate> ofBundle() {
        try {
            for (Path file : FILES) {
                if (Files.isReadable(file)) {
                    return List.copyOf(Pem.certificates(file));
                }
            }
        } catch (IOException e) {
            warn(e.toString());
        }
        return List.of();
    }

    private static List<Certificate> ofStores(String... types) throws IOException {
        List<String> failures = new ArrayList<>();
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
            } catch (IOException | GeneralSecurityException e) {
                // Record the failure and continue, because the other trust stores may still be readable.
                failures.add(e.getMessage()
                        + (type.startsWith("Windows") ? "; Java needs the module jdk.crypto.mscapi" : ""));
            }
        }
        if (failures.size() == types.length) {
            throw new IOException(
                    "cannot read the system's CA certificates (" + failures.getFirst() + "): specify a CA file");
        }
        failures.forEach(SystemTrustStore::warn);
        return certificates;
    }

    private static void warn(String failure) {
        System.getLogger(SystemTrustStore.class.getName())
                .log(System.Logger.Level.WARNING, "cannot read some of the system's CA certificates: " + failure);
    }
}
