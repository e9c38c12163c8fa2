package io.e3fx.app.keys.events;

import io.e3fx.client.kv.Event;
import java.time.Instant;
import java.util.Optional;

/**
 * An event of a key or directory. Immutable.
 *
 * @param seenAt when the app received it; absent if it was read from the cluster's history
 */
public record SeenEvent(Event event, Optional<Instant> seenAt) {

    /** The kind of change, as presented to the user. */
    public enum Kind {
        CREATED,
        CHANGED,
        DELETED,
        EXPIRED
    }

    public Kind kind() {
        return switch (event.action()) {
            case CREATE -> Kind.CREATED;
            case GET, SET, UPDATE, COMPARE_AND_SWAP -> event.prevNode().isEmpty() ? Kind.CREATED : Kind.CHANGED;
            case DELETE, COMPARE_AND_DELETE -> Kind.DELETED;
            case EXPIRE -> Kind.EXPIRED;
        };
    }

    /**
     * Whether the event comes from the cluster. The v3 API has no directories, so the client synthesizes events when
     * one appears, disappears or is replaced by a key.
     */
    static boolean isFromCluster(Event event) {
        return event.node().isDirectory()
                ? event.node().createRevision() > 0
                : event.action().isRemoval()
                        || event.prevNode().isPresent()
                        || event.node().createRevision() == event.node().modRevision();
    }
}
