package io.e3fx.node.v2;

import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * The recent events, which let a watch start at a past index. The history covers the last {@value #CAPACITY} indexes,
 * or fewer if the events are large. Immutable.
 *
 * <p>Some indexes have no event, because membership changes also increment the index.
 *
 * @param events the events, keyed by etcd index
 * @param oldestIndex the oldest index still available
 * @param etcdIndex the newest index
 * @param bytes the memory used by the events
 */
public record EventHistory(TreePMap<Long, V2Event> events, long oldestIndex, long etcdIndex, long bytes) {
    /**
     * The number of indexes that the history covers. Every write, expiry and TTL refresh uses one index. This matches
     * etcd; see the conformance cases watch-cleared and watch-history-refresh.
     */
    public static final int CAPACITY = 1000;

    static final EventHistory EMPTY = new EventHistory(TreePMap.empty(), 1, 0, 0);

    /** Restores a history from a snapshot and recomputes its size. */
    public static EventHistory restored(Collection<V2Event> events, long oldestIndex, long etcdIndex) {
        TreeMap<Long, V2Event> byIndex = new TreeMap<>();
        long bytes = 0;
        for (V2Event event : events) {
            byIndex.put(event.etcdIndex(), event);
            bytes += KeyFootprint.of(event);
        }
        return new EventHistory(TreePMap.fromSortedMap(byIndex), oldestIndex, etcdIndex, bytes);
    }

    EventHistory with(V2Event event) {
        long index = event.etcdIndex();
        return new EventHistory(events.plus(index, event), oldestIndex, index, bytes + KeyFootprint.of(event))
                .trimBefore(index - CAPACITY + 1);
    }

    /** Advances the index without recording an event. */
    EventHistory withoutEventAt(long newIndex) {
        return new EventHistory(events, oldestIndex, newIndex, bytes).trimBefore(newIndex - CAPACITY + 1);
    }

    /** Drops the oldest events until the rest fit in the given size. The newest event is always retained. */
    EventHistory trimToBytes(long maxBytes) {
        EventHistory retained = this;
        while (retained.bytes > maxBytes && retained.events.size() > 1) {
            retained = retained.trimBefore(retained.events.firstKey() + 1);
        }
        return retained;
    }

    /** The history without the events before {@code index}. */
    private EventHistory trimBefore(long index) {
        if (index <= oldestIndex) {
            return this;
        }
        TreePMap<Long, V2Event> retained = events;
        long retainedBytes = bytes;
        while (!retained.isEmpty() && retained.firstKey() < index) {
            retainedBytes -= KeyFootprint.of(retained.firstEntry().getValue());
            retained = retained.minusFirstEntry();
        }
        return new EventHistory(retained, index, etcdIndex, retainedBytes);
    }

    /**
     * Returns the first event at or after {@code fromIndex} that matches {@code scope}.
     *
     * @param fromIndex unsigned, like a request's {@code waitIndex}
     */
    public Optional<V2Event> firstFor(WatchScope scope, long fromIndex) {
        if (Long.compareUnsigned(fromIndex, etcdIndex) > 0) {
            return Optional.empty();
        }
        return events.tailMap(fromIndex, true).values().stream()
                .filter(scope::matchesInHistory)
                .findFirst();
    }
}
