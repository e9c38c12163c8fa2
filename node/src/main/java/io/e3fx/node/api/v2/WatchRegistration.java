package io.e3fx.node.api.v2;

import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2Event;

/** The result of a watch request. */
sealed interface WatchRegistration {
    /**
     * The history already has a matching event, so no watcher was registered.
     *
     * @param event the first matching event
     * @param etcdIndex the current index at the time of the lookup
     */
    record Found(V2Event event, long etcdIndex) implements WatchRegistration {}

    /**
     * A watcher was registered.
     *
     * @param watcher supplies the events; the caller must close it
     * @param etcdIndex the current index at registration
     */
    record Waiting(V2Watcher watcher, long etcdIndex) implements WatchRegistration {}

    /** The requested index has been cleared from the history (error 401). */
    record Outdated(StoreError error) implements WatchRegistration {}

    /** The watcher limit has been reached ({@link WatchLimits#maxWatchers}). */
    record Full() implements WatchRegistration {}
}
