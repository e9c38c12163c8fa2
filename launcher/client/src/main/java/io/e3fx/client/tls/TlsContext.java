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
import javax.net.ssl.X509ExtendedTrustManager;

/** A TLS context that also reveals its certificates, which the JDK's does not. Thread-safe. */
public final class TlsContext extends SSLContext {

    private final KeyManager[] keys;
    private final X509ExtendedTrustManager verifier;
    private final List<X509Certificate> own;
    private final Optional<String> serverName;

    /** {@code own} is the client certificate followed by its chain, or empty. */
    TlsContext(
            KeyManager[] keys,
            X509ExtendedTrustManager verifier,
            List<X509Certificate> own,
            Optional<String> serverName)
            throws GeneralSecurityException {
        SSLContext context = create(keys, new ServerTrust(verifier, _ -> {}));
        super(new Delegate(context, serverName), context.getProvider(), context.getProtocol());
        this.keys = keys;
        this.verifier = verifier;
        this.own = own;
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
        return CertificateChain.of(presented, List.of(verifier.getAcceptedIssuers()));
    }

    /** Returns a copy that reports what servers present. It has no session to resume, which would hide a renewal. */
    SSLContext reportingTo(Consumer<List<X509Certificate>> listener) throws GeneralSecurityException {
        return create(keys, new ServerTrust(verifier, listener));
    }

    private static SSLContext create(KeyManager[] keys, ServerTrust trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, new TrustManager[] {trust}, null);
        return context;
    }

    private static final class Delegate extends SSLContextSpi {
        private final SSLContext context;
        private final Optional<String> serverName;

        Delegate(SSLContext context, Optional<String> serverName) {
            this.serverName = serverName;
            this.context = context;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            throw new UnsupportedOperationException("the context is already initialized");
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return context.getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return context.getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return context.getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return context.getClientSessionContext();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return context.createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            // Setting only SNI would not do: the JDK then also accepts a certificate for the host.
            return context.createSSLEngine(serverName.orElse(host), port);
        }
    }
}
