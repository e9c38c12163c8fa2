package io.e3fx.client.transport;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Limits the load that one connection puts on a cluster. It bounds the requests and the expected response bytes in
 * flight, and admits waiting requests by priority. Thread-safe.
 *
 * <p>The budget backs off on the server's time, so a distant cluster is not mistaken for a busy one. That is the wait
 * for a response's headers, minus the shortest such wait that the endpoint has shown, which stands for the link.
 *
 * <p>A user's single action and a poll never wait. Counts and storage scans run one at a time, and rest for three times
 * the server's time. Tree reads and timeline probes also limit their own concurrency, and so do v2 writes, because
 * each needs a connection.
 */
public final class RequestBudget {
    /** The classes of requests, in the order in which they are admitted. */
    public enum Priority {
        /** A single action of the user, or a poll. It never waits. */
        IMMEDIATE,
        /** One of many requests for what is on the screen. */
        VISIBLE,
        /** Part of a command or task that the user has started. */
        TASK,
        /** Work that is costly for a member. It runs one request at a time, for a quarter of the member's time. */
        BACKGROUND
    }

    static final int MAX_REQUESTS = 128;
    static final long MAX_BYTES = 16 << 20;
    static final int FIRST_WINDOW = 64;

    /** A member that takes longer than this is busy, so the number of requests in flight is halved. */
    private static final Duration BUSY = Duration.ofMillis(250);

    private static final int REST_FACTOR = 3;
    private static final Duration MAX_REST = Duration.ofSeconds(10);

    private final Scheduler scheduler;
    private final Map<Endpoint, Long> linkNanos = new HashMap<>();
    private final Map<Endpoint, Long> restEndNanos = new HashMap<>();
    private final NavigableSet<Permit> waiting = new TreeSet<>(
            Comparator.<Permit, Priority>comparing(permit -> permit.priority).thenComparingLong(permit -> permit.id));
    private long nextId;
    private int window = FIRST_WINDOW;
    private int halvings;
    private int requests;
    private long bytes;
    private boolean hasBackgroundRequest;

    public RequestBudget(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Waits until a request may be sent. The caller closes the permit, and must not wait for another one before that.
     *
     * @param expectedBytes the expected size of the request and its response; a request that exceeds the whole budget
     *     is sent when no other is in flight
     */
    public Permit acquire(Endpoint endpoint, Priority priority, long expectedBytes) throws InterruptedException {
        Permit permit = enqueue(endpoint, priority, expectedBytes);
        try {
            while (!permit.admitted.isDone()) {
                var _ = scheduler.awaitDone(MAX_REST, permit.admitted);
            }
            Duration rest = priority == Priority.BACKGROUND ? remainingRest(endpoint) : Duration.ZERO;
            if (rest.isPositive()) {
                scheduler.sleep(rest);
            }
            return permit;
        } catch (InterruptedException e) {
            permit.close();
            throw e;
        }
    }

    private synchronized Permit enqueue(Endpoint endpoint, Priority priority, long expectedBytes) {
        Permit permit = new Permit(nextId++, endpoint, priority, expectedBytes);
        if (priority == Priority.IMMEDIATE) {
            permit.admitted.complete(true);
        } else {
            waiting.add(permit);
            admit();
        }
        return permit;
    }

    private synchronized Duration remainingRest(Endpoint endpoint) {
        long nowNanos = scheduler.nanoTime();
        return Duration.ofNanos(restEndNanos.getOrDefault(endpoint, nowNanos) - nowNanos);
    }

    private void admit() {
        while (!waiting.isEmpty() && fits(waiting.getFirst())) {
            Permit permit = waiting.removeFirst();
            requests++;
            bytes += permit.expectedBytes;
            hasBackgroundRequest |= permit.priority == Priority.BACKGROUND;
            permit.admitted.complete(true);
        }
    }

    private boolean fits(Permit permit) {
        if (permit.priority == Priority.BACKGROUND && hasBackgroundRequest) {
            return false;
        }
        // A background request does not count against the window, because it may be resting.
        int active = requests - (hasBackgroundRequest ? 1 : 0);
        return active == 0 || (active < window && bytes + permit.expectedBytes <= MAX_BYTES);
    }

    /** The right to send one request. Confined to one thread. */
    public final class Permit implements AutoCloseable {
        private final long id;
        private final Endpoint endpoint;
        private final Priority priority;
        private final long expectedBytes;
        private final CompletableFuture<Boolean> admitted = new CompletableFuture<>();
        private boolean isPending;
        private long sentNanos;
        private int halvingsWhenSent;

        private Permit(long id, Endpoint endpoint, Priority priority, long expectedBytes) {
            this.id = id;
            this.endpoint = endpoint;
            this.priority = priority;
            this.expectedBytes = expectedBytes;
        }

        /** Starts measuring the server's time. */
        public void sending() {
            synchronized (RequestBudget.this) {
                isPending = true;
                sentNanos = scheduler.nanoTime();
                halvingsWhenSent = halvings;
            }
        }

        /** Reports that the response headers have arrived. The transfer of the body counts as the link's time. */
        public void responded() {
            synchronized (RequestBudget.this) {
                linkNanos.merge(endpoint, scheduler.nanoTime() - sentNanos, Math::min);
                charge();
            }
        }

        private void charge() {
            isPending = false;
            long nowNanos = scheduler.nanoTime();
            long serverNanos = Math.max(0, nowNanos - sentNanos - linkNanos.getOrDefault(endpoint, 0L));
            if (priority == Priority.BACKGROUND) {
                restEndNanos.put(endpoint, nowNanos + Math.min(REST_FACTOR * serverNanos, MAX_REST.toNanos()));
            } else if (priority != Priority.IMMEDIATE && halvingsWhenSent == halvings) {
                // The responses to requests from before the last halving say nothing about its effect.
                boolean isBusy = serverNanos > BUSY.toNanos();
                window = isBusy ? Math.max(1, window / 2) : Math.min(window + 1, MAX_REQUESTS);
                halvings += isBusy ? 1 : 0;
            }
        }

        /** Releases the permit. A request without a response is charged too, because the member may have run it. */
        @Override
        public void close() {
            synchronized (RequestBudget.this) {
                if (isPending) {
                    charge();
                }
                if (priority != Priority.IMMEDIATE && !waiting.remove(this)) {
                    requests--;
                    bytes -= expectedBytes;
                    hasBackgroundRequest &= priority != Priority.BACKGROUND;
                }
                admit();
            }
        }
    }
}
