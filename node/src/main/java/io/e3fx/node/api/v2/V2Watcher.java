package io.e3fx.node.api.v2;

import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2Event;
import io.e3fx.node.v2.WatchScope;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A registered watcher and its queue of undelivered events. Thread-safe. */
final class V2Watcher {
    private final WatchHub hub;
    private final WatchScope scope;
    private final long fromIndex;
    private final Span span;
    private final Runnable wakeUp;

    /**
     * The undelivered events. The queue is allocated on the first event, because most watchers are idle for a long
     * time. Guarded by this.
     */
    private @Nullable Queue<V2Event> events;

    /** Whether no events will follow those already queued. Guarded by this. */
    private boolean ended;

    /** The error that follows the queued events. Guarded by this. */
    private @Nullable StoreError error;

    V2Watcher(WatchHub hub, WatchScope scope, long fromIndex, Span span, Runnable wakeUp) {
        this.hub = hub;
        this.scope = scope;
        this.fromIndex = fromIndex;
        this.span = span;
        this.wakeUp = wakeUp;
    }

    /** How long a watch lasts. */
    enum Span {
        /** Ends after the first event. */
        ONCE,
        /** Streams all events. */
        STREAM
    }

    /** The result of polling a watcher. */
    sealed interface Next {
        /** An event, now removed from the queue. */
        record Event(V2Event event) implements Next {}

        /** No event yet; the watcher is woken when one arrives. */
        record Nothing() implements Next {}

        /** The watch has ended. Either a one-time watch delivered its event, or the watcher fell too far behind. */
        record Ended() implements Next {}

        /** The watch has ended, because a snapshot skipped events that are no longer in the history. */
        record Failed(StoreError error) implements Next {}
    }

    /** Polls for the next event. */
    synchronized Next next() {
        V2Event event = events == null ? null : events.poll();
        if (event != null) {
            return new Next.Event(event);
        }
        if (error != null) {
            return new Next.Failed(error);
        }
        return ended ? new Next.Ended() : new Next.Nothing();
    }

    /** Unregisters the watcher and discards its queued events. Idempotent. */
    void close() {
        hub.remove(this);
        synchronized (this) {
            ended = true;
            events = null;
        }
    }

    KeyPath key() {
        return scope.key();
    }

    boolean isRecursive() {
        return scope.depth() == WatchScope.Depth.RECURSIVE;
    }

    long fromIndex() {
        return fromIndex;
    }

    boolean acceptsIndex(long etcdIndex) {
        return Long.compareUnsigned(etcdIndex, fromIndex) >= 0;
    }

    /** Queues an event. Returns true if the watch has ended, because it wanted only one event or its queue was full. */
    synchronized boolean offer(V2Event event, int capacity) {
        if (ended) {
            return true;
        }
        if (events == null) {
            events = new ArrayDeque<>(span == Span.ONCE ? 1 : 4);
        }
        boolean hasCapacity = events.size() < capacity;
        if (hasCapacity) {
            events.add(event);
        }
        ended = !hasCapacity || span == Span.ONCE;
        return ended;
    }

    synchronized void fail(StoreError reason) {
        error = reason;
        ended = true;
    }

    /** Signals the consumer to poll. Called without holding any lock. */
    void wake() {
        wakeUp.run();
    }
}
