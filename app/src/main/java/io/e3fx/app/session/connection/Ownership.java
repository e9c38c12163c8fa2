package io.e3fx.app.session.connection;

import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether what is stored under a tab's cluster ID belongs to that tab. It needs no response from another
 * cluster, so the order in which tabs connect does not matter. Immutable.
 *
 * @param own the tab's connection, which the lists may contain too
 * @param open the connections that have a tab, or are still being reopened
 * @param earlier other addresses that the app remembers, also those of deleted connections
 */
public record Ownership(Origin own, List<Origin> saved, List<Origin> open, List<Origin> earlier) {

    /** A local cluster owns everything under its storage ID. */
    public static final Ownership LOCAL = new Ownership(Origin.NONE, List.of(), List.of(), List.of());

    public enum Owner {
        THIS_CONNECTION,
        ANOTHER_CONNECTION,
        /** Only the user can tell. */
        UNKNOWN
    }

    public Owner ofDraft(Origin typedIn) {
        if (typedIn.equals(Origin.NONE)) {
            boolean isOnlyConnection =
                    others().findAny().isEmpty() && earlier.stream().allMatch(own::sharesAddress);
            return isOnlyConnection ? Owner.THIS_CONNECTION : Owner.UNKNOWN;
        }
        List<Origin> rivals =
                others().filter(other -> other.hasAllAddressesOf(typedIn)).toList();
        if (!own.hasAllAddressesOf(typedIn)) {
            boolean hasLostAddress = own.isSameConnection(typedIn) || hasSameName(own, typedIn);
            return hasLostAddress || rivals.isEmpty() ? Owner.UNKNOWN : Owner.ANOTHER_CONNECTION;
        }
        if (rivals.stream().anyMatch(typedIn::isSameConnection)) {
            return Owner.ANOTHER_CONNECTION;
        }
        boolean isRenamed = rivals.isEmpty() && others().noneMatch(other -> hasSameName(other, typedIn));
        boolean isOwn = own.isSameConnection(typedIn) || isRenamed;
        return isOwn && !mayHaveAddedTwin(typedIn) ? Owner.THIS_CONNECTION : Owner.UNKNOWN;
    }

    /** Whether a saved or open connection has one of these addresses, and this tab has none. */
    public boolean isUsedElsewhere(Origin place) {
        return !own.sharesAddress(place) && others().anyMatch(place::sharesAddress);
    }

    /** Whether another tab has one of these addresses, and this tab has none. */
    public boolean isOpenElsewhere(Origin place) {
        return !own.sharesAddress(place) && open.stream().anyMatch(place::sharesAddress);
    }

    /** Whether an address that was added since is that of a separate saved connection. */
    private boolean mayHaveAddedTwin(Origin before) {
        return saved.stream().anyMatch(other -> other.sharesAddress(own) && !other.sharesAddress(before));
    }

    private Stream<Origin> others() {
        return Stream.concat(saved.stream(), open.stream()).filter(other -> !other.isSameConnection(own));
    }

    private static boolean hasSameName(Origin one, Origin other) {
        return !one.name().isEmpty() && one.name().equals(other.name());
    }
}
