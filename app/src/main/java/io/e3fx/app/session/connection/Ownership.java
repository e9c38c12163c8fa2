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
            return ofDraftWithoutOrigin();
        }
        List<Origin> rivals =
                others().filter(other -> other.hasAllAddressesOf(typedIn)).toList();
        return own.hasAllAddressesOf(typedIn)
                ? ofDraftAtOwnAddresses(typedIn, rivals)
                : ofDraftAtOtherAddresses(typedIn, rivals);
    }

    /** Whether to offer a draft that is stored under another cluster ID. The cluster may have been restored since. */
    public boolean mayInherit(Origin typedIn) {
        return own.sharesAddress(typedIn) && ofDraft(typedIn) != Owner.ANOTHER_CONNECTION;
    }

    private Owner ofDraftWithoutOrigin() {
        if (others().findAny().isPresent()) {
            // Any other connection may lead to a cluster with the same ID.
            return Owner.UNKNOWN;
        }
        if (!earlier.stream().allMatch(own::sharesAddress)) {
            // So may an address that was used before.
            return Owner.UNKNOWN;
        }
        return Owner.THIS_CONNECTION;
    }

    private Owner ofDraftAtOtherAddresses(Origin typedIn, List<Origin> rivals) {
        if (own.isSameConnection(typedIn) || hasSameName(own, typedIn)) {
            // This connection has lost an address, and may now lead to a twin.
            return Owner.UNKNOWN;
        }
        if (rivals.isEmpty()) {
            // No other tab would ever show the draft.
            return Owner.UNKNOWN;
        }
        return Owner.ANOTHER_CONNECTION;
    }

    private Owner ofDraftAtOwnAddresses(Origin typedIn, List<Origin> rivals) {
        if (rivals.stream().anyMatch(typedIn::isSameConnection)) {
            // The draft's connection still exists, and this one only shares its addresses.
            return Owner.ANOTHER_CONNECTION;
        }
        if (mayHaveAddedTwin(typedIn)) {
            // The tab may be connected through the added address.
            return Owner.UNKNOWN;
        }
        if (own.isSameConnection(typedIn)) {
            // Both the name and the addresses match.
            return Owner.THIS_CONNECTION;
        }
        if (!rivals.isEmpty()) {
            // Any connection with these addresses may be the renamed one.
            return Owner.UNKNOWN;
        }
        if (others().anyMatch(other -> hasSameName(other, typedIn))) {
            // The draft's connection has moved, and its cluster may have moved with it.
            return Owner.UNKNOWN;
        }
        // This connection was renamed or saved since.
        return Owner.THIS_CONNECTION;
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
