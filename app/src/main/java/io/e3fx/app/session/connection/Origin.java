package io.e3fx.app.session.connection;

import java.util.List;

/**
 * The connection in which the user has left some work. A cluster ID does not identify it, because clusters that were
 * started with the same flags share one. Immutable.
 *
 * @param name empty for an unsaved connection
 * @param addresses its {@linkplain ConnectionSettings#storageKeys storage keys}
 */
public record Origin(String name, List<Address> addresses) {

    /** For a local cluster, which its directory identifies, and for what releases up to 1.6 have stored. */
    public static final Origin NONE = new Origin("", List.of());

    public Origin {
        addresses = addresses.stream().sorted().distinct().toList();
    }

    /** Parses the comma-separated addresses of an unsaved connection. */
    public static Origin at(String addresses) {
        return new Origin("", Address.ofTexts(List.of(addresses.split(","))));
    }

    public String addressList() {
        return Address.join(addresses);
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

    private boolean has(Address address) {
        return addresses.stream().anyMatch(address::isSamePlace);
    }
}
