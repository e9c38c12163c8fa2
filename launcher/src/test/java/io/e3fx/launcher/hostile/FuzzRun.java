package io.e3fx.launcher.hostile;

import io.e3fx.launcher.hostile.StrictResponses.Response;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/** Sends generated requests to a member, each on a new connection, and collects the problems found. Thread-safe. */
final class FuzzRun {
    private static final int AT_ONCE = 8;
    private static final int MAX_FINDINGS = 20;

    private final URI base;
    private final long seed;
    private final AtomicLong next = new AtomicLong();
    private final AtomicLong changes = new AtomicLong();
    private final Queue<String> findings = new ConcurrentLinkedQueue<>();
    private final Map<String, AtomicLong> statuses = new ConcurrentSkipListMap<>();

    FuzzRun(URI base, long seed) {
        this.base = base;
        this.seed = seed;
    }

    /** Sends the given number of additional requests. Stops early if there are too many findings. */
    void run(long requests) throws InterruptedException {
        long end = next.get() + requests;
        CountDownLatch done = new CountDownLatch(AT_ONCE);
        for (int i = 0; i < AT_ONCE; i++) {
            Thread.ofPlatform().daemon().start(() -> {
                work(end);
                done.countDown();
            });
        }
        done.await();
        next.set(end);
    }

    private void work(long end) {
        for (long number = next.getAndIncrement();
                number < end && findings.size() < MAX_FINDINGS;
                number = next.getAndIncrement()) {
            FuzzedRequest request = RequestGenerator.request(seed, number);
            try {
                check(number, request, RawConnection.exchange(base, request.pieces(), request.ending()));
            } catch (IOException | RuntimeException e) {
                found(number, request, "the client failed: " + e);
            }
        }
    }

    private void check(long number, FuzzedRequest request, byte[] received) {
        ResponseCheck check = ResponseCheck.of(request, received);
        for (String finding : check.findings()) {
            found(number, request, finding + ": " + FuzzedRequest.readable(received));
        }
        if (check.responses().isEmpty()) {
            count(request, "none");
        }
        for (Response response : check.responses()) {
            count(request, "" + response.status());
        }
        changes.addAndGet(check.changes(request.methods()));
    }

    /** Returns the findings, each with the seed, the request number, the problem and the request. */
    List<String> findings() {
        return List.copyOf(findings);
    }

    /** Returns the number of key changes that the member acknowledged. */
    long changes() {
        return changes.get();
    }

    /** Returns the response counts by request kind and status. */
    Map<String, AtomicLong> statuses() {
        return statuses;
    }

    private void found(long number, FuzzedRequest request, String what) {
        findings.add("seed " + seed + ", request " + number + ": " + what + "\n  " + request);
    }

    private void count(FuzzedRequest request, String response) {
        statuses.computeIfAbsent(request.kind() + ": " + response, _ -> new AtomicLong())
                .incrementAndGet();
    }
}
