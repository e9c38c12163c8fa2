package io.e3fx.client.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;

/** The validity period of a certificate. */
public record Validity(Instant notBefore, Instant notAfter) {

    public static Validity of(X509Certificate certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }
}
