package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import io.e3fx.messages.Event;
import io.e3fx.messages.WatchCreateRequest.FilterType;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.LazyList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of watchers from the store. Many clients often watch the same keys; they are told one after the other, so
 * what was read last is kept for the next. Thread-safe.
 */
final class EventReader {
    /** How many revisions one answer may hold, as in etcd, when the watcher is further behind or begins in the past. */
    static final int MAX_REVISIONS = 1000;

    /** Nothing is added to an answer of that size: with one more request it is as long as many clients take, 4 MiB. */
    private static final int MAX_BYTES = 5 << 19;

    /** Nothing is added to a response with this many events: small events take far more heap than bytes on the wire. */
    static final int MAX_EVENTS = 4096;

    /** Larger events are mostly their values, which encoding only copies. */
    private static final int MAX_ENCODED_BYTES = 4096;

    private volatile @Nullable Read last;

    /**
     * What a watcher wants to know.
     *
     * @param from the first revision, not a compacted one
     * @param revision the current one
     * @param catchesUp whether the answer may hold several revisions
     */
    record Question(
            KeyRange keys, List<FilterType> filters, boolean withPrevKv, long from, long revision, boolean catchesUp) {}

    /**
     * What it gets.
     *
     * @param newest the last revision that is told
     * @param next the first one behind it that changed the keys; the one behind the current revision if none did
     * @param encoded the events as a serialized response, if they are small and several watchers read them
     */
    record Read(
            Question question,
            List<Event> events,
            long newest,
            long next,
            @Nullable ByteString encoded) {
        Read(Question question, List<Event> events, long newest, long next) {
            this(question, events, newest, next, null);
        }
    }

    /** The events of one revision, or of several while the watcher catches up. */
    Read read(Keyspace keyspace, Question question) {
        Read known = last;
        if (known != null && known.question().equals(question)) {
            if (known.encoded() == null && bytes(known.events()) <= MAX_ENCODED_BYTES) {
                ByteString encoded = WatchResponse.newBuilder()
                        .addAllEvents(known.events())
                        .build()
                        .toByteString();
                known = new Read(question, known.events(), known.newest(), known.next(), encoded);
                last = known;
            }
            return known;
        }
        Read read = readAnew(keyspace, question);
        // What one revision changed can be any size, and would stay in memory after its compaction.
        last = read.events() instanceof LazyList || bytes(read.events()) >= MAX_BYTES ? null : read;
        return read;
    }

    private static long bytes(List<Event> events) {
        return events.stream().mapToLong(Event::getSerializedSize).sum();
    }

    private static Read readAnew(Keyspace keyspace, Question question) {
        List<Event> events = new ArrayList<>();
        int revisions = 0;
        long bytes = 0;
        long newest = question.from();
        long at = keyspace.nextChange(question.from(), question.keys());
        while (at <= question.revision()
                && (events.isEmpty()
                        || (question.catchesUp()
                                && revisions < MAX_REVISIONS
                                && bytes < MAX_BYTES
                                && events.size() < MAX_EVENTS))) {
            List<Event> found = events(keyspace, at, question);
            if (found instanceof LazyList) {
                // A revision with many events is a response of its own.
                return events.isEmpty()
                        ? new Read(question, found, at, keyspace.nextChange(at + 1, question.keys()))
                        : new Read(question, List.copyOf(events), newest, at);
            }
            events.addAll(found);
            bytes += bytes(found);
            revisions++;
            newest = at;
            at = keyspace.nextChange(at + 1, question.keys());
        }
        return new Read(question, List.copyOf(events), newest, at);
    }

    private static List<Event> events(Keyspace keyspace, long atRevision, Question question) {
        Predicate<KeyValue> isWanted = change -> question.keys().contains(change.key())
                && !question.filters().contains(change.isDeletion() ? FilterType.NODELETE : FilterType.NOPUT);
        return LazyList.map(
                keyspace.events(atRevision, isWanted), event -> KvMessages.event(event, question.withPrevKv()));
    }
}
