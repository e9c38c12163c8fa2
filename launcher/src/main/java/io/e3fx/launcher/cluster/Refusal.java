package io.e3fx.launcher.cluster;

import java.util.List;

/**
 * Why a local cluster cannot do what was asked, for callers with words of their own. Immutable.
 *
 * @param reason what is in the way
 * @param values the names and numbers of its sentence, in their order
 */
public record Refusal(Reason reason, List<String> values) {

    /** What is in the way, as the command line says it. */
    public enum Reason {
        IN_USE("this cluster runs already (process %s): use it at %s, or stop it there"),
        BEING_STARTED("this cluster is being started by another process"),
        FOLDER("cannot use the folder %s: %s"),
        PEER_PORT("port %s, its peer port, is used by %s, and a member cannot change it: stop that program"),
        PEER_PORT_OF_OTHER(
                "port %1$s, its peer port, is used by the cluster '%2$s', which has it too, and a member cannot change"
                        + " it: stop that cluster with 'e3fx down %2$s'"),
        MOST_MEMBERS("there are %s members, which is the most there can be here"),
        REMOVES_LAST("%s is the last member: 'down' stops the cluster, 'reset' deletes its data"),
        WIPES_LAST("%s is the last member: 'reset' deletes the data of a cluster that is stopped"),
        JOIN_UNFINISHED("a change of %1$s is not finished: first use 'start %1$s' or 'remove %1$s'"),
        REMOVAL_UNFINISHED("a change of %1$s is not finished: first use 'remove %1$s'"),
        OTHERS_SILENT(
                "not now, for a member can be added only while all others serve: not %s; 'start' or 'remove' these"
                        + " first"),
        NO_MAJORITY("not now, for the others would be no healthy majority: %s of %s serve"),
        NO_OTHER("not now, for no other member serves");

        private final String sentence;

        Reason(String sentence) {
            this.sentence = sentence;
        }
    }

    public Refusal {
        values = List.copyOf(values);
    }

    static Refusal of(Reason reason, Object... values) {
        return new Refusal(
                reason, List.of(values).stream().map(Object::toString).toList());
    }

    /** One line for a terminal: why, and what to do. */
    public String sentence() {
        return reason.sentence.formatted(values.toArray());
    }
}
