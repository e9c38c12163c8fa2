package io.e3fx.app.session.changes;

import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.TaskLabel;
import java.util.stream.Stream;

/** What the user has done. The names are stored, so they must not change. */
public enum ChangeKind {
    WRITE,
    REPLACE,
    /** A change of a TTL in a log of format 1. */
    TTL,
    SET_TTL,
    REMOVE_TTL,
    DELETE,
    MOVE,
    COPY,
    COMPARE,
    IMPORT,
    RESTORE,
    UNDO,
    REDO,
    COMMAND,
    GRANT_LEASE,
    RENEW_LEASE,
    REVOKE_LEASE,
    PROBE,
    ENABLE_AUTH,
    DISABLE_AUTH,
    ADD_USER,
    SET_PASSWORD,
    SET_ROLES,
    REMOVE_USER,
    ADD_ROLE,
    GRANT_PERMISSION,
    REVOKE_PERMISSION,
    REMOVE_ROLE,
    ADD_MEMBER,
    PROMOTE_MEMBER,
    UPDATE_MEMBER,
    REMOVE_MEMBER,
    LOCAL_COMMAND,
    RECLAIM,
    COMPACT,
    DEFRAGMENT,
    MOVE_LEADER,
    DISARM,
    OTHER;

    /** Returns {@link #OTHER} for a kind that only a later release knows. */
    static ChangeKind named(String name) {
        return Stream.of(values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElse(OTHER);
    }

    public static ChangeKind of(TaskLabel.Activity activity) {
        return switch (activity) {
            case WRITE -> WRITE;
            case REPLACE -> REPLACE;
            case REQUEST -> COMMAND;
            case MOVE -> MOVE;
            case COPY -> COPY;
            case COMPARE -> COMPARE;
            case DELETE -> DELETE;
            case FILES -> IMPORT;
            case TTL -> SET_TTL;
            case REMOVE_TTL -> REMOVE_TTL;
            case RESTORE -> RESTORE;
            case UNDO -> UNDO;
            case REDO -> REDO;
        };
    }

    public static ChangeKind of(Write write) {
        return switch (write) {
            case Write.Put _, Write.Extension _ -> WRITE;
            case Write.SetTtl _ -> SET_TTL;
            case Write.Delete _, Write.DeletePrefix _ -> DELETE;
        };
    }
}
