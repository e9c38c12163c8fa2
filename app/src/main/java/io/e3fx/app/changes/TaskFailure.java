package io.e3fx.app.changes;

import io.e3fx.app.session.Problem;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.Optional;

/** Why one key of a task was left as it is. Immutable. */
public sealed interface TaskFailure {

    /** Which key. */
    Key key();

    /**
     * Someone has changed it since it was read, so it was not touched.
     *
     * @param wanted what would have been written; absent for a removal
     * @param now what is there; absent when nothing is, or it could not be read
     */
    record Changed(Key key, Optional<KeyNode> wanted, Optional<KeyNode> now) implements TaskFailure {}

    /** There is something of that name already. */
    record Exists(Key key) implements TaskFailure {}

    /**
     * The plan excludes it.
     *
     * @param cause the key itself, or the one above it that is in the way
     */
    record Blocked(Key key, Reason reason, Key cause) implements TaskFailure {
        /** Why a key is excluded. */
        public enum Reason {
            /** v2: a key exists where a directory is needed. */
            KEY,
            /** v2: a directory exists, or is needed, where the key would be. */
            DIRECTORY,
            /** v2 would store it under another name. */
            NAME,
            /** v2 cannot return a value that is not valid UTF-8. */
            BINARY,
            /** Another key of the plan has the same destination. */
            DUPLICATE,
            /** The user may not read it at the destination. */
            UNREADABLE,
            /** It is at the destination, and the source cannot show whether it has the key too. */
            UNKNOWN_AT_SOURCE
        }

        /** A key that is itself the cause. */
        public Blocked(Key key, Reason reason) {
            this(key, reason, key);
        }
    }

    /** The directory is not empty although nothing is listed in it: hidden keys remain. */
    record HiddenRemain(Key key) implements TaskFailure {}

    /** Its time to live ran out before it was its turn. */
    record RanOut(Key key) implements TaskFailure {}

    /** It has a lease whose TTL could not be read. */
    record UnknownTtl(Key key) implements TaskFailure {}

    /** It has no TTL to extend. */
    record Permanent(Key key) implements TaskFailure {}

    /** Writing it would destroy bytes that were not shown. */
    record LostBytes(Key key) implements TaskFailure {}

    /** It can not be undone. */
    record Impossible(Key key, UndoRefusal refusal) implements TaskFailure {}

    /** The cluster refused or could not be asked. */
    record Failed(Key key, Problem problem) implements TaskFailure {}

    /** It was sent and not answered. */
    record Unknown(Key key) implements TaskFailure {}

    /** Whether the keys after it would fail too: the cluster does not answer, or is another one. */
    default boolean endsAll() {
        return switch (this) {
            case Failed(var _, Problem problem) -> !(problem instanceof Problem.Refused);
            case Changed _,
                    Exists _,
                    Blocked _,
                    HiddenRemain _,
                    RanOut _,
                    UnknownTtl _,
                    Permanent _,
                    LostBytes _,
                    Impossible _,
                    Unknown _ -> false;
        };
    }
}
