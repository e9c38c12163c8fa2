package io.e3fx.app.session.connection;

import io.e3fx.client.transport.Endpoint;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Maps advertised member URLs to reachable addresses, for members behind a tunnel or in a container. Immutable.
 *
 * @param reachable the reachable endpoint for each advertised endpoint
 */
public record AddressMap(Map<Endpoint, Endpoint> reachable) {

    /** The empty map, with which members are reached at the URLs that they advertise. */
    public static final AddressMap NONE = new AddressMap(Map.of());

    public AddressMap {
        reachable = Map.copyOf(reachable);
    }

    @Override
    public String toString() {
        return reachable.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .sorted()
                .collect(Collectors.joining(","));
    }
}
