package io.e3fx.client.tls;

import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.CertificateProblem.Role;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A certificate and the CA certificates that it depends on. Immutable.
 *
 * @param cas its issuer first; ends before the root if that is neither presented nor trusted
 */
public record CertificateChain(Link leaf, List<Link> cas) {

    /** One certificate, with the distinguished names of its subject and issuer. */
    public record Link(String subject, String issuer, Validity validity) {

        static Link of(X509Certificate certificate) {
            return new Link(
                    printable(certificate.getSubjectX500Principal().getName()),
                    printable(certificate.getIssuerX500Principal().getName()),
                    Validity.of(certificate));
        }

        private Optional<CertificateProblem> problem(Role role, Instant now) {
            if (now.isAfter(validity.notAfter())) {
                return Optional.of(new CertificateProblem.NotValid(role, subject, true, validity.notAfter()));
            }
            return now.isBefore(validity.notBefore())
                    ? Optional.of(new CertificateProblem.NotValid(role, subject, false, validity.notBefore()))
                    : Optional.empty();
        }
    }

    /**
     * Follows the signatures from the first presented certificate. Other certificates are ignored, such as an old CA that remains in a bundle after a rotation.
     */
    static CertificateChain of(List<X509Certificate> presented, List<X509Certificate> trusted) {
        List<X509Certificate> path = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(presented.getFirst());
        while (next.isPresent() && !path.contains(next.get())) {
            X509Certificate last = next.get();
            path.add(last);
            if (isSignedBy(last, last)) {
                break;
            }
            next = issuer(last, trusted).or(() -> issuer(last, presented));
        }
        return new CertificateChain(
                Link.of(path.getFirst()), path.stream().skip(1).map(Link::of).toList());
    }

    /** A CA that was renewed with its old key has several certificates, of which the last to expire counts. */
    private static Optional<X509Certificate> issuer(X509Certificate certificate, List<X509Certificate> candidates) {
        return candidates.stream()
                .filter(ca -> isSignedBy(certificate, ca))
                .max(Comparator.comparing(ca -> Validity.of(ca).notAfter()));
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate ca) {
        if (!certificate.getIssuerX500Principal().equals(ca.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** Names come from a server that may be untrusted, and are printed to terminals. */
    static String printable(String name) {
        return name.replaceAll("\\p{Cc}", "?");
    }

    /** Reports the first certificate that is outside its validity period. */
    Optional<CertificateProblem> problem(Role leafRole, Instant now) {
        return leaf.problem(leafRole, now)
                .or(() -> cas.stream()
                        .flatMap(ca -> ca.problem(Role.CA, now).stream())
                        .findFirst());
    }
}
