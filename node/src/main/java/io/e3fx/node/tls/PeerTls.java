package io.e3fx.node.tls;

import io.e3fx.node.tls.TlsSettings.Certificates;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Client and server TLS for peer connections. Logs why a certificate was rejected, unless the reason is the same as the
 * previous one. Thread-safe.
 */
public final class PeerTls {
    private static final Logger LOG = LoggerFactory.getLogger(PeerTls.class);

    private final TlsSettings files;
    private final Reloaded<TlsCredentials> credentials;
    private final List<String> cipherSuites;
    private final AtomicReference<String> lastRejection = new AtomicReference<>("");

    private PeerTls(TlsSettings files) throws IOException {
        this.files = files;
        this.credentials =
                new Reloaded<>(TlsCredentials.paths(files), () -> TlsCredentials.read(files, this::logRejection));
        this.cipherSuites = CipherSuites.of(files);
    }

    /**
     * Loads the certificates and keys.
     *
     * @throws IOException with a one-line message for the user if a file is unreadable or a key does not match its
     *     certificate
     */
    public static PeerTls open(TlsSettings files) throws IOException {
        try {
            return new PeerTls(files);
        } catch (IOException e) {
            if (files.outgoing().isEmpty()) {
                throw e;
            }
            // Retry without the separate client certificate and key. Earlier releases never read those files, so errors
            // in them must not prevent startup.
            PeerTls plain = new PeerTls(new TlsSettings(
                    files.certificate(), files.key(), files.clients(), files.cipherSuites(), files.versions()));
            LOG.warn("--peer-client-cert-file is ignored: {}", e.getMessage());
            return plain;
        }
    }

    /** {@return whether connecting peers must present a certificate} */
    public boolean requiresCertificates() {
        return files.clients().certificates() == Certificates.REQUIRED
                || files.clients().certificates() == Certificates.NAMES_USER;
    }

    /** {@return the enabled TLS versions, newest first} */
    public List<String> protocols() {
        return files.versions().protocols();
    }

    public List<String> cipherSuites() {
        return cipherSuites;
    }

    /** {@return the current credentials; the same instance until a file changes} */
    public TlsCredentials credentials() {
        return credentials.value();
    }

    private void logRejection(String reason) {
        if (!reason.equals(lastRejection.getAndSet(reason))) {
            LOG.warn("rejected a peer certificate: {}", reason);
        }
    }
}
