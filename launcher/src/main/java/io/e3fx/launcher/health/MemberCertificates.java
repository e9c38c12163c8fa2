package io.e3fx.launcher.health;

import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.MemberLocator;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The certificates that a member has presented. Each is empty if it could not be read.
 *
 * @param peerReadAt when the peer port was last tried
 */
public record MemberCertificates(
        Optional<TlsHandshake.Presented> server, Optional<CertificateChain> peer, Instant peerReadAt) {

    public static final MemberCertificates NONE =
            new MemberCertificates(Optional.empty(), Optional.empty(), Instant.MIN);

    /** The time between handshakes at a peer port. It is long because etcd logs a warning for each. */
    private static final Duration PEER_INTERVAL = Duration.ofHours(6);

    private static final Duration PEER_INTERVAL_IN_DOUBT = Duration.ofMinutes(15);

    /** A certificate is read again this long before it would be reported, because it may have been renewed. */
    private static final Duration LOOKAHEAD = Duration.ofMinutes(1);

    boolean isPeerDue(Instant now) {
        boolean isInDoubt = peer.isEmpty() || CertificateFindings.reportsPeer(peer.get(), now.plus(LOOKAHEAD));
        return !now.isBefore(peerReadAt.plus(isInDoubt ? PEER_INTERVAL_IN_DOUBT : PEER_INTERVAL));
    }

    /**
     * Returns the member's https peer URL, if it is on the host at which the member was located, and that host does not map ports. From here, any other peer URL may lead to another machine.
     */
    static Optional<Endpoint> peerAddress(ObservedMember member) {
        if (member.clientUrl().isEmpty() || member.route().kind() != MemberRoute.Kind.ADVERTISED) {
            return Optional.empty();
        }
        Endpoint located = new Endpoint(member.clientUrl().get());
        if (MemberLocator.endpoints(member.route().advertised()).stream()
                .noneMatch(url -> MemberLocator.isDirect(url, located))) {
            return Optional.empty();
        }
        return MemberLocator.endpoints(member.route().peerUrls()).stream()
                .filter(Endpoint::isSecure)
                .filter(url -> Hosts.isSame(url, Endpoint.parse(located.host() + ":" + url.port())))
                .findFirst();
    }
}
