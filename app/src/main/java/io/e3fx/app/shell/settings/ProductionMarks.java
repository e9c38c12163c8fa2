package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.session.connection.Address;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a cluster is production. A cluster is marked if it has an address that the user marked or saved as
 * production, and the ID that was seen there. Either alone only makes that possible: one port may be forwarded to
 * several clusters in turn, a restore changes the ID, and separate clusters that were bootstrapped with the same flags
 * have equal cluster and member IDs. All lists have the newest entry first. Immutable.
 *
 * @param addresses the addresses that the user marked, and the IDs of marked local clusters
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
        if (cluster.localId().isPresent() && cluster.clusterId().isEmpty() && !isMarkedLocal(cluster)) {
            // A local cluster that was marked before 1.9.0 has its mark only at its addresses.
            boolean mayBeMarked = markedAddressesOf(cluster).stream().anyMatch(address -> !isOfSaved(address, saved));
            return mayBeMarked ? new Standing.Marked() : new Standing.Unmarked();
        }
        if (!markedAddressesOf(cluster).isEmpty()) {
            return new Standing.Marked();
        }
        List<Address> production =
                Stream.concat(savedAddresses(saved), addresses.stream()).toList();
        if (production.isEmpty() || isDeclined(cluster)) {
            return new Standing.Unmarked();
        }
        if (production.stream().anyMatch(address -> leadsTo(address, cluster))) {
            return new Standing.Marked();
        }
        if (!cluster.isPolled()) {
            return cluster.localId().isPresent() ? new Standing.Unmarked() : new Standing.Unknown();
        }
        return production.stream()
                .filter(address -> mayLeadTo(address, cluster))
                .findFirst()
                .<Standing>map(address ->
                        new Standing.Possible(savedName(saved, address::equals).orElse(address.text())))
                .orElseGet(Standing.Unmarked::new);
    }

    public boolean isMarked(ClusterSighting cluster, List<Connection> saved) {
        return standing(cluster, saved) instanceof Standing.Marked;
    }

    /** Returns the name of a saved production connection that leads to the cluster. */
    public Optional<String> savedName(ClusterSighting cluster, List<Connection> saved) {
        return savedName(saved, address -> leadsTo(address, cluster));
    }

    /** Marks the addresses of a production connection. Its cluster is recorded once it has responded. */
    public ProductionMarks with(List<Address> marked) {
        return new ProductionMarks(
                Stream.concat(marked.stream(), addresses.stream()).toList(), seen, declined);
    }

    /** Marks the cluster, and forgets that the user declined to. */
    public ProductionMarks with(ClusterSighting cluster) {
        ProductionMarks next = with(cluster.entered());
        for (Address address : cluster.entered()) {
            next = next.withMembersAt(address, cluster);
        }
        return new ProductionMarks(next.addresses, next.seen, except(declined, no -> isAbout(no, cluster)));
    }

    /** Unmarks the cluster of a saved connection that has ceased to be production, at the addresses that it has kept. */
    public ProductionMarks afterEdit(Connection old, Connection now, ClusterPins pins) {
        if (old.kind() != Connection.Kind.PRODUCTION || now.kind() == Connection.Kind.PRODUCTION) {
            return this;
        }
        ClusterSighting cluster = ClusterSighting.ofClosed(old, pins);
        List<Address> kept = now.form().storageKeys();
        return unmark(
                address -> cluster.isEntered(address) && kept.stream().anyMatch(address::isSamePlace),
                each -> cluster.allowsId(each.clusterId()));
    }

    /**
     * Records the ID and the members of a cluster whose entered address is marked. A cluster that is only recognized is
     * not recorded, so that a mark cannot spread by mistake.
     */
    public ProductionMarks withMembersOf(ClusterSighting cluster) {
        if (!cluster.isPolled() || cluster.clusterId().isEmpty()) {
            return this;
        }
        List<Address> marked = markedAddressesOf(cluster);
        if (cluster.localId().isPresent()) {
            return withLocal(cluster, !marked.isEmpty());
        }
        ProductionMarks next = this;
        for (Address address : marked) {
            next = next.withMembersAt(address, cluster);
        }
        return next;
    }

    /** Records whether a mark at a local cluster's address is its own. Without a tab, its cluster ID is unknown. */
    private ProductionMarks withLocal(ClusterSighting cluster, boolean isMarked) {
        if (isMarked) {
            return addresses.containsAll(cluster.entered()) && hasSeen(cluster) ? this : with(cluster);
        }
        if (addresses.stream().noneMatch(cluster::isEntered) || isDeclined(cluster)) {
            return this;
        }
        return declining(cluster.localId().stream(), cluster);
    }

    private boolean hasSeen(ClusterSighting cluster) {
        return cluster.entered().stream()
                .allMatch(address -> withMembersAt(address, cluster).equals(this));
    }

    private ProductionMarks withMembersAt(Address address, ClusterSighting cluster) {
        Predicate<Seen> isSame =
                old -> old.address().equals(address) && old.clusterId().equals(cluster.clusterId());
        Predicate<Seen> isUnidentified =
                old -> old.address().equals(address) && old.clusterId().isEmpty();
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
                Stream.concat(
                                Stream.of(new Seen(address, cluster.clusterId(), members)),
                                except(seen, isSame.or(isUnidentified)).stream())
                        .toList(),
                except(declined, no -> isNew && cluster.isAt(no.address()) && cluster.allowsId(no.clusterId())));
    }

    /**
     * Removes the mark from every address that is known to lead to the cluster, except from the other addresses of
     * saved production connections. If the cluster would still be marked or offered the mark, records the refusal.
     */
    public ProductionMarks without(ClusterSighting cluster, List<Connection> saved) {
        List<Address> kept = savedAddresses(saved).toList();
        ProductionMarks rest = unmark(
                address -> leadsTo(address, cluster) && (cluster.isEntered(address) || !kept.contains(address)),
                old -> isOf(old, cluster));
        return rest.standing(cluster, saved) instanceof Standing.Unmarked
                ? rest
                : rest.declining(cluster.entered().stream(), cluster);
    }

    /** Forgets a deleted local cluster, so that the next one of its name does not inherit its mark. */
    public ProductionMarks withoutLocal(ClusterSighting cluster) {
        if (!isMarkedLocal(cluster)) {
            return this;
        }
        List<Address> used = seenAt(cluster.localId().orElseThrow())
                .flatMap(old -> old.members().stream())
                .toList();
        return unmark(
                address -> cluster.isEntered(address) || used.stream().anyMatch(address::isSamePlace),
                old -> isOf(old, cluster));
    }

    /** Forgets a cluster at the selected addresses. One stays marked while another cluster is known there. */
    private ProductionMarks unmark(Predicate<Address> isSelected, Predicate<Seen> isOfCluster) {
        List<Seen> others = except(seen, old -> isSelected.test(old.address()) && isOfCluster.test(old));
        Predicate<Address> isVacant =
                address -> others.stream().noneMatch(old -> old.address().equals(address));
        return new ProductionMarks(except(addresses, isSelected.and(isVacant)), others, declined);
    }

    private ProductionMarks declining(Stream<Address> places, ClusterSighting cluster) {
        Stream<Seen> refusals = places.map(address -> new Seen(address, cluster.clusterId(), List.of()));
        return new ProductionMarks(
                addresses, seen, Stream.concat(refusals, declined.stream()).toList());
    }

    /** Whether the entry is about the cluster, which may have had another ID before a restore or a reset. */
    private boolean isOf(Seen old, ClusterSighting cluster) {
        if (isMarkedLocal(cluster)) {
            return old.clusterId().equals(cluster.clusterId())
                    || seenAt(cluster.localId().orElseThrow())
                            .anyMatch(own -> own.clusterId().equals(old.clusterId()));
        }
        return cluster.environment() == Connection.Kind.PRODUCTION || cluster.allowsId(old.clusterId());
    }

    private List<Address> markedAddressesOf(ClusterSighting cluster) {
        return addresses.stream()
                .filter(address -> cluster.isEntered(address) && isExpectedAt(address, cluster))
                .toList();
    }

    /** Whether the cluster, if it is found at this production address, is the production cluster. */
    private boolean isExpectedAt(Address address, ClusterSighting cluster) {
        if (cluster.environment() == Connection.Kind.PRODUCTION || isMarkedLocal(cluster)) {
            // The mark follows the connection or the directory, also to a restored cluster.
            return true;
        }
        if (isSaidToBeNoProduction(cluster)) {
            // Only the ID can contradict the user, or a mark that was set before any ID was known.
            return seenAt(address)
                    .anyMatch(
                            old -> old.clusterId().isEmpty() || old.clusterId().equals(cluster.clusterId()));
        }
        if (cluster.clusterId().isEmpty() || seenAt(address).findAny().isEmpty()) {
            // There are no IDs to compare.
            return !isDeclined(cluster);
        }
        return seenAt(address).anyMatch(old -> cluster.allowsId(old.clusterId()));
    }

    /** Whether saved production connections account for the mark at the address, and for each cluster seen there. */
    private boolean isOfSaved(Address address, List<Connection> saved) {
        long connectionCount = production(saved)
                .filter(connection -> connection.form().storageKeys().stream().anyMatch(address::isSamePlace))
                .count();
        long clusterCount = seenAt(address).map(Seen::clusterId).distinct().count();
        return connectionCount > 0 && connectionCount >= clusterCount;
    }

    private boolean isMarkedLocal(ClusterSighting cluster) {
        return cluster.localId().filter(addresses::contains).isPresent();
    }

    private static boolean isSaidToBeNoProduction(ClusterSighting cluster) {
        return cluster.environment() == Connection.Kind.TEST || cluster.environment() == Connection.Kind.DEVELOPMENT;
    }

    private boolean isDeclined(ClusterSighting cluster) {
        return declined.stream().anyMatch(no -> isAbout(no, cluster));
    }

    private static boolean isAbout(Seen answer, ClusterSighting cluster) {
        return cluster.isEntered(answer.address()) && cluster.allowsId(answer.clusterId());
    }

    private boolean leadsTo(Address address, ClusterSighting cluster) {
        if (cluster.isAt(address)) {
            return isExpectedAt(address, cluster);
        }
        return isExpectedAt(address, cluster)
                && seenAt(address)
                        .anyMatch(old -> cluster.allowsId(old.clusterId())
                                && old.members().stream().anyMatch(cluster::isAt));
    }

    /** Compares the cluster IDs or, if nothing has responded at the address yet, the URLs. */
    private boolean mayLeadTo(Address address, ClusterSighting cluster) {
        if (seenAt(address).findAny().isEmpty()) {
            return cluster.isAt(address) || cluster.mayBeAt(address);
        }
        if (seenAt(address).anyMatch(old -> old.clusterId().equals(cluster.clusterId()))) {
            return true;
        }
        // Production may have been restored with a new ID.
        return cluster.isAt(address)
                && !isSaidToBeNoProduction(cluster)
                && cluster.localId().isEmpty();
    }

    private Stream<Seen> seenAt(Address address) {
        return seen.stream().filter(old -> old.address().isSamePlace(address));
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
