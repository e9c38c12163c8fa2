package io.e3fx.node.tls;

import io.e3fx.files.Folders;
import io.e3fx.pem.CertificateIssuer;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

/**
 * The certificate of {@code --auto-tls} or {@code --peer-auto-tls}.
 *
 * @param folder holds {@code cert.pem} and {@code key.pem}
 * @param hosts {@code localhost} and IP addresses, for the subject alternative names
 * @param years how long a new certificate is valid
 */
public record SelfSignedCertificate(Path folder, List<String> hosts, int years) {
    private static final String NAME = "O=e3fx";

    public SelfSignedCertificate {
        hosts = List.copyOf(hosts);
    }

    public Path certificate() {
        return folder.resolve("cert.pem");
    }

    public Path key() {
        return folder.resolve("key.pem");
    }

    /**
     * Creates the certificate and key files if they are missing or unreadable, or if the certificate has expired.
     *
     * @throws IOException with a one-line message for the user
     */
    public void createIfNeeded(Instant now) throws IOException {
        if (isUsable(now)) {
            return;
        }
        try {
            KeyPair keys = CertificateIssuer.newKeys();
            byte[] issued = new CertificateIssuer(NAME, keys)
                    .issue(
                            NAME,
                            keys.getPublic(),
                            new CertificateIssuer.Purpose.Server(hosts),
                            now.atOffset(ZoneOffset.UTC),
                            years);
            Folders.createPrivate(folder);
            // Delete the certificate first and write it last, so that a crash never leaves a certificate with the wrong
            // key.
            Files.deleteIfExists(certificate());
            Pem.writeKey(key(), keys);
            Pem.writeCertificate(certificate(), issued);
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("cannot create a self-signed certificate in " + folder + ": " + e, e);
        }
    }

    private boolean isUsable(Instant now) {
        try {
            var _ = Pem.privateKey(key());
            return Pem.certificates(certificate())
                    .getFirst()
                    .getNotAfter()
                    .toInstant()
                    .isAfter(now);
        } catch (IOException _) {
            return false;
        }
    }
}
