package io.e3fx.launcher.cluster.spec;

import io.e3fx.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The reason why an operation on a local cluster was rejected, as data from which a caller can build its own message.
 * Immutable.
 *
 * @param values the arguments of the reason's message template, in order
 */
public record ClusterRejection(Reason reason, List<String> values) {

    /** The possible reasons, each with its message template for the command line. */
    public enum Reason {
        IN_USE("this cluster is already running (process %s): use it at %s, or stop it from that process"),
        BEING_STARTED("this cluster is being started by another process"),
        NOT_READY("this cluster is not ready, because its seed or auth is not in place yet: wait until it has started,"
                + " or repeat '%s' with the same options if its start was interrupted"),
        STORED_PASSWORD("root's current password for the %s API is not stored: pass --user root, write it to %s,"
                + " or reset it with '%s' and '%s'"),
        NO_PASSWORD(
                "auth is enabled: add --user NAME to etcdctl to log in. If this is a copy of a backup, use a login of"
                        + " the original cluster, or start it with --auth, which gives root a new password"),
        FOLDER("cannot use the directory %s: %s"),
        PEER_PORT("peer port %s is in use by %s: stop that program, or move this cluster to free ports with %s"),
        PEER_PORT_OF_OTHER(
                "peer port %1$s is also assigned to cluster '%2$s', which is using it: stop that cluster with"
                        + " 'e3fx down %2$s', or move this one to free ports with %3$s"),
        PORT_TAKEN("port %s is in use or belongs to another cluster: the ports from %s are free"),
        BACKUP_INSIDE("%s is inside this cluster's directory: move it elsewhere first"),
        DISK_SPACE("the reset needs %s of free space in %s, but only %s is free: free disk space and try again; nothing"
                + " was deleted"),
        QUOTA_TOO_LOW(
                "a quota of %s is too low for the %s of keys and history: the members would compact the history; raise --memory or --quota-backend-bytes"),
        LISTEN_ADDRESS("cannot listen on %s: %s; select another with --listen ADDRESS, or only loopback with --listen"
                + " 127.0.0.1"),
        LISTEN_FLAG("--%s cannot be a member flag: each member needs its own value; to let containers and other"
                + " computers connect, use --listen ADDRESS --auth"),
        MEMBER_LIMIT("the cluster has %s members, the maximum for a local cluster"),
        REMOVES_LAST("%s is the last member: 'down' stops the cluster, 'reset' deletes its data"),
        WIPES_LAST("%s is the last member: stop the cluster and use 'reset' to delete its data"),
        JOIN_UNFINISHED("a membership change for %1$s is incomplete: run 'start %1$s' or 'remove %1$s' first"),
        REMOVAL_UNFINISHED("a membership change for %1$s is incomplete: run 'remove %1$s' first"),
        OTHERS_UNRESPONSIVE("a member can join only while all others are ready; not ready: %s; 'start', 'resume',"
                + " 'heal' or 'remove' them first"),
        EXTERNAL_UNSTARTED(
                "member %1$s was added by another client and has never started: start it, or run 'etcdctl member remove %1$s' first"),
        NO_MAJORITY("the remaining members would have no quorum: %s of %s ready"),
        NO_OTHER("no other member is ready"),
        UPGRADED("e3fx was upgraded or removed while it was running: restart the app or the command that runs this"
                + " cluster");

        private final String message;

        Reason(String message) {
            this.message = message;
        }
    }

    public ClusterRejection {
        values = List.copyOf(values);
    }

    public static ClusterRejection of(Reason reason, Object... values) {
        return new ClusterRejection(
                reason, List.of(values).stream().map(Object::toString).toList());
    }

    /** Whether a move to other ports removes the cause. */
    public boolean isBusyPeerPort() {
        return reason == Reason.PEER_PORT || reason == Reason.PEER_PORT_OF_OTHER;
    }

    public JsonObject toJson() {
        return JsonObject.EMPTY.with("reason", reason.name()).with("values", values);
    }

    /** Reads the output of {@link #toJson}. Empty if it is malformed, or only another release knows the reason. */
    public static Optional<ClusterRejection> fromJson(JsonObject json) {
        try {
            ClusterRejection rejection =
                    new ClusterRejection(Reason.valueOf(json.text("reason")), json.texts("values"));
            var _ = rejection.message();
            return Optional.of(rejection);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the one-line message for the command line. */
    public String message() {
        return reason.message.formatted(values.toArray());
    }
}
