package io.e3fx.app.session.connection;

import io.e3fx.app.ssh.Route;
import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.members.AddressSurveyor;
import io.e3fx.client.members.KnownMembers;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where a cluster's voters have identified themselves, apart from the entered addresses. While none of those responds,
 * these stand in for them. Another cluster may have such an address by now, so it gets only a guest's request until it
 * has revealed the same cluster ID. Immutable.
 *
 * @param byMemberId the addresses, as seen through the connection's tunnel
 * @param listed the last member list, which is shown while the cluster does not provide one
 */
public record MemberAddresses(String clusterId, Map<String, Endpoint> byMemberId, List<Member> listed) {

    public MemberAddresses {
        byMemberId = Collections.unmodifiableMap(new TreeMap<>(byMemberId));
        listed = List.copyOf(listed);
    }

    public MemberAddresses(String clusterId, Map<String, Endpoint> byMemberId) {
        this(clusterId, byMemberId, List.of());
    }

    public KnownMembers known() {
        return new KnownMembers(Optional.of(clusterId), listed, byMemberId);
    }

    /** Returns what a connection knows after a poll in which a member has responded. */
    public static MemberAddresses afterPoll(ConnectionSettings access, String clusterId, ObservedCluster view) {
        List<Member> listed = view.members().stream()
                .map(member -> new Member(
                        member.id(),
                        member.name(),
                        member.route().peerUrls(),
                        member.route().advertised(),
                        member.isLearner()))
                .toList();
        if (access.route().orElse(null) instanceof Route.Command) {
            // Any other address would bypass the tunnel.
            return new MemberAddresses(clusterId, Map.of(), listed);
        }
        Map<String, Endpoint> before = access.members()
                .filter(known -> known.clusterId.equals(clusterId))
                .map(MemberAddresses::byMemberId)
                .orElse(Map.of());
        Map<String, Endpoint> now = new TreeMap<>();
        for (ObservedMember voter : view.voters()) {
            addressOf(voter, Optional.ofNullable(before.get(voter.id())))
                    .filter(address -> !access.endpoints().contains(address))
                    .ifPresent(address -> now.put(voter.id(), address));
        }
        return new MemberAddresses(clusterId, now, listed);
    }

    private static Optional<Endpoint> addressOf(ObservedMember voter, Optional<Endpoint> before) {
        if (voter.route().kind() == MemberRoute.Kind.AMBIGUOUS) {
            // The address may lead to a cluster with the same IDs.
            return Optional.empty();
        }
        if (voter.route().kind().isShared()) {
            // A load balancer's address is not the member's own.
            return Optional.empty();
        }
        return voter.observedState().isUp() ? Optional.of(voter.address()) : before;
    }

    /**
     * Returns the settings for a short-lived client. They have the {@linkplain #standIns stand-ins}, if there are any,
     * and then accept only their cluster. Blocks.
     */
    public static ConnectionSettings reachable(ConnectionSettings access) throws InterruptedException {
        MemberAddresses known = access.members().orElse(null);
        if (known == null || known.byMemberId.isEmpty()) {
            return access;
        }
        try (ClusterClient client =
                Clients.open(access, access.optionsForAnyCluster().withLimits(AddressSurveyor.LIMITS))) {
            List<Endpoint> found = known.standIns(access, client);
            return found.isEmpty() ? access : access.withEndpoints(found).expecting(Optional.of(known.clusterId));
        }
    }

    /** Returns the addresses at which the cluster responds now; none if anything responds at an entered one. Blocks. */
    public List<Endpoint> standIns(ConnectionSettings access, ClusterClient client) throws InterruptedException {
        List<Endpoint> candidates = byMemberId.values().stream()
                .filter(access.enteredAddresses()::allows)
                .toList();
        if (candidates.isEmpty()) {
            return List.of();
        }
        if (FanOut.poll(access.scheduler(), access.endpoints(), entered -> responds(client, entered))
                .contains(true)) {
            return List.of();
        }
        return FanOut.poll(access.scheduler(), candidates, address -> verified(client, address)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean responds(ClusterClient client, Endpoint address) throws InterruptedException {
        try {
            var _ = client.guestClusterId(address);
            return true;
        } catch (EtcdException _) {
            return false;
        }
    }

    private Optional<Endpoint> verified(ClusterClient client, Endpoint address) throws InterruptedException {
        try {
            return client.guestClusterId(address).filter(clusterId::equals).map(_ -> address);
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }
}
