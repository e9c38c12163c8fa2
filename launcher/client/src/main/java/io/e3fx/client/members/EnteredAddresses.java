package io.e3fx.client.members;

import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Map;

/**
 * The addresses that the user gave for a cluster.
 *
 * <p>Discovered members receive the credentials, as with etcdctl. {@link #allows} keeps a member list from causing a
 * password to be sent unencrypted.
 *
 * @param mapped the reachable endpoint for each advertised endpoint
 */
public record EnteredAddresses(List<Endpoint> endpoints, Map<Endpoint, Endpoint> mapped) {

    /**
     * Returns whether requests may be sent to this endpoint. If the user entered only https addresses, an http URL that
     * a member advertises is not allowed.
     */
    public boolean allows(Endpoint member) {
        return member.isSecure() || !endpoints.stream().allMatch(Endpoint::isSecure);
    }
}
