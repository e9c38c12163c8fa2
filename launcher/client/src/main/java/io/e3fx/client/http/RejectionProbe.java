package io.e3fx.client.http;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Finds out whether a server has closed a connection because of a certificate. In TLS 1.3, its alert follows the
 * client's side of the handshake, and Jetty reports only the end of the connection. Thread-safe.
 */
final class RejectionProbe {

    /** How long a result holds, so that all the requests of a closed connection share one handshake. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final Endpoint endpoint;
    private final ClientOptions options;
    private final Lock lock = new ReentrantLock();
    private Optional<CertificateProblem> problem = Optional.empty();
    private long expiryNanos;

    RejectionProbe(Endpoint endpoint, ClientOptions options) {
        this.endpoint = endpoint;
        this.options = options;
        this.expiryNanos = options.scheduler().nanoTime();
    }

    ClientOptions options() {
        return options;
    }

    /** Returns the problem that makes a handshake fail now. Blocks. */
    Optional<CertificateProblem> run() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (options.scheduler().nanoTime() - expiryNanos >= 0) {
                problem = handshake();
                expiryNanos = options.scheduler().nanoTime() + MAX_AGE.toNanos();
            }
            return problem;
        } finally {
            lock.unlock();
        }
    }

    private Optional<CertificateProblem> handshake() {
        try {
            var _ = TlsHandshake.of(options, options.limits().connectTimeout()).verified(endpoint);
            return Optional.empty();
        } catch (IOException failure) {
            return CertificateProblem.of(failure);
        }
    }
}
