package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.messages.Event;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.RandomRequests;
import io.e3fx.node.v3.V3Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests watches against a model. Random requests, often many per log entry, change and compact the store while clients
 * read intermittently. Each watcher's events are compared with the complete history. The seeds are fixed;
 * {@code -De3fx.seed=} selects another one.
 */
class WatchModelTest {
    private static final int STEPS = 3000;

    private final WatchedStore store = new WatchedStore();
    private final List<Client> clients = Stream.generate(Client::new).limit(4).toList();

    /** Every change in order, unaffected by compaction. */
    private final List<Change> history = new ArrayList<>();

    private final Map<ByteString, KeyValue> live = new HashMap<>();
    private int receivedEvents;
    private int compacted;

    /** A change and the event that a watcher with {@code prev_kv} receives for it. */
    private record Change(int position, KeyValue kv, Event event) {}

    @ParameterizedTest
    @MethodSource("seeds")
    void noEventIsLostDuplicatedOrReordered(long seed) {
        Random random = new Random(seed);
        RandomRequests requests = new RandomRequests(random);
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(3) > 0) {
                write(requests, random.nextInt(10) == 0 ? 20 : 1);
            }
            Client client = clients.get(random.nextInt(clients.size()));
            switch (random.nextInt(12)) {
                case 0 -> client.watch(requests.keys(), start(random));
                case 1 -> client.driver.send(WatchDriver.progress());
                case 2 -> client.readAll();
                default -> {}
            }
            client.read();
        }
        for (Client client : clients) {
            client.readAll();
            client.listeners.values().forEach(left -> assertThat(left.left()).isEmpty());
        }
        assertThat(receivedEvents).isGreaterThan(1000);
        assertThat(compacted).isPositive();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void holdsForMoreSeeds(long seed) {
        noEventIsLostDuplicatedOrReordered(seed);
    }

    private static LongStream seeds() {
        return LongStream.of(Long.getLong("e3fx.seed", 3));
    }

    private void write(RandomRequests requests, int count) {
        long before = store.keyspace().revision();
        store.apply(Stream.generate(() -> requests.next(before)).limit(count).toArray(V3Request[]::new));
        for (KeyValue change : store.keyspace().changes(before + 1)) {
            KeyValue previous = change.isDeletion() ? live.remove(change.key()) : live.put(change.key(), change);
            var event = new io.e3fx.node.v3.V3Event(change, Optional.ofNullable(previous));
            history.add(new Change(history.size(), change, KvMessages.event(event, true)));
        }
    }

    /**
     * Picks a random start revision for a watch: either 0, which means "from now", or one near the current revision.
     */
    private long start(Random random) {
        long near = store.keyspace().revision() + 5 - random.nextInt(40);
        return random.nextBoolean() ? 0 : Math.max(near, 0);
    }

    /** The client of one stream. */
    private final class Client {
        private final WatchDriver driver = new WatchDriver(store);
        private final Map<Long, Listener> listeners = new HashMap<>();

        void watch(KeyRange keys, long start) {
            WatchResponse created = driver.create(WatchCreateRequest.newBuilder()
                    .setKey(KvMessages.message(keys.key()))
                    .setRangeEnd(KvMessages.message(keys.rangeEnd()))
                    .setStartRevision(start)
                    .setPrevKv(true));
            long revision = created.getHeader().getRevision();
            assertThat(created.getCanceled()).isEqualTo(keys.isEmpty());
            if (!created.getCanceled()) {
                listeners.put(
                        created.getWatchId(),
                        new Listener(keys, start == 0 ? revision + 1 : start, start > 0 && start <= revision));
            }
        }

        boolean read() {
            Optional<WatchResponse> response = driver.next();
            response.ifPresent(this::take);
            return response.isPresent();
        }

        private void take(WatchResponse response) {
            long revision = response.getHeader().getRevision();
            if (response.getWatchId() < 0) {
                listeners.values().forEach(listener -> listener.assertSeen(revision));
            } else if (response.getCanceled()) {
                compacted++;
                listeners.remove(response.getWatchId()).assertMissed(response.getCompactRevision());
            } else {
                listeners.get(response.getWatchId()).take(response);
            }
        }

        void readAll() {
            boolean isMore = true;
            while (isMore) {
                isMore = read();
            }
        }
    }

    /** Tracks the events that a watcher must receive. */
    private final class Listener {
        private final KeyRange keys;
        private final long start;

        private final boolean startedInThePast;

        /** The position in the history up to which events have been received. */
        private int delivered;

        Listener(KeyRange keys, long start, boolean startedInThePast) {
            this.keys = keys;
            this.start = start;
            this.startedInThePast = startedInThePast;
        }

        /** Returns the changes that the watcher has not received yet. */
        List<Change> left() {
            return history.subList(delivered, history.size()).stream()
                    .filter(change -> change.kv().modRevision() >= start
                            && keys.contains(change.kv().key()))
                    .toList();
        }

        void take(WatchResponse response) {
            List<Change> left = left();
            assertThat(response.getEventsCount()).isBetween(1, left.size());
            for (int i = 0; i < response.getEventsCount(); i++) {
                Event event = response.getEvents(i);
                Event expected = left.get(i).event();
                assertThat(event)
                        .isIn(expected, expected.toBuilder().clearPrevKv().build());
            }
            receivedEvents += response.getEventsCount();
            delivered = left.get(response.getEventsCount() - 1).position() + 1;
            assertSeen(response.getHeader().getRevision());
        }

        /** Asserts that the watcher has received all changes up to this revision. */
        void assertSeen(long revision) {
            assertThat(left()).allMatch(change -> change.kv().modRevision() > revision);
        }

        /**
         * Asserts that compaction removed a change that the watcher still needed. Skips the check if the watcher
         * started at a past revision.
         */
        void assertMissed(long compactRevision) {
            if (!startedInThePast) {
                assertThat(left()).anyMatch(change -> change.kv().modRevision() < compactRevision);
            }
        }
    }
}
