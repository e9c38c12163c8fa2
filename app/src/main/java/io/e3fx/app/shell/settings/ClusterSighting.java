package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a page knows about the identity of its cluster. Immutable.
 *
 * @param entered the addresses that the user entered
 * @param clusterId etcd's cluster ID; empty before the first response, unless the connection remembers it
 * @param located the addresses at which the app has found members, and which it therefore uses as this cluster
 * @param advertised the members' client and peer URLs, which may lead elsewhere
 * @param isPolled whether the member list has been read, or the cluster responds but does not return it
 * @param environment what the user has said about the connection
 * @param localId stands for a local cluster, whose addresses and cluster ID can change
 */
public record ClusterSighting(
        List<Address> entered,
        String clusterId,
        List<Address> located,
        List<Address> advertised,
        boolean isPolled,
        Connection.Kind environment,
        Optional<Address> localId) {

    public ClusterSighting {
        entered = Stream.concat(entered.stream(), localId.stream()).distinct().toList();
        located = List.copyOf(located);
        advertised = List.copyOf(advertised);
    }

    /** Describes a connection that has no tab. */
    public static ClusterSighting ofClosed(Connection connection, ClusterPins pins) {
        return new ClusterSighting(
                connection.form().storageKeys(),
                pins.idOf(connection.origin()).orElse(""),
                List.of(),
                List.of(),
                false,
                connection.kind(),
                Optional.empty());
    }

    /** Describes a local cluster that has no tab. */
    public static ClusterSighting ofClosed(String localId, List<Endpoint> endpoints) {
        return new ClusterSighting(
                endpoints.stream().map(endpoint -> Address.of(endpoint, "")).toList(),
                "",
                List.of(),
                List.of(),
                false,
                Connection.Kind.OTHER,
                Optional.of(new Address(localId)));
    }

    static ClusterSighting of(
            ConnectionSettings access, Connection.Kind environment, Optional<String> clusterId, ObservedCluster seen) {
        List<ObservedMember> members = seen.members();
        Stream<URI> located = members.stream().flatMap(member -> member.clientUrl().stream());
        Stream<URI> advertised = members.stream()
                .flatMap(member ->
                        Stream.concat(member.route().advertised().stream(), member.route().peerUrls().stream()));
        return new ClusterSighting(
                access.current().storageKeys(),
                clusterId.or(access::expectedId).orElse(""),
                located.map(url -> new Address(url + access.tunnelSuffix())).toList(),
                advertised.map(url -> new Address(url + access.tunnelSuffix())).toList(),
                !members.isEmpty() || (clusterId.isPresent() && seen.failure().isPresent()),
                environment,
                access.localId().map(Address::new));
    }

    /** Whether the address was entered, in any spelling. */
    boolean isEntered(Address address) {
        return entered.stream().anyMatch(address::isSamePlace);
    }

    /** Whether the address is known to lead to this cluster. */
    boolean isAt(Address address) {
        return isEntered(address) || located.stream().anyMatch(address::isSamePlace);
    }

    /**
     * Whether a member names the address's host, so that the address may lead to this cluster through another port or
     * tunnel. A loopback host says too little, unless the port and the tunnel match too.
     */
    boolean mayBeAt(Address address) {
        Optional<String> host = address.endpoint().map(Endpoint::host).filter(name -> !Hosts.isRelative(name));
        return advertised.stream()
                .anyMatch(url -> url.isSamePlace(address)
                        || url.endpoint()
                                .flatMap(own -> host.filter(own.host()::equalsIgnoreCase))
                                .isPresent());
    }

    /** Whether this can be the cluster with the given ID, because the IDs are equal or one of them is unknown. */
    boolean allowsId(String other) {
        return clusterId.isEmpty() || other.isEmpty() || clusterId.equals(other);
    }
}
