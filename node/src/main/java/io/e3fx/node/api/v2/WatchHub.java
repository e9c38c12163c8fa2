package io.e3fx.node.api.v2;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.EventHistory;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2Event;
import io.e3fx.node.v2.V2Store;
import io.e3fx.node.v2.WatchScope;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Holds this member's v2 watchers (recorded cases watch-many, watch-past). The apply thread notifies the hub of each
 * change. The hub only adds the change to the affected watchers' bounded queues and wakes those watchers.
 *
 * <p>A new watch searches the history and registers under one lock, so it misses no event between the two steps.
 * Thread-safe.
 */
public final class WatchHub implements StateListener {
    private final WatchLimits limits;
    private final Object lock = new Object();
    private final WatchTree tree = new WatchTree();
    private int count;
    private EventHistory history;

    /**
     * Creates an empty hub.
     *
     * @param start the store as it is before the first change notification
     */
    public WatchHub(WatchLimits limits, V2Store start) {
        this.limits = limits;
        this.history = start.history();
    }

    /**
     * Returns a matching event from the history, or else registers a watcher.
     *
     * @param waitIndex the first index of interest, unsigned; 0 for future events only
     * @param wakeUp signals that {@link V2Watcher#next}, which last returned {@link V2Watcher.Next.Nothing}, should be
     *     called again. It may run spuriously, or before this method returns. It runs on the apply thread, so it must
     *     only schedule work
     */
    WatchRegistration register(WatchScope scope, long waitIndex, V2Watcher.Span span, Runnable wakeUp) {
        synchronized (lock) {
            long etcdIndex = history.etcdIndex();
            boolean inThePast = waitIndex != 0 && Long.compareUnsigned(waitIndex, etcdIndex) <= 0;
            if (inThePast && waitIndex < history.oldestIndex()) {
                return new WatchRegistration.Outdated(outdated(waitIndex, etcdIndex));
            }
            if (inThePast) {
                var found = history.firstFor(scope, waitIndex);
                if (found.isPresent()) {
                    return new WatchRegistration.Found(found.get(), etcdIndex);
                }
            }
            if (count == limits.maxWatchers()) {
                return new WatchRegistration.Full();
            }
            V2Watcher watcher = new V2Watcher(this, scope, waitIndex, span, wakeUp);
            tree.add(watcher);
            count++;
            return new WatchRegistration.Waiting(watcher, etcdIndex);
        }
    }

    private StoreError outdated(long waitIndex, long etcdIndex) {
        String cause = "the requested history has been cleared [%d/%s]"
                .formatted(history.oldestIndex(), Long.toUnsignedString(waitIndex));
        return new StoreError(V2ErrorCode.EVENT_INDEX_CLEARED, Bytes.of(cause), etcdIndex);
    }

    /** Returns the number of registered watchers. */
    public int watchers() {
        synchronized (lock) {
            return count;
        }
    }

    void remove(V2Watcher watcher) {
        synchronized (lock) {
            if (tree.remove(watcher)) {
                count--;
            }
        }
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        Set<V2Watcher> notified = new LinkedHashSet<>();
        synchronized (lock) {
            for (KeyChange.Applied change : changes.v2()) {
                dispatch(change, notified);
            }
            history = applied.state().v2().store().history();
        }
        notified.forEach(V2Watcher::wake);
    }

    private void dispatch(KeyChange.Applied change, Set<V2Watcher> notified) {
        if (count == 0) {
            return;
        }
        V2Event event = change.event();
        List<V2Watcher> finished = new ArrayList<>();
        tree.forEachAffected(change, watcher -> {
            if (watcher.acceptsIndex(event.etcdIndex())) {
                // One log entry can produce many events, and a watcher is not woken until all of them have been
                // dispatched. So the normal queue limit applies only to the watcher's first event from the entry. The
                // higher burst limit applies to the rest.
                boolean isFirst = notified.add(watcher);
                int capacity = isFirst ? limits.maxQueuedEvents() : limits.maxBurstEvents();
                if (watcher.offer(event, capacity)) {
                    finished.add(watcher);
                }
            }
        });
        finished.forEach(this::remove);
    }

    /** Delivers the events that the snapshot has skipped. Fails the watchers that need one that is no longer retained. */
    @Override
    public void replaced(Applied applied) {
        Set<V2Watcher> notified = new LinkedHashSet<>();
        synchronized (lock) {
            long firstMissed = history.etcdIndex() + 1;
            history = applied.state().v2().store().history();
            for (V2Watcher watcher : tree.all()) {
                long needed = watcher.acceptsIndex(firstMissed) ? firstMissed : watcher.fromIndex();
                if (Long.compareUnsigned(needed, history.oldestIndex()) < 0) {
                    watcher.fail(outdated(needed, history.etcdIndex()));
                    remove(watcher);
                    notified.add(watcher);
                }
            }
            for (V2Event event : history.events().tailMap(firstMissed, true).values()) {
                dispatch(new KeyChange.Applied(event, Optional.empty()), notified);
            }
        }
        notified.forEach(V2Watcher::wake);
    }
}
