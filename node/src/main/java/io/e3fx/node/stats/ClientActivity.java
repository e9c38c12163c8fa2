package io.e3fx.node.stats;

import io.e3fx.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The request statistics of one client. Thread-safe. Recording a request takes the lock once, briefly. It allocates
 * only for a request that is among the slowest or largest, or is the first of its method in the current second.
 */
final class ClientActivity {
    static final long UNTIMED = -1;
    static final int MAX_LISTED_WATCHES = 200;
    static final int MAX_LEASES = 1000;
    private static final int MAX_TOP_REQUESTS = 10;
    private static final int RATE_SECONDS = 10;
    private static final int MINUTE_SECONDS = 60;

    private final Map<String, Method> methods = new HashMap<>();
    private final Top slowest = new Top(Sample::nanos);
    private final Top largest = new Top(Sample::bytes);
    private final List<RecordedKeys> listedWatches = new ArrayList<>();
    private final SequencedSet<Long> leases = new LinkedHashSet<>();
    private int watches;
    private long lastSecond;

    ClientActivity(long second) {
        lastSecond = second;
    }

    synchronized void add(RecordedCall call, long second, String error, long nanos) {
        lastSecond = second;
        methods.computeIfAbsent(call.method, _ -> new Method()).add(call, second, error);
        long bytes = call.receivedBytes + call.sentBytes;
        if (nanos != UNTIMED && (slowest.admits(nanos, second) || largest.admits(bytes, second))) {
            Sample sample = new Sample(call.method, call.keys.get(), second, nanos, bytes, error);
            slowest.offer(sample);
            largest.offer(sample);
        }
    }

    /**
     * Counts a new watch, and adds its key range to the list that the client's report shows. Returns false if that list
     * is full; the watch is still counted.
     */
    synchronized boolean addWatch(RecordedKeys keys) {
        watches++;
        return listedWatches.size() < MAX_LISTED_WATCHES && listedWatches.add(keys);
    }

    synchronized void removeWatches(int count, Collection<RecordedKeys> listed) {
        watches -= count;
        listed.forEach(listedWatches::remove);
    }

    synchronized void addLease(long id) {
        leases.addLast(id);
        if (leases.size() > MAX_LEASES) {
            leases.removeFirst();
        }
    }

    synchronized boolean isIdle(long second) {
        return watches == 0 && second - lastSecond > MINUTE_SECONDS;
    }

    JsonObject report(long second, LongPredicate leaseExists) {
        JsonObject json;
        List<RecordedKeys> watched;
        List<Long> held;
        synchronized (this) {
            watched = List.copyOf(listedWatches);
            held = List.copyOf(leases);
            json = JsonObject.EMPTY
                    .with("idleSeconds", Math.max(0, second - lastSecond))
                    .with(
                            "methods",
                            methods.entrySet().stream()
                                    .map(one -> one.getValue().json(one.getKey(), second))
                                    .toList())
                    .with("slowest", slowest.json(second))
                    .with("largest", largest.json(second))
                    .with("watchCount", watches);
        }
        return json.with("watches", watched.stream().map(RecordedKeys::json).toList())
                .with(
                        "leases",
                        held.stream()
                                .filter(leaseExists::test)
                                .map(Long::toHexString)
                                .toList());
    }

    /** The totals of one method, and a ring buffer with one slot per second for computing its rates. */
    private static final class Method {
        private final long[] slotSecond = new long[RATE_SECONDS + 1];
        private final long[] slotRequests = new long[RATE_SECONDS + 1];
        private final long[] slotBytes = new long[RATE_SECONDS + 1];
        private RecordedKeys example = RecordedKeys.NONE;
        private String lastError = "";
        private long requests;
        private long errors;
        private long receivedBytes;
        private long sentBytes;

        void add(RecordedCall call, long second, String error) {
            int slot = Math.floorMod(second, RATE_SECONDS + 1);
            if (slotSecond[slot] != second) {
                slotSecond[slot] = second;
                slotRequests[slot] = 0;
                slotBytes[slot] = 0;
            }
            if (slotRequests[slot] == 0 && call.requests > 0) {
                example = call.keys.get();
            }
            slotRequests[slot] += call.requests;
            slotBytes[slot] += call.receivedBytes + call.sentBytes;
            requests += call.requests;
            receivedBytes += call.receivedBytes;
            sentBytes += call.sentBytes;
            if (!error.isEmpty()) {
                errors++;
                lastError = error;
            }
        }

        /** Returns the average per second, omitting the current second, which is incomplete. */
        private double rate(long[] slots, long second) {
            long sum = 0;
            for (int slot = 0; slot < slots.length; slot++) {
                sum += slotSecond[slot] < second && slotSecond[slot] >= second - RATE_SECONDS ? slots[slot] : 0;
            }
            return (double) sum / RATE_SECONDS;
        }

        JsonObject json(String name, long second) {
            return JsonObject.EMPTY
                    .with("method", name)
                    .with("requests", requests)
                    .with("errors", errors)
                    .with("lastError", lastError)
                    .with("receivedBytes", receivedBytes)
                    .with("sentBytes", sentBytes)
                    .with("requestsPerSecond", rate(slotRequests, second))
                    .with("bytesPerSecond", rate(slotBytes, second))
                    .withAll(example.json());
        }
    }

    private record Sample(String method, RecordedKeys keys, long second, long nanos, long bytes, String error) {
        JsonObject json(long now) {
            return JsonObject.EMPTY
                    .with("method", method)
                    .with("ageSeconds", Math.max(0, now - second))
                    .with("micros", nanos / 1000)
                    .with("bytes", bytes)
                    .with("error", error)
                    .withAll(keys.json());
        }
    }

    /** Keeps the slowest or the largest requests of the current and the previous minute. */
    private static final class Top {
        private final ToLongFunction<Sample> measure;
        private final Queue<Sample> current;
        private List<Sample> previous = List.of();
        private long minute;
        private long threshold = -1;

        Top(ToLongFunction<Sample> measure) {
            this.measure = measure;
            current = new PriorityQueue<>(Comparator.comparingLong(measure));
        }

        boolean admits(long value, long second) {
            advance(second / MINUTE_SECONDS);
            return value > threshold;
        }

        void offer(Sample sample) {
            if (admits(measure.applyAsLong(sample), sample.second())) {
                current.add(sample);
                if (current.size() > MAX_TOP_REQUESTS) {
                    current.remove();
                    threshold = measure.applyAsLong(current.element());
                }
            }
        }

        private void advance(long now) {
            // Treat a time in the previous minute as part of the current one. Such a time can arrive late, because
            // callers read the clock before they take the lock.
            if (now != minute && now != minute - 1) {
                previous = now == minute + 1 ? List.copyOf(current) : List.of();
                current.clear();
                threshold = -1;
                minute = now;
            }
        }

        List<JsonObject> json(long second) {
            advance(second / MINUTE_SECONDS);
            return Stream.concat(current.stream(), previous.stream())
                    .sorted(Comparator.comparingLong(measure).reversed())
                    .limit(MAX_TOP_REQUESTS)
                    .map(sample -> sample.json(second))
                    .toList();
        }
    }
}
