package io.e3fx.app.keys.events;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A bounded buffer of the newest events of a key or subtree, without duplicates. Not thread-safe. */
final class EventRing {

    /** The maximum number of buffered events, which is about as many as a user would scroll through. */
    static final int MAX_EVENTS = 1_000;

    /** The maximum total size of the buffered events' values. This much memory is negligible on a desktop machine. */
    static final long MAX_VALUE_BYTES = 8L << 20;

    private record Id(long modRevision, Bytes key) {
        static Id of(Event event) {
            return new Id(event.revision(), event.node().path().bytes());
        }
    }

    private final Watch watch;
    private final NavigableMap<Id, ObservedEvent> events =
            new TreeMap<>(Comparator.comparingLong(Id::modRevision).thenComparing(Id::key));
    private long valueBytes;
    private boolean isTruncated;

    EventRing(Watch watch) {
        this.watch = watch;
    }

    /**
     * Adds an event, or returns false if it is outside the watch's scope. If the event is already buffered, it keeps
     * the time at which it was first seen.
     */
    boolean add(ObservedEvent seen) {
        if (!isInScope(watch, seen.event())) {
            return false;
        }
        Id id = Id.of(seen.event());
        ObservedEvent known = events.get(id);
        if (known == null || known.seenAt().isEmpty()) {
            events.put(id, seen);
            valueBytes += valueBytes(seen) - (known == null ? 0 : valueBytes(known));
        }
        while (events.size() > MAX_EVENTS || (valueBytes > MAX_VALUE_BYTES && events.size() > 1)) {
            valueBytes -= valueBytes(events.pollFirstEntry().getValue());
            isTruncated = true;
        }
        return true;
    }

    /** Adds events from the cluster's history, newest first, until the buffer is full. */
    void addPast(List<Event> newestFirst) {
        for (Event event : newestFirst) {
            boolean isInScope = add(new ObservedEvent(event, Optional.empty()));
            if (isInScope && !events.containsKey(Id.of(event))) {
                return;
            }
        }
    }

    List<ObservedEvent> newestFirst() {
        return List.copyOf(events.descendingMap().values());
    }

    Optional<ObservedEvent> oldest() {
        return Optional.ofNullable(events.firstEntry()).map(Map.Entry::getValue);
    }

    /** Whether older events were evicted. */
    boolean isTruncated() {
        return isTruncated;
    }

    /**
     * Whether the event is in the watch's scope. The removal of a parent directory is in scope too, because the keys
     * inside it get no events of their own.
     */
    static boolean isInScope(Watch watch, Event event) {
        TreePath key = event.node().path();
        boolean isOneKey = watch.scope() == Watch.Scope.KEY || watch.key().isOwnKey();
        boolean isInPlace = isOneKey ? key.bytes().equals(watch.key().bytes()) : key.isAtOrBelow(watch.key());
        return isInPlace
                || (event.node() instanceof DirectoryNode
                        && event.isDelete()
                        && watch.key().isAtOrBelow(key));
    }

    private static long valueBytes(ObservedEvent seen) {
        return valueBytes(Optional.of(seen.event().node()))
                + valueBytes(seen.event().prevNode());
    }

    private static long valueBytes(Optional<KeyNode> node) {
        return node.flatMap(KeyNode::value).map(Bytes::size).orElse(0);
    }
}
