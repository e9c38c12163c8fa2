package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import io.e3fx.messages.Event;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.Keyspace;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One watcher on a stream. It buffers no events: it tracks its first unread revision and reads from the store when the
 * stream can send. {@link #markChanged} may be called on any thread; the stream calls the other methods serially.
 */
final class Watcher {
    private static final long NOTHING = Long.MAX_VALUE;

    private final ReadyWatchers readyQueue;
    private final EventReader reader;
    private final long id;
    private final KeyRange keys;
    private final WatchCreateRequest request;
    private long minProgressRevision;

    /** The oldest unread revision that may have changed the watched keys, or {@code NOTHING} if there is none. */
    private final AtomicLong firstUnreadRevision = new AtomicLong(NOTHING);

    /** The next revision to read. Each earlier revision has already been read, or precedes the start of the watch. */
    private volatile long nextRevision;

    private boolean isCatchingUp;

    /** Whether no events were sent in the current progress interval. */
    private boolean isSilent = true;

    private boolean owesProgress;

    /**
     * Creates a watcher.
     *
     * @param start the first revision to watch
     * @param revision the current revision
     */
    Watcher(
            ReadyWatchers readyQueue,
            EventReader reader,
            long id,
            KeyRange keys,
            WatchCreateRequest request,
            long start,
            long revision) {
        this.readyQueue = readyQueue;
        this.reader = reader;
        this.id = id;
        this.keys = keys;
        this.request = request;
        this.minProgressRevision = request.getStartRevision() == 0 ? revision : start;
        this.nextRevision = start;
        this.isCatchingUp = start <= revision;
    }

    long id() {
        return id;
    }

    KeyRange keys() {
        return keys;
    }

    /** Returns whether the client accepts fragmented responses. */
    boolean acceptsFragments() {
        return request.getFragment();
    }

    /**
     * Returns the lowest revision that a progress notification may report. A client resumes after that revision, so a
     * lower one could move its watch to before its start, or repeat events.
     */
    long minProgressRevision() {
        return minProgressRevision;
    }

    long nextRevision() {
        return nextRevision;
    }

    /**
     * Records a change to the watched keys. If the watcher had no unread changes, adds it to the stream's ready queue
     * and returns true.
     */
    boolean markChanged(long atRevision) {
        if (atRevision < nextRevision) {
            return false;
        }
        boolean isFirst = firstUnreadRevision.getAndAccumulate(atRevision, Math::min) == NOTHING;
        if (isFirst) {
            readyQueue.add(this);
        }
        return isFirst;
    }

    /** Wakes this watcher's stream. */
    void wakeUp() {
        readyQueue.wakeUp();
    }

    /** Returns the revision up to which all events have been read. */
    long syncedRevision() {
        return Math.max(nextRevision, firstUnreadRevision.get()) - 1;
    }

    /**
     * Ends the current progress interval. Returns true if the watcher requested progress notifications and sent no
     * events in that interval.
     */
    boolean isProgressDue() {
        owesProgress = isSilent && request.getProgressNotify();
        isSilent = true;
        return owesProgress;
    }

    /** The result of a read. */
    sealed interface Update {
        /** Nothing to send. */
        record None() implements Update {}

        /**
         * Changes to the watched keys.
         *
         * @param events the changes; empty for a progress notification
         * @param revision the revision up to which the watcher has now read all events
         * @param encoded see {@link EventReader.Read}
         */
        record Events(
                List<Event> events, long revision, @Nullable ByteString encoded) implements Update {}

        /** The next revision to read has been compacted. */
        record Compacted(long revision) implements Update {}
    }

    /**
     * Reads the events of the next revision, or of several revisions while catching up. If there are none, returns a
     * progress notification if one is due. First call {@link #markChanged} for every change up to
     * {@code notifiedRevision}.
     *
     * @param notifiedRevision the revision to report in a progress notification
     * @param store supplies the latest state
     */
    Update read(long notifiedRevision, Supplier<Keyspace> store) {
        // Reset firstUnreadRevision before fetching the keyspace, so that no change is missed: a change made after the
        // fetch sets the field again.
        long from = Math.max(nextRevision, firstUnreadRevision.getAndSet(NOTHING));
        Keyspace keyspace = store.get();
        if (from <= keyspace.revision()) {
            if (from < keyspace.compactedRevision()) {
                return new Update.Compacted(keyspace.compactedRevision());
            }
            Update.Events read = read(keyspace, from);
            if (!read.events().isEmpty()) {
                minProgressRevision = read.revision();
                isSilent = false;
                owesProgress = false;
                return read;
            }
        }
        boolean sendsProgress = owesProgress && notifiedRevision >= minProgressRevision;
        owesProgress = false;
        return sendsProgress ? new Update.Events(List.of(), notifiedRevision, null) : new Update.None();
    }

    private Update.Events read(Keyspace keyspace, long from) {
        long revision = keyspace.revision();
        isCatchingUp |= revision - from >= EventReader.MAX_REVISIONS;
        EventReader.Read read = reader.read(
                keyspace,
                new EventReader.Query(
                        keys, request.getFiltersList(), request.getPrevKv(), from, revision, isCatchingUp));
        long seen = isCatchingUp ? read.nextRevision() - 1 : read.lastEventRevision();
        nextRevision = read.nextRevision();
        isCatchingUp &= nextRevision <= revision;
        if (nextRevision <= revision) {
            markChanged(nextRevision);
        }
        return new Update.Events(read.events(), seen, read.encoded());
    }
}
