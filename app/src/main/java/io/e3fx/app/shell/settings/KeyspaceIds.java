package io.e3fx.app.shell.settings;

import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.session.connection.Ownership;
import java.util.List;
import java.util.Optional;

/**
 * The IDs under which the settings store a remote keyspace's open keys, marks and browsing state. Each consists of the
 * cluster ID and the addresses. Releases up to 1.6 used only the cluster ID.
 */
final class KeyspaceIds {

    private static final String AT = " at ";

    /** Replaces the cluster ID while the state waits for the cluster that the user has switched to. */
    private static final String NEXT_CLUSTER = "next";

    private KeyspaceIds() {}

    /** Returns the IDs of the cluster's keyspaces at the tab's addresses. */
    static List<String> ofCluster(String etcdClusterId, Origin tab, List<String> stored) {
        return stored.stream()
                .filter(id -> hasAddresses(id) && place(id).sharesAddress(tab))
                .filter(id -> id.startsWith(etcdClusterId + "-") || id.startsWith(etcdClusterId + AT))
                .toList();
    }

    /** Returns the ID under which this keyspace's state waits for the next cluster at its addresses. */
    static String waiting(String id) {
        return id.replaceFirst("^[^- ]*", NEXT_CLUSTER);
    }

    /** Returns the ID under which a tab stores its state. Connections that share an address share it. */
    static String own(String clusterId, Ownership tab, List<String> stored) {
        return places(clusterId, stored).stream()
                .filter(tab.own()::sharesAddress)
                .findFirst()
                .map(place -> id(clusterId, place))
                .orElseGet(() -> id(clusterId, tab.own()));
    }

    /** Returns the ID with whose state a tab starts: its own, that of the cluster's former address, or the bare one. */
    static String source(String clusterId, Ownership tab, List<String> stored) {
        String own = own(clusterId, tab, stored);
        if (stored.contains(own)) {
            return own;
        }
        Optional<Origin> former = places(clusterId, stored).stream()
                .filter(place -> !tab.isUsedElsewhere(place))
                .findFirst();
        return former.map(place -> id(clusterId, place)).orElse(clusterId);
    }

    static boolean hasAddresses(String id) {
        return id.contains(AT);
    }

    /** Requires an ID that {@link #hasAddresses}. */
    static Origin place(String id) {
        return Origin.at(id.substring(id.indexOf(AT) + AT.length()));
    }

    private static List<Origin> places(String clusterId, List<String> stored) {
        String prefix = clusterId + AT;
        return stored.stream()
                .filter(id -> id.startsWith(prefix))
                .map(KeyspaceIds::place)
                .toList();
    }

    private static String id(String clusterId, Origin place) {
        return clusterId + AT + place.addressList();
    }
}
