package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.tabs.OpenTabs;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the window remembers of clusters. Immutable.
 *
 * @param connections those that somebody keeps, each with a name of its own
 * @param open the pages that were open, from left to right
 * @param recent addresses of clusters, the last one first
 * @param tabs the keys that were open, by the cluster's ID, the last cluster first
 * @param production addresses of clusters that others depend on, the last one that was marked first
 * @param marks the keys and directories that were marked, by the cluster's ID, the cluster of the last mark first
 * @param leftOnV2 first addresses of the clusters that the user switched to v2, the last one first
 */
public record KnownClusters(
        List<Connection> connections,
        List<Connection> open,
        List<String> recent,
        Map<String, OpenTabs> tabs,
        List<String> production,
        Map<String, Marks> marks,
        List<String> leftOnV2) {

    /**
     * What is marked in one cluster. Immutable.
     *
     * @param bookmarks what a person comes back to
     * @param watched what a person is told of when somebody else changes it
     */
    public record Marks(List<Key> bookmarks, List<Key> watched) {

        /** Nothing. */
        static final Marks NONE = new Marks(List.of(), List.of());

        public Marks {
            bookmarks = List.copyOf(bookmarks);
            watched = List.copyOf(watched);
        }
    }

    /** More clusters than anyone goes back to; of the one that was used least lately the tabs are forgotten. */
    static final int MOST_CLUSTERS = 20;

    private static final int MOST_RECENT = 6;

    /** A mark is worth more than a recent address, so that it outlives many of these. */
    private static final int MOST_MARKS = 200;

    public KnownClusters {
        connections = connections.stream().map(Connection::withoutPasswords).toList();
        open = open.stream().map(Connection::withoutPasswords).toList();
        recent = List.copyOf(recent);
        tabs = Collections.unmodifiableMap(new LinkedHashMap<>(tabs));
        production = List.copyOf(production);
        marks = Collections.unmodifiableMap(new LinkedHashMap<>(marks));
        leftOnV2 = List.copyOf(leftOnV2);
    }

    /** None. */
    static KnownClusters none() {
        return new KnownClusters(List.of(), List.of(), List.of(), Map.of(), List.of(), Map.of(), List.of());
    }

    /** With these connections kept. */
    KnownClusters with(List<Connection> kept) {
        return new KnownClusters(kept, open, recent, tabs, production, marks, leftOnV2);
    }

    /** With these pages open. */
    KnownClusters withOpen(List<Connection> pages) {
        return new KnownClusters(connections, pages, recent, tabs, production, marks, leftOnV2);
    }

    /** With the keyspace that the user selected at this address. */
    KnownClusters withKeyspace(String address, ApiVersion api) {
        List<String> next = Stream.concat(Stream.of(address), leftOnV2.stream())
                .filter(each -> api == ApiVersion.V2 || !each.equals(address))
                .distinct()
                .limit(MOST_CLUSTERS)
                .toList();
        return new KnownClusters(connections, open, recent, tabs, production, marks, next);
    }

    /** With this cluster as the last one that was used. */
    KnownClusters withRecent(String address) {
        List<String> next = new ArrayList<>(recent);
        next.remove(address);
        next.addFirst(address);
        return new KnownClusters(
                connections,
                open,
                next.subList(0, Math.min(next.size(), MOST_RECENT)),
                tabs,
                production,
                marks,
                leftOnV2);
    }

    /** With what is open in this cluster, which was used last now. */
    KnownClusters with(String clusterId, OpenTabs keys) {
        Map<String, OpenTabs> next = new LinkedHashMap<>();
        if (!keys.paths().isEmpty()) {
            next.put(clusterId, keys);
        }
        for (Map.Entry<String, OpenTabs> other : tabs.entrySet()) {
            if (next.size() < MOST_CLUSTERS && !other.getKey().equals(clusterId)) {
                next.put(other.getKey(), other.getValue());
            }
        }
        return new KnownClusters(connections, open, recent, next, production, marks, leftOnV2);
    }

    /** With these addresses marked as those of clusters that others depend on. */
    KnownClusters withProduction(List<String> addresses) {
        List<String> next = Stream.concat(addresses.stream(), production.stream())
                .distinct()
                .limit(MOST_MARKS)
                .toList();
        return new KnownClusters(connections, open, recent, tabs, next, marks, leftOnV2);
    }

    /** With none of these addresses marked. */
    KnownClusters withoutProduction(List<String> addresses) {
        List<String> next = production.stream()
                .filter(address -> !addresses.contains(address))
                .toList();
        return new KnownClusters(connections, open, recent, tabs, next, marks, leftOnV2);
    }

    /** With these keys and directories marked in this cluster. */
    KnownClusters with(String clusterId, Marks newMarks) {
        Map<String, Marks> next = new LinkedHashMap<>();
        if (!newMarks.equals(Marks.NONE)) {
            next.put(clusterId, newMarks);
        }
        for (Map.Entry<String, Marks> other : marks.entrySet()) {
            if (next.size() < MOST_MARKS && !other.getKey().equals(clusterId)) {
                next.put(other.getKey(), other.getValue());
            }
        }
        return new KnownClusters(connections, open, recent, tabs, production, next, leftOnV2);
    }
}
