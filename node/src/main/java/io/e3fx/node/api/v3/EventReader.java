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
 * Reads watch events from the store. Caches the last result, because many clients often watch the same keys and are
 * notified in sequence. Thread-safe.
 */
final class EventReader {
    /** The maximum revisions per response for a watcher that is catching up, as in etcd. */
    static final int MAX_REVISIONS = 1000;

    /**
     * The size (2.5 MiB) at which a watch response takes no more revisions. Many clients accept at most 4 MiB, so this
     * leaves space for one more write of the default maximum size.
     */
    private static final int MAX_BYTES = 5 << 19;

    /**
     * The number of events at which a response takes no more revisions. The byte limit is not enough, because small
     * events take far more space on the heap than on the wire.
     */
    static final int MAX_EVENTS = 4096;

    /**
     * Events up to this size are encoded once and shared by all watchers. Sharing larger events would save little,
     * because encoding them is mostly a copy of their values.
     */
    private static final int MAX_ENCODED_BYTES = 4096;

    private volatile @Nullable Read last;

    /**
     * A watcher's query for events.
     *
     * @param fromRevision the first revision; must not be compacted
     * @param revision the current revision
     * @param isCatchingUp whether the watcher is behind, in which case one response may span several revisions
     */
    record Query(
            KeyRange keys,
            List<FilterType> filters,
            boolean withPrevKv,
            long fromRevision,
            long revision,
            boolean isCatchingUp) {}

    /**
     * The result of a query.
     *
     * @param lastEventRevision the last revision included
     * @param nextRevision the next revision that changed the keys, or the current revision plus one if there is none
     * @param encoded the events as a serialized response, if they are small and several watchers read them
     */
    record Read(
            Query query,
            List<Event> events,
            long lastEventRevision,
            long nextRevision,
            @Nullable ByteString encoded) {
        Read(Query query, List<Event> events, long lastEventRevision, long nextRevision) {
            this(query, events, lastEventRevision, nextRevision, null);
        }
    }

    /** The events of one revision, or of several while the watcher catches up. */
    Read read(Keyspace keyspace, Query query) {
        Read known = last;
        if (known != null && known.query().equals(query)) {
            if (known.encoded() == null && bytes(known.events()) <= MAX_ENCODED_BYTES) {
                ByteString encoded = WatchResponse.newBuilder()
                        .addAllEvents(known.events())
                        .build()
                        .toByteString();
                known = new Read(query, known.events(), known.lastEventRevision(), known.nextRevision(), encoded);
                last = known;
            }
            return known;
        }
        Read read = readUncached(keyspace, query);
        // Do not cache large results. One revision can have any number of events, and the cache would keep them in
        // memory even after compaction.
        last = read.events() instanceof LazyList || bytes(read.events()) >= MAX_BYTES ? null : read;
        return read;
    }

    private static long bytes(List<Event> events) {
        return events.stream().mapToLong(Event::getSerializedSize).sum();
    }

    private static Read readUncached(Keyspace keyspace, Query query) {
        List<Event> events = new ArrayList<>();
        int revisions = 0;
        long bytes = 0;
        long lastEventRevision = query.fromRevision();
        long at = keyspace.nextChange(query.fromRevision(), query.keys());
        while (at <= query.revision()
                && (events.isEmpty()
                        || (query.isCatchingUp()
                                && revisions < MAX_REVISIONS
                                && bytes < MAX_BYTES
                                && events.size() < MAX_EVENTS))) {
            List<Event> found = events(keyspace, at, query);
            if (found instanceof LazyList) {
                // A LazyList means that this revision has many events, so the revision gets a response of its own.
                return events.isEmpty()
                        ? new Read(query, found, at, keyspace.nextChange(at + 1, query.keys()))
                        : new Read(query, List.copyOf(events), lastEventRevision, at);
            }
            events.addAll(found);
            bytes += bytes(found);
            revisions++;
            lastEventRevision = at;
            at = keyspace.nextChange(at + 1, query.keys());
        }
        return new Read(query, List.copyOf(events), lastEventRevision, at);
    }

    private static List<Event> events(Keyspace keyspace, long atRevision, Query query) {
        Predicate<KeyValue> isWanted = change -> query.keys().contains(change.key())
                && !query.filters().contains(change.isDeletion() ? FilterType.NODELETE : FilterType.NOPUT);
        return LazyList.map(
                keyspace.events(atRevision, isWanted), event -> KvMessages.event(event, query.withPrevKv()));
    }
}
