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
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
     * Returns the member's https peer URL, if it is on the host at which the member was located, and that host does not
     * map ports. From here, any other peer URL may lead to another machine.
     *
     * @param directPeers the results for other members. They show that a member that has never responded is on the
     *     host that it advertises.
     */
    static Optional<Endpoint> peerAddress(ObservedMember member, Set<Endpoint> directPeers) {
        if (member.route().kind() != MemberRoute.Kind.ADVERTISED) {
            return Optional.empty();
        }
        List<Endpoint> advertised = MemberLocator.endpoints(member.route().advertised());
        List<Endpoint> hosts;
        if (member.clientUrl().isPresent()) {
            Endpoint located = new Endpoint(member.clientUrl().get());
            boolean isDirect = advertised.stream().anyMatch(url -> MemberLocator.isDirect(url, located));
            hosts = isDirect ? List.of(located) : List.of();
        } else {
            hosts = advertised.stream()
                    .filter(url ->
                            directPeers.stream().anyMatch(peer -> !Hosts.isRelative(url.host()) || isOnHost(url, peer)))
                    .toList();
        }
        return MemberLocator.endpoints(member.route().peerUrls()).stream()
                .filter(Endpoint::isSecure)
                .filter(url -> hosts.stream().anyMatch(host -> isOnHost(url, host)))
                .findFirst();
    }

    private static boolean isOnHost(Endpoint url, Endpoint other) {
        return Hosts.isSame(url, Endpoint.parse(other.host() + ":" + url.port()));
    }
}
