package io.e3fx.app.session;

import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.Optional;

/** The result of a write. Immutable. */
public sealed interface WriteResult {

    /** Whether it was rejected because its lease no longer exists. */
    default boolean isLeaseGone() {
        return this instanceof NotDone(Problem.Refused(var error)) && error.isLeaseNotFound();
    }

    /** It was done. */
    record Done(Event event) implements WriteResult {}

    /**
     * It was not done: the key was not what its guard expected.
     *
     * @param current the key as it is instead; absent if it does not exist or could not be read
     */
    record Conflict(Key key, Optional<KeyNode> current) implements WriteResult {}

    /** It was surely not done. */
    record NotDone(Problem problem) implements WriteResult {}

    /** It was sent and not answered: it may have happened, or may still. */
    record Unknown(String details) implements WriteResult {}
}
