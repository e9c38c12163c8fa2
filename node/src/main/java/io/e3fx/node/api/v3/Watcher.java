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
 * One watcher of a stream. It holds no events: it knows from which revision on it has something to read, and reads that from the
 * store when its stream can take it. {@link #changed} is for any thread, the rest for the stream's turns.
 */
final class Watcher {
    private static final long NOTHING = Long.MAX_VALUE;

    private final ReadyWatchers line;
    private final EventReader reader;
    private final long id;
    private final KeyRange keys;
    private final WatchCreateRequest wishes;

    /** The first revision that may have changed its keys since it last read. */
    private final AtomicLong unread = new AtomicLong(NOTHING);

    /** The next revision to read; all before it is read or not wanted. */
    private volatile long next;

    private boolean catchesUp;

    /** No events since the last time that progress was due. */
    private boolean isSilent = true;

    private boolean owesProgress;

    /**
     * A watcher that has read nothing.
     *
     * @param start the first revision that it wants
     * @param revision the current one
     */
    Watcher(
            ReadyWatchers line,
            EventReader reader,
            long id,
            KeyRange keys,
            WatchCreateRequest wishes,
            long start,
            long revision) {
        this.line = line;
        this.reader = reader;
        this.id = id;
        this.keys = keys;
        this.wishes = wishes;
        this.next = start;
        this.catchesUp = start <= revision;
    }

    long id() {
        return id;
    }

    KeyRange keys() {
        return keys;
    }

    /** Whether an answer may come in several parts. */
    boolean takesParts() {
        return wishes.getFragment();
    }

    /** The first revision that it has not read and wants. */
    long next() {
        return next;
    }

    /** Notes that its keys have changed. True when it had read everything before: then it stands in the stream's line now. */
    boolean changed(long atRevision) {
        if (atRevision < next) {
            return false;
        }
        boolean isFirst = unread.getAndAccumulate(atRevision, Math::min) == NOTHING;
        if (isFirst) {
            line.add(this);
        }
        return isFirst;
    }

    /** Has its stream look at the line. */
    void wakeUp() {
        line.wakeUp();
    }

    /** All of its events up to this revision are read. */
    long seen() {
        return Math.max(next, unread.get()) - 1;
    }

    /** The time between two notifications of progress is over. True when one is due: it has told nothing in that time. */
    boolean isProgressDue() {
        owesProgress = isSilent && wishes.getProgressNotify();
        isSilent = true;
        return owesProgress;
    }

    /** The news of a watcher. */
    sealed interface News {
        /** Nothing now. */
        record None() implements News {}

        /**
         * Changes of its keys.
         *
         * @param events may be none: then there is only progress to tell
         * @param revision no later event has this revision or a lower one
         * @param encoded see {@link EventReader.Read}
         */
        record Events(
                List<Event> events, long revision, @Nullable ByteString encoded) implements News {}

        /** The revision that it wants to read is compacted. */
        record Compacted(long revision) implements News {}
    }

    /**
     * Reads on: the events of one revision, or of several while it catches up.
     *
     * @param announced up to here {@link #changed} was called for all changes before this call
     * @param store gives the newest state
     */
    News read(long announced, Supplier<Keyspace> store) {
        // In this order: a change that the state does not have yet is announced again.
        long from = Math.max(next, unread.getAndSet(NOTHING));
        Keyspace keyspace = store.get();
        if (from <= keyspace.revision()) {
            if (from < keyspace.compactedRevision()) {
                return new News.Compacted(keyspace.compactedRevision());
            }
            News.Events read = read(keyspace, from);
            if (!read.events().isEmpty()) {
                isSilent = false;
                owesProgress = false;
                return read;
            }
        }
        if (owesProgress) {
            owesProgress = false;
            return new News.Events(List.of(), announced, null);
        }
        return new News.None();
    }

    private News.Events read(Keyspace keyspace, long from) {
        long revision = keyspace.revision();
        catchesUp |= revision - from >= EventReader.MAX_REVISIONS;
        EventReader.Read read = reader.read(
                keyspace,
                new EventReader.Question(keys, wishes.getFiltersList(), wishes.getPrevKv(), from, revision, catchesUp));
        long seen = catchesUp ? read.next() - 1 : read.newest();
        next = read.next();
        catchesUp &= next <= revision;
        if (next <= revision) {
            changed(next);
        }
        return new News.Events(read.events(), seen, read.encoded());
    }
}
