package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.session.connection.Address;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a cluster is production. A cluster is marked if it shares an address with one that the user marked
 * or saved as production. An equal cluster ID only makes that possible, because separate clusters that were
 * bootstrapped with the same flags have equal cluster and member IDs. All lists have the newest entry first. Immutable.
 *
 * @param addresses the addresses that the user marked
 * @param seen the clusters that have responded at marked addresses
 * @param declined the clusters that the user said are not production, although they resemble one that is
 */
public record ProductionMarks(List<Address> addresses, List<Seen> seen, List<Seen> declined) {

    static final ProductionMarks NONE = new ProductionMarks(List.of(), List.of(), List.of());

    /** The most addresses that are stored for one cluster's members, including former members. */
    private static final int MAX_MEMBERS = 32;

    /**
     * The cluster that responded at an entered address.
     *
     * @param clusterId empty if it is unknown
     * @param members the addresses at which its members were found
     */
    public record Seen(Address address, String clusterId, List<Address> members) {
        public Seen {
            members = List.copyOf(members);
        }
    }

    /** Whether a cluster is production. */
    public sealed interface Standing {
        record Marked() implements Standing {}

        /**
         * The user must decide.
         *
         * @param production the name or address of the production cluster that this one resembles
         */
        record Possible(String production) implements Standing {}

        /** There are production clusters, and the members that would identify one are not known yet. */
        record Unknown() implements Standing {}

        record Unmarked() implements Standing {}
    }

    public ProductionMarks {
        addresses = addresses.stream().distinct().limit(KnownClusters.MAX_MARKS).toList();
        seen = seen.stream().limit(KnownClusters.MAX_MARKS).toList();
        declined = declined.stream().limit(KnownClusters.MAX_MARKS).toList();
    }

    /** Decides for one cluster. A saved production connection counts even if it has never been opened. */
    public Standing standing(ClusterSighting cluster, List<Connection> saved) {
        if (addresses.stream().anyMatch(cluster::isEntered)) {
            return new Standing.Marked();
        }
        List<Address> production =
                Stream.concat(savedAddresses(saved), addresses.stream()).toList();
        if (production.isEmpty()
                || declined.stream()
                        .anyMatch(no -> cluster.isEntered(no.address()) && cluster.allowsId(no.clusterId()))) {
            return new Standing.Unmarked();
        }
        if (production.stream().anyMatch(address -> leadsTo(address, cluster))) {
            return new Standing.Marked();
        }
        if (!cluster.isPolled()) {
            return new Standing.Unknown();
        }
        return production.stream()
                .filter(address -> mayLeadTo(address, cluster))
                .findFirst()
                .<Standing>map(address ->
                        new Standing.Possible(savedName(saved, address::equals).orElse(address.text())))
                .orElseGet(Standing.Unmarked::new);
    }

    /** Decides for a connection that is not open, by its environment and its addresses. */
    public boolean isMarked(Connection connection, List<Connection> saved) {
        if (connection.kind() == Connection.Kind.PRODUCTION) {
            return true;
        }
        ClusterSighting unopened =
                new ClusterSighting(connection.form().storageKeys(), "", List.of(), List.of(), false);
        return standing(unopened, saved) instanceof Standing.Marked;
    }

    /** Returns the name of a saved production connection that leads to the cluster. */
    public Optional<String> savedName(ClusterSighting cluster, List<Connection> saved) {
        return savedName(saved, address -> leadsTo(address, cluster));
    }

    /** Marks the addresses, and forgets that the user declined to. */
    public ProductionMarks with(List<Address> marked) {
        return new ProductionMarks(
                Stream.concat(marked.stream(), addresses.stream()).toList(),
                seen,
                except(declined, no -> marked.contains(no.address())));
    }

    /** Unmarks the addresses that a saved connection has kept while it ceased to be production. */
    public ProductionMarks afterEdit(Connection old, Connection now) {
        if (old.kind() != Connection.Kind.PRODUCTION || now.kind() == Connection.Kind.PRODUCTION) {
            return this;
        }
        List<Address> removed = old.form().storageKeys().stream()
                .filter(now.form().storageKeys()::contains)
                .toList();
        return new ProductionMarks(except(addresses, removed::contains), seen, declined);
    }

    /**
     * Records the ID and the members of a cluster whose entered address is marked. A cluster that is only recognized is
     * not recorded, so that a mark cannot spread by mistake.
     */
    public ProductionMarks withMembersOf(ClusterSighting cluster) {
        ProductionMarks next = this;
        if (cluster.isPolled() && !cluster.clusterId().isEmpty()) {
            for (Address address : addresses.stream().filter(cluster::isEntered).toList()) {
                next = next.withMembersAt(address, cluster);
            }
        }
        return next;
    }

    private ProductionMarks withMembersAt(Address address, ClusterSighting cluster) {
        Predicate<Seen> isSame =
                old -> old.address().equals(address) && old.clusterId().equals(cluster.clusterId());
        List<Address> before = seen.stream()
                .filter(isSame)
                .flatMap(old -> old.members().stream())
                .toList();
        boolean isNew = seen.stream().noneMatch(isSame);
        if (!isNew && before.containsAll(cluster.located())) {
            return this;
        }
        List<Address> members = Stream.concat(cluster.located().stream(), before.stream())
                .distinct()
                .limit(MAX_MEMBERS)
                .toList();
        return new ProductionMarks(
                addresses,
                Stream.concat(Stream.of(new Seen(address, cluster.clusterId(), members)), except(seen, isSame).stream())
                        .toList(),
                except(declined, no -> isNew && cluster.isAt(no.address())));
    }

    /**
     * Removes the mark from every address that is known to lead to the cluster, except from the other addresses of
     * saved production connections. If the cluster would still be marked or offered the mark, records the refusal.
     */
    public ProductionMarks without(ClusterSighting cluster, List<Connection> saved) {
        List<Address> kept = savedAddresses(saved).toList();
        List<Address> removed = addresses.stream()
                .filter(address -> cluster.isEntered(address) || (leadsTo(address, cluster) && !kept.contains(address)))
                .toList();
        ProductionMarks rest = new ProductionMarks(
                except(addresses, removed::contains), except(seen, old -> removed.contains(old.address())), declined);
        if (rest.standing(cluster, saved) instanceof Standing.Unmarked) {
            return rest;
        }
        Stream<Seen> refusals =
                cluster.entered().stream().map(address -> new Seen(address, cluster.clusterId(), List.of()));
        return new ProductionMarks(
                rest.addresses,
                rest.seen,
                Stream.concat(refusals, declined.stream()).toList());
    }

    private boolean leadsTo(Address address, ClusterSighting cluster) {
        return cluster.isAt(address)
                || seenAt(address)
                        .anyMatch(old -> cluster.allowsId(old.clusterId())
                                && old.members().stream().anyMatch(cluster::isAt));
    }

    /** Compares the cluster IDs or, if nothing has responded at the address yet, the URLs. */
    private boolean mayLeadTo(Address address, ClusterSighting cluster) {
        return seenAt(address).findAny().isPresent()
                ? seenAt(address).anyMatch(old -> old.clusterId().equals(cluster.clusterId()))
                : cluster.mayBeAt(address);
    }

    private Stream<Seen> seenAt(Address address) {
        return seen.stream().filter(old -> old.address().equals(address));
    }

    private static Optional<String> savedName(List<Connection> saved, Predicate<Address> isWanted) {
        return production(saved)
                .filter(connection -> connection.form().storageKeys().stream().anyMatch(isWanted))
                .map(Connection::name)
                .findFirst();
    }

    private static Stream<Address> savedAddresses(List<Connection> saved) {
        return production(saved).flatMap(connection -> connection.form().storageKeys().stream());
    }

    private static Stream<Connection> production(List<Connection> saved) {
        return saved.stream().filter(connection -> connection.kind() == Connection.Kind.PRODUCTION);
    }

    private static <T> List<T> except(List<T> all, Predicate<T> isRemoved) {
        return all.stream().filter(isRemoved.negate()).toList();
    }
}
