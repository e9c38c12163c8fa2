package io.e3fx.node.tls;

import io.e3fx.node.tls.TlsSettings.Certificates;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Client and server TLS for peer connections. Logs why a certificate was rejected, but never the same reason twice in a
 * row. Thread-safe.
 */
public final class PeerTls {
    private static final Logger LOG = LoggerFactory.getLogger(PeerTls.class);

    private final TlsSettings settings;
    private final Reloaded<TlsCredentials> credentials;
    private final List<String> cipherSuites;
    private final AtomicReference<String> lastRejection = new AtomicReference<>("");

    private PeerTls(TlsSettings settings) throws IOException {
        this.settings = settings;
        this.credentials =
                new Reloaded<>(TlsCredentials.paths(settings), () -> TlsCredentials.read(settings, this::logRejection));
        this.cipherSuites = CipherSuites.of(settings);
    }

    /**
     * Loads the certificates and keys.
     *
     * @throws IOException with a one-line message for the user if a file is unreadable or a key does not match its
     *     certificate
     */
    public static PeerTls open(TlsSettings settings) throws IOException {
        try {
            return new PeerTls(settings);
        } catch (IOException e) {
            if (settings.outgoing().isEmpty()) {
                throw e;
            }
            // Retry without the separate client certificate and key. Earlier releases ignored those files, so an error
            // in them must not stop a member from starting after an upgrade.
            PeerTls plain = new PeerTls(new TlsSettings(
                    settings.certificate(),
                    settings.key(),
                    settings.clients(),
                    settings.cipherSuites(),
                    settings.versions()));
            LOG.warn("--peer-client-cert-file is ignored: {}", e.getMessage());
            return plain;
        }
    }

    /** {@return whether connecting peers must present a certificate} */
    public boolean requiresCertificates() {
        return settings.clients().certificates() == Certificates.REQUIRED
                || settings.clients().certificates() == Certificates.NAMES_USER;
    }

    /** {@return the enabled TLS versions, newest first} */
    public List<String> protocols() {
        return settings.versions().protocols();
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
