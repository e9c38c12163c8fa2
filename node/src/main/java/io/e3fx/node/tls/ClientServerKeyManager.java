package io.e3fx.node.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Presents a server certificate on incoming connections, and a separate client certificate on outgoing connections. */
final class ClientServerKeyManager extends X509ExtendedKeyManager {
    /**
     * A prefix for the aliases of {@link #client}, which could otherwise collide with the aliases of {@link #server}.
     */
    private static final String CLIENT = "client ";

    private final X509ExtendedKeyManager server;
    private final X509ExtendedKeyManager client;

    ClientServerKeyManager(X509ExtendedKeyManager server, X509ExtendedKeyManager client) {
        this.server = server;
        this.client = client;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        String alias = client.chooseClientAlias(keyTypes, issuers, socket);
        return alias == null ? null : CLIENT + alias;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return server.chooseServerAlias(keyType, issuers, socket);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return alias.startsWith(CLIENT)
                ? client.getCertificateChain(alias.substring(CLIENT.length()))
                : server.getCertificateChain(alias);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return alias.startsWith(CLIENT)
                ? client.getPrivateKey(alias.substring(CLIENT.length()))
                : server.getPrivateKey(alias);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        String[] aliases = client.getClientAliases(keyType, issuers);
        return aliases == null
                ? new String[0]
                : Stream.of(aliases).map(alias -> CLIENT + alias).toArray(String[]::new);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return server.getServerAliases(keyType, issuers);
    }
}
