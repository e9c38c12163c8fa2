package io.e3fx.node.tls;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;

/** Selects the TLS cipher suites that a member offers. */
public final class CipherSuites {
    private CipherSuites() {}

    /**
     * Returns the configured suites plus, as in etcd, all TLS 1.3 suites. Defaults to the JDK's suites with forward
     * secrecy and authenticated encryption.
     *
     * @throws IOException with a one-line message for the user if a suite is not supported
     */
    public static List<String> of(TlsSettings settings) throws IOException {
        SSLContext java = defaultContext();
        List<String> offered = List.of(java.getDefaultSSLParameters().getCipherSuites());
        if (settings.cipherSuites().isEmpty()) {
            return offered.stream().filter(CipherSuites::isModern).toList();
        }
        Set<String> supported = Set.of(java.getSupportedSSLParameters().getCipherSuites());
        var suites = new LinkedHashSet<String>();
        for (String name : settings.cipherSuites()) {
            // etcd names the ChaCha20 suites without the _SHA256 suffix that the JDK requires.
            String known = name.endsWith("_CHACHA20_POLY1305") ? name + "_SHA256" : name;
            if (!supported.contains(known)) {
                throw new IOException("unexpected TLS cipher suite \"" + name + "\"");
            }
            suites.add(known);
        }
        offered.stream().filter(CipherSuites::isTls13).forEach(suites::add);
        return List.copyOf(suites);
    }

    private static SSLContext defaultContext() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isTls13(String suite) {
        return suite.startsWith("TLS_AES_") || suite.startsWith("TLS_CHACHA20_");
    }

    private static boolean isModern(String suite) {
        return isTls13(suite)
                || (suite.startsWith("TLS_ECDHE_") && (suite.contains("_GCM_") || suite.contains("_CHACHA20_")));
    }
}
