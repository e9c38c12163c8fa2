package io.e3fx.launcher.robustness;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.launcher.cluster.files.ClusterFixture.await;
import static io.e3fx.launcher.robustness.Request.LATEST;
import static io.e3fx.launcher.robustness.Request.NO_LEASE;

import io.e3fx.launcher.robustness.History.Hash;
import io.e3fx.launcher.robustness.History.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The test's clients. Each member has two writers, a reader and a watcher. Additional lease holders and watchers move
 * between members.
 */
final class Workload implements AutoCloseable {
    static final String ALL = "/";

    private static final String KEYS = "/key/";
    private static final String LEASED = "/leased/";
    private static final int KEY_COUNT = 8;
    private static final long TTL_SECONDS = 2;

    /**
     * The number of entries to append so that all earlier ones are purged. Members retain the 1,000 entries before
     * their snapshot. The extra 200 are needed because only whole 256 KiB segments are deleted.
     */
    private static final int ENTRIES_UNTIL_PURGE = 1_200;

    private final Recorder recorder;
    private final int size;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> clients = new ArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();
    private final Queue<Long> leases = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> modRevisions = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final AtomicLong acknowledgedPuts = new AtomicLong();
    private volatile boolean stopped;

    /**
     * The watcher that records the event log of the {@link History}. The workload lets it catch up before each
     * compaction, so that no event is compacted before it is recorded.
     */
    private final Watcher logWatcher;

    Workload(Recorder recorder, int size, SplittableRandom random) {
        this.recorder = recorder;
        this.size = size;
        logWatcher = movingWatcher(ALL, random);
        movingWatcher(KEYS + 0, random);
        movingWatcher(LEASED, random);
        for (int i = 0; i < size; i++) {
            int slot = i;
            repeat(random, 200, own -> write(slot, own));
            repeat(random, 200, own -> write(slot, own));
            repeat(random, 150, own -> send(slot, read(own)));
            repeat(random, 200, this::holdLease);
            Watcher watcher = new Watcher(recorder, ALL, () -> slot);
            watchers.add(watcher);
            repeat(random, 400, _ -> watcher.poll());
        }
    }

    /** Waits until the member has acknowledged a new write and a linearizable read. */
    void awaitServes(int slot) throws Exception {
        String member = recorder.member(slot);
        await(member + " writes", TIMEOUT, () -> recorder.send(slot, put(KEYS + slot, NO_LEASE)) instanceof Response);
        await(member + " reads", TIMEOUT, () -> recorder.revision(slot).isPresent());
    }

    void awaitPuts(int count) throws Exception {
        long target = acknowledgedPuts.get() + count;
        await(count + " more puts succeed", TIMEOUT, () -> acknowledgedPuts.get() >= target);
    }

    /**
     * Appends Raft log entries until the connected members have purged every entry that exists now. The other
     * members can then catch up only from a snapshot.
     */
    void outgrowLog(List<Integer> connected) throws Exception {
        // Use only one client per member, so that each request adds a log entry. A member would batch concurrent
        // requests into one entry.
        AtomicLong entries = new AtomicLong();
        List<Callable<Long>> padders = connected.stream()
                .<Callable<Long>>map(slot -> () -> {
                    while (entries.incrementAndGet() <= ENTRIES_UNTIL_PURGE) {
                        await("a transaction succeeds", TIMEOUT, () -> recorder.padLog(slot));
                    }
                    return entries.get();
                })
                .toList();
        for (Future<Long> padder : threads.invokeAll(padders)) {
            padder.get();
        }
    }

    /** Compacts at the highest revision that was acknowledged, and defragments the members. */
    void compact(List<Integer> connected) throws Exception {
        long revision = recorder.highestRevision();
        await("the log reaches revision " + revision, TIMEOUT, () -> logWatcher.revision() >= revision);
        await("a compaction succeeds", TIMEOUT, () -> recorder.compact(connected.getFirst(), revision));
        for (int slot : connected) {
            await("a defragmentation succeeds", TIMEOUT, () -> recorder.defragment(slot));
        }
    }

    /**
     * Waits until every member has served a linearizable read. Then records the members' keyspace hashes, all taken at
     * one revision.
     */
    void sampleMembers() throws Exception {
        await("all members return a hash of the same revisions", TIMEOUT, () -> {
            List<Optional<Long>> revisions =
                    IntStream.range(0, size).mapToObj(recorder::revision).toList();
            if (revisions.contains(Optional.<Long>empty())) {
                return false;
            }
            List<Hash> hashes = IntStream.range(0, size)
                    .mapToObj(slot -> recorder.hash(slot, revisions.getFirst().orElseThrow()))
                    .flatMap(Optional::stream)
                    .toList();
            return hashes.size() == size
                    && hashes.stream().map(Hash::compactRevision).distinct().count() == 1;
        });
    }

    /** Stops the clients, lets the leases expire and the watchers catch up. The cluster must be healthy. */
    History finish() throws Exception {
        stopped = true;
        for (Future<?> client : clients) {
            client.get();
        }
        long deadline = recorder.nanos() + TIMEOUT.toNanos();
        while (!leases.isEmpty() && recorder.nanos() < deadline) {
            leases.removeIf(lease -> IntStream.range(0, size).allMatch(slot -> recorder.isGone(slot, lease)));
            pause(100);
        }
        sampleMembers();
        // Start a new watcher on each member. It receives all events that the member has stored since the last
        // compaction, so that these are checked too.
        IntStream.range(0, size).forEach(slot -> watchers.add(new Watcher(recorder, ALL, () -> slot)));
        long revision = recorder.highestRevision();
        for (Watcher watcher : watchers) {
            catchUp(watcher, revision);
            watcher.disconnect();
        }
        // Stop logWatcher last. A write with an unknown outcome may be applied late, and the event log must include
        // every revision that the other watchers have seen.
        catchUp(logWatcher, watchers.stream().mapToLong(Watcher::revision).max().orElseThrow());
        logWatcher.disconnect();
        return history(List.copyOf(leases));
    }

    History history(List<Long> remainingLeases) {
        return recorder.history(
                logWatcher.events(),
                watchers.stream().flatMap(watcher -> watcher.watches().stream()).toList(),
                remainingLeases);
    }

    private static void catchUp(Watcher watcher, long revision) throws Exception {
        await("a watcher reaches revision " + revision, TIMEOUT, () -> {
            watcher.poll();
            return watcher.revision() >= revision;
        });
    }

    private Watcher movingWatcher(String prefix, SplittableRandom random) {
        SplittableRandom slots = random.split();
        Watcher watcher = new Watcher(recorder, prefix, () -> slots.nextInt(size));
        watchers.add(watcher);
        repeat(random, 400, own -> {
            if (own.nextInt(10) == 0) {
                watcher.disconnect();
            } else {
                watcher.poll();
            }
        });
        return watcher;
    }

    private void write(int slot, SplittableRandom random) {
        int number = random.nextInt(KEY_COUNT);
        String key = KEYS + number;
        String other = KEYS + (number + 1) % KEY_COUNT;
        List<Request> read = List.of(new Request.Range(KEYS, LATEST, false));
        long modRevision = modRevisions.getOrDefault(key, 0L);
        Request request = switch (random.nextInt(8)) {
            case 0 -> new Request.Delete(key);
            case 1 -> new Request.Txn(key, modRevision, List.of(put(key, NO_LEASE), new Request.Delete(other)), read);
            case 2, 3 ->
                new Request.Txn(
                        key, modRevision, List.of(put(key, NO_LEASE), put(other, NO_LEASE), read.getFirst()), read);
            case 4 -> read(random);
            default -> put(key, NO_LEASE);
        };
        send(slot, request);
    }

    private Request read(SplittableRandom random) {
        String key = KEYS + random.nextInt(KEY_COUNT);
        Request.Range all = new Request.Range(ALL, LATEST, false);
        return switch (random.nextInt(6)) {
            case 0 -> new Request.Range(ALL, LATEST, true);
            case 1 -> new Request.Range(ALL, Math.max(1, logWatcher.revision() - random.nextInt(100)), false);
            case 2 -> new Request.Txn(key, modRevisions.getOrDefault(key, 0L), List.of(all), List.of());
            case 3 -> new Request.Range(key, LATEST, false);
            default -> all;
        };
    }

    private void send(int slot, Request request) {
        if (recorder.send(slot, request) instanceof Response response) {
            response.entries().forEach(entry -> modRevisions.merge(entry.key(), entry.modRevision(), Math::max));
            if (request instanceof Request.Put put) {
                modRevisions.merge(put.key(), response.revision(), Math::max);
                acknowledgedPuts.incrementAndGet();
            }
        }
    }

    /**
     * Grants a lease, attaches keys to it and renews it. Some renewals come after the lease has expired. Finally
     * revokes the lease or lets it expire.
     */
    private void holdLease(SplittableRandom random) {
        long lease = lastId.incrementAndGet();
        if (!recorder.grant(random.nextInt(size), lease, TTL_SECONDS)) {
            return;
        }
        leases.add(lease);
        for (int step = random.nextInt(4, 12); step > 0 && !stopped; step--) {
            int slot = random.nextInt(size);
            if (step % 2 == 0) {
                recorder.send(slot, put(LEASED + lease + "/" + step, lease));
            } else {
                recorder.renew(slot, lease);
            }
            pause(random.nextInt(8) == 0 ? random.nextInt(1800, 2800) : random.nextInt(400));
        }
        if (random.nextInt(3) == 0) {
            recorder.revoke(random.nextInt(size), lease);
        }
    }

    private Request put(String key, long lease) {
        return new Request.Put(key, "v" + lastId.incrementAndGet(), lease);
    }

    /**
     * Runs the step repeatedly on a new thread. Random pauses between the runs keep it from starving the members of CPU
     * time on a small machine. The pauses are given for three members, and grow so that more members share the same load.
     */
    private void repeat(SplittableRandom random, int maxPauseMillis, Consumer<SplittableRandom> step) {
        SplittableRandom own = random.split();
        clients.add(threads.submit(() -> {
            while (!stopped) {
                step.accept(own);
                pause(own.nextInt(maxPauseMillis * size / 3));
            }
        }));
    }

    private static void pause(int millis) {
        LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
    }

    @Override
    public void close() {
        stopped = true;
        threads.close();
    }
}
