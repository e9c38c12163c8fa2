package io.e3fx.client.members;

import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Map;

/**
 * The addresses that the user gave for a cluster.
 *
 * @param mapped the reachable endpoint for each advertised endpoint
 */
public record EnteredAddresses(List<Endpoint> endpoints, Map<Endpoint, Endpoint> mapped) {

    /** Whether requests may be sent to this endpoint. A TLS connection is never downgraded to an advertised http URL. */
    public boolean allows(Endpoint member) {
        return member.isSecure() || !endpoints.stream().allMatch(Endpoint::isSecure);
    }
}
