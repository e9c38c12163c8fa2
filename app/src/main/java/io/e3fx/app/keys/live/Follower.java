package io.e3fx.app.keys.live;

import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.tree.Event;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A part of a tab that shows keys, as {@link LiveReads} notifies it on the FX thread. */
public interface Follower {
    /** Why what was read may be wrong. */
    enum Cause {
        /** The user has asked. */
        REFRESH,
        /** The watch has skipped changes. */
        GAP,
        /** The current keys now come from one member, or from the cluster again. */
        OTHER_SOURCE,
        /** The tab has gone to a past revision, or has left it. */
        OTHER_REVISION
    }

    /** Applies events, oldest first. */
    void changed(List<Event> events);

    /** Reads everything again. */
    void reload(Cause cause);

    /** Repeats the reads that have failed, because an outage or an election has ended. */
    void recover();

    /** Receives the updates that are neither events nor gaps. */
    default void watchChanged(WatchUpdate update) {}

    /** Applies a write of this tab that has no event, and then the events that have overtaken its response. */
    default void written(Event write, List<Event> later) {
        changed(Stream.concat(Stream.of(write), later.stream()).toList());
    }

    /** Called about once a second. */
    default void tick(Instant now) {}

    /** Whether it needs the events and gaps also while the tab shows a past revision. */
    default boolean holdsCurrentKeys() {
        return false;
    }
}
