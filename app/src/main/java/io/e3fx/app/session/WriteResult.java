package io.e3fx.app.session;

import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.Optional;

/** The result of a write. Immutable. */
public sealed interface WriteResult {

    /** Whether the write was rejected because its lease no longer exists. */
    default boolean isLeaseGone() {
        return this instanceof NotDone(Problem.Refused(var error)) && error.isLeaseNotFound();
    }

    record Done(Event event) implements WriteResult {}

    /**
     * The write was not applied because its guard failed.
     *
     * @param current the current state of the key; absent if it does not exist or could not be read
     */
    record Conflict(Key key, Optional<KeyNode> current) implements WriteResult {}

    /** The write was definitely not applied. */
    record NotDone(Problem problem) implements WriteResult {}

    /** The write was sent but got no response. It may have been applied, or may still be. */
    record Unknown(String details) implements WriteResult {}
}
