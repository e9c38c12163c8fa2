package io.e3fx.node.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Matches host names against a certificate as etcd does. */
final class CertificateName {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private CertificateName() {}

    /**
     * Returns whether the host name or IP address matches a subject alternative name. A leading {@code *.} matches one
     * label. The common name is ignored.
     */
    static boolean isIssuedFor(X509Certificate certificate, String host) throws CertificateParsingException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null) {
            return false;
        }
        String wanted = canonical(host);
        for (List<?> name : names) {
            if (!(name.get(0) instanceof Integer kind) || !(name.get(1) instanceof String text)) {
                continue;
            }
            if (kind == IP_ADDRESS && canonical(text).equals(wanted)) {
                return true;
            }
            if (kind == DNS_NAME && matches(canonical(text), wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(String pattern, String host) {
        if (!pattern.startsWith("*.")) {
            return pattern.equals(host);
        }
        int dot = host.indexOf('.');
        return dot > 0 && host.substring(dot).equals(pattern.substring(1));
    }

    private static String canonical(String host) {
        try {
            return InetAddress.ofLiteral(host).getHostAddress();
        } catch (IllegalArgumentException _) {
            return host.toLowerCase(Locale.ROOT);
        }
    }
}
