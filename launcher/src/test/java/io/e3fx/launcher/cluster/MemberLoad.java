package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v2.V2Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** Writes and watches through many members concurrently, and records the acknowledged writes and received events. */
final class MemberLoad implements AutoCloseable {
    /**
     * The pause between writes. A long-polling watcher fetches one event per request, and needs this pause to keep up.
     */
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(30);

    static final String DIRECTORY = "/load";

    private final AtomicBoolean stopWriting = new AtomicBoolean();
    private final List<Thread> writers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /** The keys of acknowledged writes, by etcd index. */
    final Map<Long, String> acknowledged = new ConcurrentHashMap<>();

    final List<Watcher> watchers = new CopyOnWriteArrayList<>();
    final AtomicReference<String> failure = new AtomicReference<>("");

    /** A watcher that must receive every event from its start index on. */
    static final class Watcher {
        private final String name;
        private final Set<Long> seen = ConcurrentHashMap.newKeySet();
        private volatile long fromIndex;

        private Watcher(String name, long fromIndex) {
            this.name = name;
            this.fromIndex = fromIndex;
        }

        String name() {
            return name;
        }

        /**
         * Returns those of {@code indexes} for which no event was received, ignoring any below the watcher's start
         * index.
         */
        List<Long> missing(Set<Long> indexes) {
            return indexes.stream()
                    .filter(index -> index >= fromIndex && !seen.contains(index))
                    .sorted()
                    .toList();
        }
    }

    /** Starts a thread that keeps writing new keys through the member. Only acknowledged writes are recorded. */
    void writeThrough(ChangingCluster.ClusterNode member) {
        writers.add(Thread.startVirtualThread(() -> write(member)));
    }

    private void write(ChangingCluster.ClusterNode member) {
        try (V2Client client = new V2Client(List.of(member.endpoint()))) {
            for (int i = 0; !stopWriting.get(); i++) {
                String key = DIRECTORY + "/" + member.name() + "-" + i;
                try {
                    Event event = client.set(key, key).value().event();
                    acknowledged.put(event.node().modRevision(), key);
                } catch (EtcdException e) {
                    // Not acknowledged, so the write may or may not have been applied.
                }
                LockSupport.parkNanos(BETWEEN_WRITES.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Long-polls the member with waitIndex, and fails over to the others if it becomes unavailable.
     *
     * @param others may be modified concurrently
     */
    void pollThrough(
            ChangingCluster.ClusterNode member,
            CopyOnWriteArrayList<ChangingCluster.ClusterNode> others,
            long fromIndex) {
        Watcher watcher = new Watcher("poll at " + member.name(), fromIndex);
        watchers.add(watcher);
        threads.add(Thread.startVirtualThread(() -> poll(watcher, member, others)));
    }

    private void poll(
            Watcher watcher,
            ChangingCluster.ClusterNode first,
            CopyOnWriteArrayList<ChangingCluster.ClusterNode> others) {
        ChangingCluster.ClusterNode node = first;
        long next = watcher.fromIndex;
        int turn = 0;
        while (!Thread.currentThread().isInterrupted()) {
            try (V2Client client = new V2Client(List.of(node.endpoint()))) {
                while (true) {
                    Watch watch = Watch.subtree(TreePath.of(DIRECTORY)).from(next);
                    var event = client.poll(watch, Duration.ofSeconds(5)).value();
                    if (event.isPresent()) {
                        long index = event.get().node().modRevision();
                        watcher.seen.add(index);
                        next = index + 1;
                    }
                }
            } catch (EtcdException e) {
                if (e.getMessage().contains("cleared")) {
                    failure.compareAndSet("", watcher.name + ": " + e.getMessage());
                    return;
                }
                List<ChangingCluster.ClusterNode> now = List.copyOf(others);
                node = now.get(turn++ % now.size());
                LockSupport.parkNanos(BETWEEN_WRITES.toNanos());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Opens a streaming watch on the member, and records a failure if the stream ends or breaks. */
    void streamThrough(ChangingCluster.ClusterNode member) {
        Watcher watcher = new Watcher("stream at " + member.name(), Long.MAX_VALUE);
        watchers.add(watcher);
        threads.add(Thread.startVirtualThread(() -> stream(watcher, member)));
    }

    private void stream(Watcher watcher, ChangingCluster.ClusterNode member) {
        try (V2Client client = new V2Client(List.of(member.endpoint()));
                WatchStream stream = client.stream(Watch.subtree(TreePath.of(DIRECTORY)))) {
            watcher.fromIndex = stream.start().etcdIndex().orElseThrow() + 1;
            while (true) {
                Optional<Event> event = stream.next();
                if (event.isEmpty()) {
                    failure.compareAndSet("", watcher.name + " has ended");
                    return;
                }
                watcher.seen.add(event.get().node().modRevision());
            }
        } catch (EtcdException e) {
            failure.compareAndSet("", watcher.name + ": " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the writers. The watchers continue. */
    void stopWriting() throws InterruptedException {
        stopWriting.set(true);
        for (Thread writer : writers) {
            writer.join();
        }
    }

    @Override
    public void close() {
        stopWriting.set(true);
        threads.forEach(Thread::interrupt);
    }
}
