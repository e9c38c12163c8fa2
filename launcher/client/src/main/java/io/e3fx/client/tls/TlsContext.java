package io.e3fx.client.tls;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.CertificateProblem.Role;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context that also reveals its certificates, which the JDK's does not. Each new connection reads the files again.
 * Thread-safe.
 */
public final class TlsContext extends SSLContext {

    private final RenewedFiles files;
    private final Optional<String> serverName;

    TlsContext(RenewedFiles files, Optional<String> serverName) {
        SSLContext first = files.last().context();
        super(new Delegate(files, serverName), first.getProvider(), first.getProtocol());
        this.files = files;
        this.serverName = serverName;
    }

    /** Returns the context of the options, if it was read from {@link TlsFiles}. */
    public static Optional<TlsContext> of(ClientOptions options) {
        return options.tls().filter(TlsContext.class::isInstance).map(TlsContext.class::cast);
    }

    /** Returns the name that replaces a server's host in the handshake. Engines use it; a socket must be created with it. */
    Optional<String> serverName() {
        return serverName;
    }

    /** Returns the common name of the client certificate; empty if there is none. */
    public Optional<String> commonName() {
        List<X509Certificate> own = files.last().own();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        try {
            return new LdapName(own.getFirst().getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .reduce((_, last) -> last);
        } catch (InvalidNameException e) {
            throw new IllegalStateException("the JDK has formatted an invalid name", e);
        }
    }

    /** Returns the client certificate with its CAs; empty if none is configured. */
    public Optional<CertificateChain> clientChain() {
        List<X509Certificate> own = files.last().own();
        return own.isEmpty() ? Optional.empty() : Optional.of(chain(own));
    }

    /**
     * Reports a client certificate or CA that is outside its validity period, if the failure can be a server's rejection of it. The server's alert often gives no reason, and in TLS 1.3 it may be lost with the connection.
     */
    public Optional<CertificateProblem> clientProblem(Throwable failure, Instant now) {
        boolean mayBeRejection = CertificateProblem.of(failure)
                .map(CertificateProblem.ClientRejected.class::isInstance)
                .orElseGet(() -> FailureText.causeOfTransfer(failure) == FailureCause.CONNECTION_CLOSED);
        return mayBeRejection ? clientChain().flatMap(chain -> chain.problem(Role.CLIENT, now)) : Optional.empty();
    }

    CertificateChain chain(List<X509Certificate> presented) {
        return CertificateChain.of(presented, List.of(files.last().verifier().getAcceptedIssuers()));
    }

    /** Returns a copy that reports what servers present. It has no session to resume, which would hide a renewal. */
    SSLContext reportingTo(Consumer<List<X509Certificate>> listener) throws GeneralSecurityException {
        RenewedFiles.Parsed now = files.read();
        return create(now.keys(), new ServerTrust(now.verifier(), listener));
    }

    static SSLContext create(List<KeyManager> keys, ServerTrust trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.toArray(KeyManager[]::new), new TrustManager[] {trust}, null);
        return context;
    }

    private static final class Delegate extends SSLContextSpi {
        private final RenewedFiles files;
        private final Optional<String> serverName;

        Delegate(RenewedFiles files, Optional<String> serverName) {
            this.serverName = serverName;
            this.files = files;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            throw new UnsupportedOperationException("the context is already initialized");
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return files.read().context().getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return files.read().context().getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return files.last().context().getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return files.last().context().getClientSessionContext();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return files.read().context().createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            // Setting only SNI would not do: the JDK then also accepts a certificate for the host.
            return files.read().context().createSSLEngine(serverName.orElse(host), port);
        }
    }
}
