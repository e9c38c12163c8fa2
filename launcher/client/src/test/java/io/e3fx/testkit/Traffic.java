package io.e3fx.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Records the requests to one cluster and injects latency and faults into them. Thread-safe. */
public final class Traffic {

    private record Rule(Predicate<SentRequest> filter, boolean isOnce, BiConsumer<SentRequest, Roundtrip> action) {}

    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final List<SentRequest> requests = new ArrayList<>();
    private final VirtualScheduler clock;
    private volatile Duration roundTrip = Duration.ZERO;
    private volatile Function<SentRequest, Duration> delayAtMember = _ -> Duration.ZERO;

    Traffic(VirtualScheduler clock) {
        this.clock = clock;
    }

    /**
     * Sets the link's latency. Each message takes half of it in either direction, also on streams that are already
     * open. Messages do not wait for each other, and connecting takes no time.
     */
    public void setRoundTrip(Duration duration) {
        roundTrip = duration;
    }

    /**
     * Makes a member work on each request for the given time before it executes the request. A request whose time is
     * zero does not wait.
     *
     * @param workers how many requests one member works on at a time; the others wait in the order of their arrival
     */
    public void setServerTime(int workers, Function<SentRequest, Duration> time) {
        Map<TestMember, Queue<Long>> busyUntilNanos = new ConcurrentHashMap<>();
        delayAtMember = request -> {
            Duration work = time.apply(request);
            return work.isZero()
                    ? work
                    : enqueue(
                            busyUntilNanos.computeIfAbsent(request.member(), _ -> new PriorityQueue<>()),
                            workers,
                            work);
        };
    }

    /** Gives the work to the worker that is free first, and returns the time until it is done. */
    private synchronized Duration enqueue(Queue<Long> busyUntilNanos, int workers, Duration work) {
        long nowNanos = clock.nanoTime();
        long startNanos = busyUntilNanos.size() < workers ? nowNanos : Math.max(nowNanos, busyUntilNanos.remove());
        busyUntilNanos.add(startNanos + work.toNanos());
        return work.plusNanos(startNanos - nowNanos);
    }

    /** The member executes the next matching request, but the response is held until it is released. */
    public Hold holdNextResponse(Predicate<SentRequest> filter) {
        Hold hold = new Hold();
        rules.add(new Rule(filter, true, (_, roundtrip) -> roundtrip.holdResponse(hold)));
        return hold;
    }

    /** The members execute all further requests, but the responses are held until they are released. */
    public Hold holdResponses() {
        Hold hold = new Hold();
        rules.add(new Rule(_ -> true, false, (_, roundtrip) -> roundtrip.holdResponse(hold)));
        return hold;
    }

    /** The next matching request is delayed. It is executed on release, even if the client has given up. */
    public Hold holdNextRequest(Predicate<SentRequest> filter) {
        Hold hold = new Hold();
        rules.add(new Rule(filter, true, (_, roundtrip) -> roundtrip.holdRequest(hold)));
        return hold;
    }

    /** The member executes the next matching request, and the connection breaks before the response. */
    public void dropNextResponse(Predicate<SentRequest> filter) {
        dropNextResponse(filter, () -> {});
    }

    /**
     * The member executes the next matching request. Then {@code concurrently} runs, and the connection breaks before
     * the response is delivered.
     */
    public void dropNextResponse(Predicate<SentRequest> filter, Runnable concurrently) {
        rules.add(new Rule(filter, true, (_, roundtrip) -> roundtrip.dropResponse(concurrently)));
    }

    /**
     * The connection breaks before the member executes the next matching request. The client cannot tell whether the
     * request was executed.
     */
    public void dropNextRequest(Predicate<SentRequest> filter) {
        rules.add(new Rule(filter, true, (_, roundtrip) -> roundtrip.abort()));
    }

    /** The connection for the next matching request is refused. */
    public void refuseNext(Predicate<SentRequest> filter) {
        rules.add(new Rule(filter, true, (_, roundtrip) -> roundtrip.refuse()));
    }

    /** Runs an action on the sender's thread just before the next matching request, to simulate a concurrent client. */
    public void beforeNext(Predicate<SentRequest> filter, Runnable action) {
        rules.add(new Rule(filter, true, (_, _) -> action.run()));
    }

    public void beforeEach(Predicate<SentRequest> filter, Consumer<SentRequest> action) {
        rules.add(new Rule(filter, false, (request, _) -> action.accept(request)));
    }

    /** Removes the faults and actions that are still armed. */
    public void clearFaults() {
        rules.clear();
    }

    /** Returns the requests recorded since the last call. */
    public synchronized List<SentRequest> takeRequests() {
        List<SentRequest> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    /**
     * Records a request and applies the matching rules. If several one-shot rules match, only the first is applied and
     * removed.
     */
    void intercept(SentRequest request, Roundtrip roundtrip) {
        synchronized (this) {
            requests.add(request);
        }
        roundtrip.delay(() -> roundTrip.dividedBy(2), () -> delayAtMember.apply(request));
        boolean hasUsedOne = false;
        for (Rule rule : rules) {
            if (rule.filter().test(request) && (!rule.isOnce() || (!hasUsedOne && rules.remove(rule)))) {
                hasUsedOne |= rule.isOnce();
                rule.action().accept(request, roundtrip);
            }
        }
    }
}
