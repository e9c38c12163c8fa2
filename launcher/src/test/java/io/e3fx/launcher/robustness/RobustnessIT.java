package io.e3fx.launcher.robustness;

import static io.e3fx.launcher.cluster.process.FaultyCluster.SIZE;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.process.FaultyCluster;
import io.e3fx.launcher.robustness.History.Operation;
import io.e3fx.launcher.robustness.History.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects faults into three members under load, and checks the recorded requests and responses. The seed determines the
 * faults and the clients' choices, but not the timing. A failed run leaves its history and the members' logs and data
 * on disk.
 */
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.DAYS) // No real limit: the duration is configurable and each wait times out.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class RobustnessIT {
    private final long seed = Long.getLong("e3fx.robustness.seed", new SplittableRandom().nextLong(1_000_000));
    private final long seconds = Long.getLong("e3fx.robustness.seconds", 60);
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<Fault> injected = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private enum Fault {
        KILL,
        KILL_TWO,
        KILL_ALL,
        STOP,
        PAUSE,
        PARTITION,
        /** A partition that lasts until the isolated member needs a snapshot to catch up. */
        LONG_PARTITION,
        WIPE,
        REPLACE,
        /** Compacts while a member is down, so that the revisions that its watchers still need are gone. */
        COMPACT
    }

    @Test
    void consistencyGuaranteesHoldUnderInjectedFaults() throws Exception {
        String run = "-De3fx.robustness.seed=" + seed + " -De3fx.robustness.seconds=" + seconds + " in " + folder;
        System.out.println(run);
        History history;
        try (FaultyCluster cluster = new FaultyCluster(folder);
                Recorder recorder = new Recorder(cluster::clientUrl)) {
            cluster.start();
            try (Workload workload = new Workload(recorder, random.split())) {
                try {
                    injectFaults(cluster, workload, recorder);
                    history = workload.finish();
                } finally {
                    save(workload.history(List.of()));
                }
            }
        }
        Map<String, Long> figures = figures(history);
        System.out.println("seed " + seed + ": " + figures);

        assertThat(Checker.check(history).stream().limit(10)).as(run).isEmpty();
        assertThat(injected).contains(Fault.values());
        assertThat(figures)
                .as(run)
                .containsKeys("Put", "Delete", "Range", "Txn", "UNKNOWN")
                .containsKeys("lease RENEWED", "lease GONE", "events", "watches compacted", "hashes");
    }

    /** Injects rounds of all faults in random order until the time is over. The first round is always completed. */
    private void injectFaults(FaultyCluster cluster, Workload workload, Recorder recorder) throws Exception {
        long endNanos = recorder.nanos() + TimeUnit.SECONDS.toNanos(seconds);
        List<Fault> round = new ArrayList<>();
        while (injected.size() < Fault.values().length || recorder.nanos() < endNanos) {
            if (round.isEmpty()) {
                Collections.addAll(round, Fault.values());
                Collections.shuffle(round, random);
            }
            workload.awaitPuts(random.nextInt(5, 30));
            Fault fault = round.removeLast();
            int distance = random.nextBoolean() ? 0 : random.nextInt(1, SIZE);
            int slot = (cluster.leader() + distance) % SIZE;
            System.out.printf(
                    "%7.3f s: %s %s (%s)%n",
                    recorder.nanos() / 1e9, fault, cluster.clientUrl(slot), distance == 0 ? "leader" : "follower");
            inject(fault, slot, cluster, workload);
            injected.add(fault);
            cluster.awaitHealthy();
            workload.sampleMembers();
        }
    }

    private void inject(Fault fault, int slot, FaultyCluster cluster, Workload workload) throws Exception {
        int puts = random.nextInt(5, 60);
        boolean compacts = fault == Fault.COMPACT || random.nextInt(4) == 0;
        FaultyCluster.ConcurrentAction majorityWorks = () -> {
            workload.awaitPuts(puts);
            if (fault == Fault.LONG_PARTITION) {
                workload.outgrowLog(slot);
            }
            if (compacts) {
                workload.compact((slot + 1) % SIZE);
            }
        };
        switch (fault) {
            case KILL, COMPACT -> cluster.kill(slot, 1, majorityWorks);
            case KILL_TWO -> cluster.kill(slot, 2, () -> {});
            case KILL_ALL -> cluster.kill(slot, SIZE, () -> {});
            case STOP -> cluster.stop(slot, majorityWorks);
            case PAUSE -> cluster.pause(slot, majorityWorks);
            case PARTITION, LONG_PARTITION -> cluster.partition(slot, majorityWorks);
            case WIPE -> cluster.wipe(slot, majorityWorks);
            case REPLACE -> cluster.replace(slot, majorityWorks);
        }
    }

    private Map<String, Long> figures(History history) {
        Stream<String> names = Stream.of(
                        injected.stream().map(fault -> "fault " + fault),
                        history.operations().stream().map(RobustnessIT::name),
                        history.leaseCalls().stream().map(call -> "lease " + call.kind()),
                        history.hashes().stream().map(_ -> "hashes"),
                        history.watches().stream().map(_ -> "watches"),
                        history.watches().stream()
                                .flatMap(watch -> watch.notifications().stream())
                                .flatMap(RobustnessIT::names))
                .flatMap(stream -> stream);
        return names.collect(groupingBy(name -> name, TreeMap::new, counting()));
    }

    private static String name(Operation operation) {
        return operation.outcome() instanceof Response
                ? operation.request().getClass().getSimpleName()
                : operation.outcome().toString();
    }

    private static Stream<String> names(History.Notification notification) {
        return switch (notification) {
            case History.Events(var _, var events) -> events.stream().map(_ -> "events");
            case History.Progress _ -> Stream.of("watch progress");
            case History.Cancelled _ -> Stream.of("watches compacted");
        };
    }

    private void save(History history) throws IOException {
        List<String> lines = Stream.of(
                        history.log(), history.operations(), history.watches(), history.leaseCalls(), history.hashes())
                .flatMap(List::stream)
                .map(Object::toString)
                .toList();
        Files.write(folder.resolve("history.txt"), lines);
    }
}
