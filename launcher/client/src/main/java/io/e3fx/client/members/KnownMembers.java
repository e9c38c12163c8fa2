package io.e3fx.client.members;

import io.e3fx.client.cluster.Member;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster's members when they were last listed. Immutable.
 *
 * @param addresses where members have identified themselves, by ID
 */
public record KnownMembers(Optional<String> clusterId, List<Member> members, Map<String, Endpoint> addresses) {

    public static final KnownMembers NONE = new KnownMembers(Optional.empty(), List.of(), Map.of());

    public KnownMembers {
        members = List.copyOf(members);
        addresses = Map.copyOf(addresses);
    }
}
