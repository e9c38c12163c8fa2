package io.e3fx.app.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists of connections, each with a name of its own. Pure. */
public final class Connections {

    private Connections() {}

    /** With this one in the place of that which had its old name, or of one that has its name; else behind the others. */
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

    /** With all of the others, under new names where there is a different one of the same name. */
    public static List<Connection> join(List<Connection> all, List<Connection> others) {
        List<Connection> next = new ArrayList<>(all);
        for (Connection other : others) {
            if (!next.contains(other)) {
                next.add(other.named(freeName(next, other.name())));
            }
        }
        return List.copyOf(next);
    }

    /** This name, or with a number behind it that makes it new. */
    public static String freeName(List<Connection> all, String name) {
        Set<String> taken = all.stream().map(Connection::name).collect(Collectors.toSet());
        String free = name;
        for (int number = 2; taken.contains(free); number++) {
            free = name + " " + number;
        }
        return free;
    }
}
