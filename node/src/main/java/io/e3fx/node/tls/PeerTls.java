package io.e3fx.node.tls;

import io.e3fx.node.tls.TlsSettings.Certificates;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of TLS between members. The log names a refused certificate, once
 * until another reason comes. Thread-safe.
 */
public final class PeerTls {
    private static final Logger LOG = LoggerFactory.getLogger(PeerTls.class);

    private final TlsSettings files;
    private final Reloaded<TlsCredentials> credentials;
    private final List<String> cipherSuites;
    private final AtomicReference<String> lastRefusal = new AtomicReference<>("");

    private PeerTls(TlsSettings files) throws IOException {
        this.files = files;
        this.credentials = new Reloaded<>(TlsCredentials.paths(files), () -> TlsCredentials.read(files, this::refused));
        this.cipherSuites = CipherSuites.of(files);
    }

    /**
     * Reads the files.
     *
     * @param files what the flags name
     * @return both sides
     * @throws IOException with one line for the user when one can't be read or they don't fit together
     */
    public static PeerTls open(TlsSettings files) throws IOException {
        try {
            return new PeerTls(files);
        } catch (IOException e) {
            if (files.outgoing().isEmpty()) {
                throw e;
            }
            // Earlier releases never read these two files, so they must not prevent a start.
            PeerTls plain = new PeerTls(new TlsSettings(
                    files.certificate(), files.key(), files.clients(), files.cipherSuites(), files.versions()));
            LOG.warn("--peer-client-cert-file is ignored: {}", e.getMessage());
            return plain;
        }
    }

    /** {@return whether a caller must show a certificate} */
    public boolean requiresCertificates() {
        return files.clients().certificates() == Certificates.REQUIRED
                || files.clients().certificates() == Certificates.NAMES_USER;
    }

    /** {@return the versions of TLS, the best first} */
    public List<String> protocols() {
        return files.versions().protocols();
    }

    /** {@return the cipher suites that are offered} */
    public List<String> cipherSuites() {
        return cipherSuites;
    }

    /** {@return what the files hold now: the same object until one of them has changed} */
    public TlsCredentials credentials() {
        return credentials.value();
    }

    private void refused(String reason) {
        if (!reason.equals(lastRefusal.getAndSet(reason))) {
            LOG.warn("rejected a peer certificate: {}", reason);
        }
    }
}
