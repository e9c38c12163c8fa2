package io.e3fx.node.tls;

import io.e3fx.node.tls.TlsSettings.Certificates;
import java.io.IOException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Server-side TLS for client connections. Changes to the files apply to new connections. Thread-safe. */
public final class ServerTls {
    private final TlsSettings settings;
    private final Reloaded<SSLContext> context;
    private final String[] cipherSuites;

    private ServerTls(TlsSettings settings) throws IOException {
        this.settings = settings;
        this.context = new Reloaded<>(
                TlsCredentials.paths(settings),
                () -> TlsCredentials.read(settings, _ -> {}).newContext());
        this.cipherSuites = CipherSuites.of(settings).toArray(String[]::new);
    }

    /**
     * Loads the certificates and the key.
     *
     * @throws IOException with a one-line message for the user if a file is unreadable or the key does not match the
     *     certificate
     */
    public static ServerTls open(TlsSettings settings) throws IOException {
        return new ServerTls(settings);
    }

    /** {@return a server-mode engine for a new connection} */
    public SSLEngine newEngine() {
        SSLEngine engine = context.value().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(settings.clients().certificates() != Certificates.NOT_REQUESTED);
        engine.setEnabledProtocols(settings.versions().protocols().toArray(String[]::new));
        engine.setEnabledCipherSuites(cipherSuites);
        return engine;
    }

    /** {@return whether the common name of a client certificate identifies a user} */
    public boolean authenticatesUsers() {
        return settings.clients().certificates() == Certificates.NAMES_USER;
    }
}
