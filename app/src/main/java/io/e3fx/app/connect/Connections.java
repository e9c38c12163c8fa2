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
     * Whether another connection has this one's name. A new connection that equals a saved one is that connection.
     *
     * @param oldName the name of the connection that is being edited; empty for a new one
     */
    public static boolean isNameTaken(List<Connection> all, Optional<String> oldName, Connection connection) {
        String name = connection.name();
        boolean isOwnName = oldName.map(name::equals).orElseGet(() -> all.contains(connection.withoutPasswords()));
        return !isOwnName && all.stream().anyMatch(each -> each.name().equals(name));
    }

    /**
     * Returns a copy of the list in which {@code connection} replaces the entry named {@code oldName}, or else is
     * appended. It never replaces another entry: if its name is taken, it gets a free one.
     */
    public static List<Connection> with(List<Connection> all, Optional<String> oldName, Connection connection) {
        Connection named =
                isNameTaken(all, oldName, connection) ? connection.named(freeName(all, connection.name())) : connection;
        List<Connection> next = new ArrayList<>(all);
        int index = all.stream().map(Connection::name).toList().indexOf(oldName.orElse(named.name()));
        if (index < 0) {
            next.add(named);
        } else {
            next.set(index, named);
        }
        return List.copyOf(next);
    }

    /**
     * Appends {@code others} to {@code all}, and skips those that it has already, even under a numbered name. If an
     * appended connection's name is taken, it gets a free one.
     */
    public static List<Connection> join(List<Connection> all, List<Connection> others) {
        List<Connection> next = new ArrayList<>(all);
        for (Connection other : others) {
            if (!next.contains(other) && all.stream().noneMatch(saved -> isNumberedCopy(saved, other))) {
                next.add(other.named(freeName(next, other.name())));
            }
        }
        return List.copyOf(next);
    }

    private static boolean isNumberedCopy(Connection copy, Connection original) {
        return copy.named(copy.name().replaceFirst(" \\d+$", "")).equals(original);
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
