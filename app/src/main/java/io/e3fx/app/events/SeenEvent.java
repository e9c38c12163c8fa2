package io.e3fx.app.events;

import io.e3fx.launcher.client.Event;
import java.time.Instant;
import java.util.Optional;

/**
 * Something that has happened to a key or directory. Immutable.
 *
 * @param seenAt when the window was told of it; absent when it is known from the cluster's history
 */
public record SeenEvent(Event event, Optional<Instant> seenAt) {

    /** What has become of the key, in the words of a person. */
    public enum Kind {
        CREATED,
        CHANGED,
        DELETED,
        EXPIRED
    }

    /** What has become of the key. */
    public Kind kind() {
        return switch (event.action()) {
            case CREATE -> Kind.CREATED;
            case GET, SET, UPDATE, COMPARE_AND_SWAP -> event.prevNode().isEmpty() ? Kind.CREATED : Kind.CHANGED;
            case DELETE, COMPARE_AND_DELETE -> Kind.DELETED;
            case EXPIRE -> Kind.EXPIRED;
        };
    }

    /**
     * Whether the cluster itself tells this. The v3 API has no directories, so the client adds that they come and go, and
     * that a key takes the place of one.
     */
    static boolean isOfCluster(Event event) {
        return event.node().isDirectory()
                ? event.node().createRevision() > 0
                : event.action().isRemoval()
                        || event.prevNode().isPresent()
                        || event.node().createRevision() == event.node().modRevision();
    }
}
