package io.e3fx.app.connect;

import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.client.ApiVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Pure functions on lists of uniquely named connections. */
public final class Connections {

    private Connections() {}

    /**
     * Returns a copy of the list that contains {@code connection}. It replaces any entry that has the same name or is
     * named {@code oldName}. If there is no such entry, it is appended.
     */
    public static List<Connection> with(List<Connection> all, Optional<String> oldName, Connection connection) {
        List<Connection> next = new ArrayList<>();
        boolean isPut = false;
        for (Connection each : all) {
            boolean isOld = oldName.filter(each.name()::equals).isPresent();
            if (!isOld && !each.name().equals(connection.name())) {
                next.add(each);
            } else if (!isPut) {
                next.add(connection);
                isPut = true;
            }
        }
        if (!isPut) {
            next.add(connection);
        }
        return List.copyOf(next);
    }

    /**
     * Appends {@code others} to {@code all}, and skips exact duplicates. If an appended connection's name is already
     * taken, it gets a new name.
     */
    public static List<Connection> join(List<Connection> all, List<Connection> others) {
        List<Connection> next = new ArrayList<>(all);
        for (Connection other : others) {
            if (!next.contains(other)) {
                next.add(other.named(freeName(next, other.name())));
            }
        }
        return List.copyOf(next);
    }

    /**
     * Merges each cluster's v2 tab and v3 tab into one tab that opens on v3. Earlier releases stored the two
     * separately. The merged tab has the v3 tab's name and colour, or the v2 tab's if the v3 tab has no name.
     */
    public static List<Connection> oneTabPerCluster(List<Connection> tabs) {
        List<Connection> merged = new ArrayList<>(tabs);
        for (Connection v2 : tabs) {
            Optional<Connection> v3 =
                    merged.stream().filter(other -> areOneCluster(v2, other)).findFirst();
            if (v3.isPresent()) {
                Connection named = v3.get().name().isEmpty() ? v2 : v3.get();
                merged.set(
                        merged.indexOf(v3.get()),
                        new Connection(
                                named.name(),
                                named.group(),
                                v2.kind() == Connection.Kind.PRODUCTION ? v2.kind() : named.kind(),
                                named.colour(),
                                v3.get().api(),
                                named.secrets(),
                                v3.get().form()));
                merged.remove(v2);
            }
        }
        return List.copyOf(merged);
    }

    private static boolean areOneCluster(Connection v2, Connection v3) {
        return v2.api().equals(Optional.of(ApiVersion.V2))
                && v3.api().equals(Optional.of(ApiVersion.V3))
                && clusterIdentity(v2.form()).equals(clusterIdentity(v3.form()));
    }

    private static List<Object> clusterIdentity(ConnectForm form) {
        return List.of(
                form.addresses(),
                form.ssh(),
                form.command(),
                form.user(),
                form.start(),
                form.cautions().contains(WriteCaution.READ_ONLY));
    }

    /** Returns the name, with a number appended if it is already taken. */
    public static String freeName(List<Connection> all, String name) {
        Set<String> taken = all.stream().map(Connection::name).collect(Collectors.toSet());
        String free = name;
        for (int number = 2; taken.contains(free); number++) {
            free = name + " " + number;
        }
        return free;
    }
}
