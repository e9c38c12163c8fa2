package io.e3fx.app.session.connection;

import io.e3fx.client.members.Hosts;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * The connection in which the user has left some work. A cluster ID does not identify it, because clusters that were
 * started with the same flags share one. Immutable.
 *
 * @param name empty for an unsaved connection
 * @param addresses its {@linkplain ConnectionSettings#storageKeys storage keys}
 */
public record Origin(String name, List<String> addresses) {

    /** For a local cluster, which its directory identifies, and for what releases up to 1.6 have stored. */
    public static final Origin NONE = new Origin("", List.of());

    public Origin {
        addresses = addresses.stream().sorted().distinct().toList();
    }

    /** Parses the comma-separated addresses of an unsaved connection. */
    public static Origin at(String addresses) {
        return new Origin("", List.of(addresses.split(",")));
    }

    public String addressList() {
        return String.join(",", addresses);
    }

    public boolean isSameConnection(Origin other) {
        return name.equals(other.name) && (sharesAddress(other) || addresses.equals(other.addresses));
    }

    public boolean sharesAddress(Origin other) {
        return other.addresses.stream().anyMatch(this::has);
    }

    boolean hasAllAddressesOf(Origin other) {
        return other.addresses.stream().allMatch(this::has);
    }

    private boolean has(String address) {
        return addresses.stream().anyMatch(own -> isSameAddress(own, address));
    }

    /** Whether two storage keys have the same host, port and tunnel, in any spelling. */
    public static boolean isSameAddress(String first, String second) {
        return first.equals(second)
                || (tunnel(first).equals(tunnel(second))
                        && endpoint(first)
                                .flatMap(one -> endpoint(second).filter(other -> Hosts.isSame(one, other)))
                                .isPresent());
    }

    private static String tunnel(String address) {
        int space = address.indexOf(' ');
        return space < 0 ? "" : address.substring(space);
    }

    /** Returns the URL of a storage key; empty if it is invalid. */
    public static Optional<Endpoint> endpoint(String address) {
        try {
            return Optional.of(Endpoint.parse(address.split(" ", 2)[0]));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
