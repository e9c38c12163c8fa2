package io.e3fx.app.keys.events;

import io.e3fx.client.tree.Event;
import java.time.Instant;
import java.util.Optional;

/**
 * An event of a key or directory. Immutable.
 *
 * @param seenAt when the app received it; absent if it was read from the cluster's history
 */
public record ObservedEvent(Event event, Optional<Instant> seenAt) {

    /** The kind of change, as presented to the user. */
    public enum Kind {
        CREATED,
        CHANGED,
        DELETED,
        EXPIRED
    }

    public Kind kind() {
        if (event.isDelete()) {
            return event.isExpiry() ? Kind.EXPIRED : Kind.DELETED;
        }
        return event.isUpdate() ? Kind.CHANGED : Kind.CREATED;
    }
}
