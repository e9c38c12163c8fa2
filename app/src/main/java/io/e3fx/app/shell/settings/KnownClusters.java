package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.RecentCluster;
import io.e3fx.app.keys.tabs.OpenTabs;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the app remembers about clusters between runs. Immutable.
 *
 * @param connections the saved connections, with unique names
 * @param open the open cluster tabs, from left to right
 * @param recent recently used unsaved clusters, most recent first
 * @param tabs the keys that are open in tabs, by cluster ID, most recently used cluster first
 * @param production the clusters marked as production
 * @param marks the bookmarked and watched paths, by cluster ID, most recently changed first
 * @param keyspaces the keyspace that the user last selected or signed in to; each cluster is identified by its first
 *     address, or by its local ID
 * @param browsing the expanded directories and the columns, by cluster ID, most recently changed first
 */
public record KnownClusters(
        List<Connection> connections,
        List<OpenCluster> open,
        List<RecentCluster> recent,
        Map<String, OpenTabs> tabs,
        ProductionMarks production,
        Map<String, Marks> marks,
        Map<String, ApiVersion> keyspaces,
        Map<String, Browsing> browsing,
        ClusterPins pins) {

    /**
     * The bookmarked and watched paths of one cluster. Immutable.
     *
     * @param watched the paths for which the user is notified of changes by other clients
     */
    public record Marks(List<TreePath> bookmarks, List<TreePath> watched) {

        static final Marks NONE = new Marks(List.of(), List.of());

        public Marks {
            bookmarks = List.copyOf(bookmarks);
            watched = List.copyOf(watched);
        }

        Marks and(Marks other) {
            return new Marks(union(bookmarks, other.bookmarks), union(watched, other.watched));
        }

        private static List<TreePath> union(List<TreePath> first, List<TreePath> second) {
            return Stream.concat(first.stream(), second.stream()).distinct().toList();
        }
    }

    /**
     * The number of clusters whose tabs are remembered, more than a user is likely to return to. The least recently
     * used cluster is evicted first.
     */
    static final int MAX_CLUSTERS = 20;

    private static final int MAX_RECENT = 6;

    /**
     * The size limit of {@code production}, {@code keyspaces} and {@code marks}. It is generous, because the user created those
     * entries by hand and would miss an evicted one.
     */
    static final int MAX_MARKS = 200;

    public KnownClusters {
        connections = connections.stream().map(Connection::withoutPasswords).toList();
        open = List.copyOf(open);
        recent = List.copyOf(recent);
        tabs = Collections.unmodifiableMap(new LinkedHashMap<>(tabs));
        marks = Collections.unmodifiableMap(new LinkedHashMap<>(marks));
        keyspaces = Collections.unmodifiableMap(new LinkedHashMap<>(keyspaces));
        browsing = Collections.unmodifiableMap(new LinkedHashMap<>(browsing));
    }

    static KnownClusters none() {
        return new KnownClusters(
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                ProductionMarks.NONE,
                Map.of(),
                Map.of(),
                Map.of(),
                ClusterPins.NONE);
    }

    KnownClusters with(List<Connection> saved) {
        return new KnownClusters(saved, open, recent, tabs, production, marks, keyspaces, browsing, pins);
    }

    /** Returns the connections with which the tabs reopen, from left to right. */
    public List<Connection> openConnections() {
        return open.stream().flatMap(tab -> tab.resolve(connections).stream()).toList();
    }

    KnownClusters withOpen(List<OpenCluster> pages) {
        KnownClusters next =
                new KnownClusters(connections, pages, recent, tabs, production, marks, keyspaces, browsing, pins);
        // Once its tab is closed, an address no longer stands for that cluster.
        List<Origin> inUse = next.originsInUse();
        return next.with(pins.withMembersOnlyOf(origin -> !origin.name().isEmpty() || inUse.contains(origin)));
    }

    /** Records the keyspace that the user selected at this address. */
    KnownClusters withKeyspace(String address, ApiVersion api) {
        return withKeyspaces(putFirst(keyspaces, address, api, false, MAX_MARKS));
    }

    KnownClusters withoutKeyspace(String address) {
        return withKeyspaces(putFirst(keyspaces, address, ApiVersion.V3, true, MAX_MARKS));
    }

    private KnownClusters withKeyspaces(Map<String, ApiVersion> next) {
        return new KnownClusters(connections, open, recent, tabs, production, marks, next, browsing, pins);
    }

    List<String> lastUsedWith(ApiVersion api) {
        return keyspaces.keySet().stream()
                .filter(id -> keyspaces.get(id) == api)
                .toList();
    }

    /** Puts the cluster first in the recent list, in place of the rows that have one of its addresses. */
    KnownClusters withRecent(RecentCluster cluster) {
        List<RecentCluster> next = new ArrayList<>(recent);
        next.removeIf(other -> other.origin().sharesAddress(cluster.origin()));
        next.addFirst(cluster);
        return withRecent(next);
    }

    KnownClusters withoutRecent(RecentCluster cluster) {
        return withRecent(
                recent.stream().filter(other -> !other.equals(cluster)).toList());
    }

    private KnownClusters withRecent(List<RecentCluster> next) {
        return new KnownClusters(
                connections,
                open,
                next.subList(0, Math.min(next.size(), MAX_RECENT)),
                tabs,
                production,
                marks,
                keyspaces,
                browsing,
                pins);
    }

    /** Records which keys of a cluster are open in tabs, and marks that cluster as the most recently used. */
    KnownClusters with(String clusterId, OpenTabs keys) {
        Map<String, OpenTabs> next =
                putFirst(tabs, clusterId, keys, keys.paths().isEmpty(), MAX_CLUSTERS);
        return new KnownClusters(connections, open, recent, next, production, marks, keyspaces, browsing, pins);
    }

    KnownClusters with(ClusterPins next) {
        return new KnownClusters(connections, open, recent, tabs, production, marks, keyspaces, browsing, next);
    }

    /** Omits what belongs to a deleted connection without a tab. */
    ClusterPins pinsInUse() {
        List<Origin> inUse = originsInUse();
        List<String> names = inUse.stream().map(Origin::name).toList();
        List<ClusterPins.Pin> kept = pins.all().stream()
                .filter(pin -> names.contains(pin.connection().name()))
                .toList();
        return new ClusterPins(kept, pins.members()).withMembersOnlyOf(inUse::contains);
    }

    private List<Origin> originsInUse() {
        return Stream.concat(connections.stream(), openConnections().stream())
                .map(Connection::origin)
                .toList();
    }

    KnownClusters with(ProductionMarks next) {
        return new KnownClusters(connections, open, recent, tabs, next, marks, keyspaces, browsing, pins);
    }

    KnownClusters with(String clusterId, Browsing now) {
        Map<String, Browsing> next = putFirst(browsing, clusterId, now, now.equals(Browsing.NONE), MAX_CLUSTERS);
        return new KnownClusters(connections, open, recent, tabs, production, marks, keyspaces, next, pins);
    }

    /** The IDs of the keyspaces that have marks, open keys or a browsing state. */
    List<String> keyspaceIds() {
        return Stream.of(marks.keySet(), tabs.keySet(), browsing.keySet())
                .flatMap(Set::stream)
                .distinct()
                .toList();
    }

    boolean has(String clusterId) {
        return tabs.containsKey(clusterId) || marks.containsKey(clusterId) || browsing.containsKey(clusterId);
    }

    KnownClusters without(String clusterId) {
        return with(clusterId, OpenTabs.none()).with(clusterId, Marks.NONE).with(clusterId, Browsing.NONE);
    }

    /** Replaces the bookmarks and watched paths of a cluster. */
    KnownClusters with(String clusterId, Marks newMarks) {
        // Without its empty entry, a remote keyspace would inherit the removed marks again.
        boolean isObsolete = newMarks.equals(Marks.NONE) && !KeyspaceIds.hasAddresses(clusterId);
        Map<String, Marks> next = putFirst(marks, clusterId, newMarks, isObsolete, MAX_MARKS);
        return new KnownClusters(connections, open, recent, tabs, production, next, keyspaces, browsing, pins);
    }

    /**
     * Returns a copy of the map with {@code id} mapped to {@code value} as its first entry. If {@code isEmpty} is true,
     * removes {@code id} instead. Drops the oldest entries beyond {@code maxSize}.
     */
    private static <V> Map<String, V> putFirst(Map<String, V> old, String id, V value, boolean isEmpty, int maxSize) {
        SequencedMap<String, V> next = new LinkedHashMap<>(old);
        next.putFirst(id, value);
        if (isEmpty) {
            next.remove(id);
        }
        while (next.size() > maxSize) {
            next.pollLastEntry();
        }
        return next;
    }
}
