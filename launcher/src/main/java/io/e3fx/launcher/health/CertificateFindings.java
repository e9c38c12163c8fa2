package io.e3fx.launcher.health;

import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.tls.Validity;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.CertificateProblem.Role;
import io.e3fx.launcher.health.Finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the findings about certificates, with at most one expiry for each role. Used once, by one thread.
 *
 * <p>Only the dates of a peer certificate are checked, because a client cannot see which CAs and names the peers
 * accept. No finding says that a peer certificate could not be read.
 */
final class CertificateFindings {

    private static final Duration EXPIRY_WARNING = Duration.ofDays(30);
    private static final Duration EXPIRY_CRITICAL = Duration.ofDays(7);

    /** A new certificate may seem not yet valid for this long, because this computer's clock is behind. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    /** The issuers of certificates from {@code --peer-auto-tls}, which peers do not verify. */
    private static final Set<String> AUTO_TLS = Set.of("O=etcd", "O=e3fx");

    private final Instant now;
    private final Map<Role, Finding.Certificate> expiries = new EnumMap<>(Role.class);
    private final List<Finding> rejections = new ArrayList<>();

    private CertificateFindings(Instant now) {
        this.now = now;
    }

    static Stream<Finding> of(Observations seen) {
        CertificateFindings found = new CertificateFindings(seen.now());
        for (ObservedMember member : seen.cluster().members()) {
            MemberCertificates known =
                    seen.facts().getOrDefault(member.id(), MemberFacts.NONE).certificates();
            known.server().ifPresent(server -> found.addServer(member, server));
            known.peer().ifPresent(peer -> found.addPeer(member.name(), peer));
        }
        seen.clientCertificate()
                .ifPresent(client -> found.addChain(Role.CLIENT, client.leaf().subject(), client));
        return Stream.concat(found.expiries.values().stream(), found.rejections.stream());
    }

    static boolean reportsPeer(CertificateChain chain, Instant at) {
        CertificateFindings found = new CertificateFindings(at);
        found.addPeer("", chain);
        return !found.expiries.isEmpty();
    }

    private void addServer(ObservedMember member, TlsHandshake.Presented server) {
        // A handshake does not say which member has responded at a shared address.
        boolean isShared =
                member.route().kind().isShared() && member.clientUrl().isPresent();
        addChain(Role.SERVER, isShared ? member.address().authority() : member.name(), server.chain());
        if (!member.observedState().isUp()) {
            server.problem()
                    .filter(problem -> !(problem instanceof CertificateProblem.NotValid))
                    .ifPresent(problem -> rejections.add(new Finding.HandshakeFails(member.name(), problem.text())));
        }
    }

    private void addPeer(String member, CertificateChain chain) {
        String issuer = chain.leaf().issuer();
        boolean isAutoTls =
                AUTO_TLS.contains(issuer) && issuer.equals(chain.leaf().subject());
        if (!isAutoTls) {
            addChain(Role.PEER, member, chain);
        }
    }

    private void addChain(Role role, String name, CertificateChain chain) {
        add(role, name, chain.leaf().validity());
        chain.cas().forEach(ca -> add(Role.CA, ca.subject(), ca.validity()));
    }

    private void add(Role role, String name, Validity validity) {
        severity(validity)
                .ifPresent(severity -> expiries.merge(
                        role,
                        new Finding.Certificate(role, List.of(name), validity, severity),
                        CertificateFindings::merge));
    }

    private static Finding.Certificate merge(Finding.Certificate a, Finding.Certificate b) {
        Finding.Certificate worst = Collections.min(
                List.of(a, b),
                Comparator.comparing(Finding.Certificate::severity)
                        .thenComparing(one -> one.validity().notAfter()));
        List<String> names =
                Stream.concat(a.names().stream(), b.names().stream()).distinct().toList();
        return new Finding.Certificate(a.role(), names, worst.validity(), worst.severity());
    }

    /**
     * Short-lived certificates get shorter warning thresholds. Otherwise a certificate that is renewed daily would always be reported as expiring.
     */
    private Optional<Severity> severity(Validity validity) {
        Duration lifetime = Duration.between(validity.notBefore(), validity.notAfter());
        Duration left = Duration.between(now, validity.notAfter());
        boolean isImminent = left.compareTo(EXPIRY_CRITICAL) <= 0 && left.compareTo(lifetime.dividedBy(10)) <= 0;
        if (isImminent || validity.notBefore().isAfter(now.plus(MAX_CLOCK_SKEW))) {
            return Optional.of(Severity.CRITICAL);
        }
        boolean isNear = left.compareTo(EXPIRY_WARNING) <= 0 && left.compareTo(lifetime.dividedBy(5)) <= 0;
        return isNear ? Optional.of(Severity.WARNING) : Optional.empty();
    }
}
