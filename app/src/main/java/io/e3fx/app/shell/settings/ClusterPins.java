package io.e3fx.app.shell.settings;

import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.Origin;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cluster that each saved connection has opened, and where its members were. That is no part of the connection, so
 * that no copy or export inherits it. Immutable.
 *
 * @param all at most one for each name
 * @param members also of unsaved tabs. They hold only for exactly the addresses and the tunnel with which they were found.
 */
public record ClusterPins(List<Pin> all, Map<Origin, MemberAddresses> members) {
    public static final ClusterPins NONE = new ClusterPins(List.of(), Map.of());

    /** A connection, with the addresses at which it has found the cluster with this etcd ID. */
    public record Pin(Origin connection, String clusterId) {}

    public ClusterPins {
        all = List.copyOf(all);
        members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
    }

    public Optional<MemberAddresses> membersOf(Origin connection) {
        return Optional.ofNullable(members.get(connection));
    }

    public ClusterPins withMembers(Origin connection, Optional<MemberAddresses> found) {
        Map<Origin, MemberAddresses> next = new LinkedHashMap<>(members);
        next.compute(
                connection,
                (_, _) -> found.filter(known -> !known.byMemberId().isEmpty()).orElse(null));
        return new ClusterPins(all, next);
    }

    ClusterPins withMembersOnlyOf(Predicate<Origin> isKept) {
        Map<Origin, MemberAddresses> next = new LinkedHashMap<>(members);
        next.keySet().removeIf(isKept.negate());
        return new ClusterPins(all, next);
    }

    /** Returns the cluster's ID; empty if the connection was never opened, or all its addresses have been replaced. */
    public Optional<String> idOf(Origin connection) {
        return all.stream()
                .filter(pin -> pin.connection().isSameConnection(connection))
                .map(Pin::clusterId)
                .findFirst();
    }

    /**
     * Replaces or removes the ID of a connection, and forgets the members of any other cluster. An unnamed connection
     * stands for its address, so it never has an ID.
     */
    public ClusterPins with(Origin connection, Optional<String> clusterId) {
        ClusterPins current = withMembers(
                connection, membersOf(connection).filter(known -> clusterId.equals(Optional.of(known.clusterId()))));
        if (connection.name().isEmpty()) {
            return current;
        }
        Stream<Pin> others = all.stream().filter(pin -> !pin.connection().name().equals(connection.name()));
        return new ClusterPins(
                Stream.concat(others, clusterId.map(id -> new Pin(connection, id)).stream())
                        .toList(),
                current.members);
    }

    public ClusterPins afterEdit(Origin old, Origin now) {
        Optional<Pin> pin = all.stream()
                .filter(each -> each.connection().name().equals(old.name()))
                .findFirst();
        Origin found = pin.map(Pin::connection).orElse(now);
        // Until the connection has opened a new address, going back to the old one restores the protection.
        Origin place = now.sharesAddress(found) ? now : new Origin(now.name(), found.addresses());
        return with(old, Optional.empty())
                .with(place, pin.map(Pin::clusterId))
                .withMembers(now, membersOf(old).filter(_ -> now.addresses().equals(old.addresses())));
    }
}
