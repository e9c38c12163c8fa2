package io.e3fx.app.session.members;

import io.e3fx.app.session.members.WatchBudget.Excess;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.tree.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The keys that a tab watches even when it cannot afford to watch all keys. Thread-safe. */
public final class Interests {

    /** Needs every change in a range. Called on the watch's threads, and must not block. */
    public interface Listener {
        /** Receives the changes of all watched keys, also those outside the listener's range. */
        void changed(Event event);

        /** The range is no longer watched, because it exceeds the budget. */
        void dropped(Excess excess);

        /** The watch has failed, or has skipped changes. */
        void interrupted();
    }

    private record Wanted(KeyRange range, long since) {}

    private final Map<Listener, Wanted> listeners = new ConcurrentHashMap<>();
    private volatile Set<KeyRange> kept = Set.of();

    /** Sets the ranges of the open keys and of the keys with notifications. */
    public void keep(Set<KeyRange> ranges) {
        kept = Set.copyOf(ranges);
    }

    /** Watches the range from the revision {@code since} on, until the listener is removed or its range is dropped. */
    public void add(Listener listener, KeyRange range, long since) {
        listeners.put(listener, new Wanted(range, since));
    }

    public void remove(Listener listener) {
        listeners.remove(listener);
    }

    /** Returns the ranges to watch, each with the first revision that is of interest. */
    Map<KeyRange, Long> ranges(Set<KeyRange> dropped) {
        Map<KeyRange, Long> ranges = new HashMap<>();
        listeners.values().forEach(wanted -> ranges.merge(wanted.range(), wanted.since(), Math::min));
        kept.stream().filter(range -> !dropped.contains(range)).forEach(range -> ranges.put(range, 0L));
        return ranges;
    }

    /** Removes and notifies the listeners of a range. Returns whether it is also one of the {@link #keep kept} ones. */
    boolean drop(KeyRange range, Excess excess) {
        listeners.forEach((listener, wanted) -> {
            if (wanted.range().equals(range)) {
                listeners.remove(listener);
                listener.dropped(excess);
            }
        });
        return kept.contains(range);
    }

    void changed(Event event) {
        listeners.keySet().forEach(listener -> listener.changed(event));
    }

    void interrupted() {
        listeners.keySet().forEach(Listener::interrupted);
    }
}
