package io.e3fx.launcher.robustness;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.launcher.cluster.files.ClusterFixture.await;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.process.FaultyCluster;
import io.e3fx.launcher.cluster.process.FaultyCluster.Fault;
import io.e3fx.launcher.robustness.History.Operation;
import io.e3fx.launcher.robustness.History.Response;
import io.e3fx.launcher.robustness.Schedule.Event;
import io.e3fx.launcher.robustness.Schedule.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects overlapping faults into members under load, checks their availability after each step, and finally checks
 * the recorded requests and responses. The seed determines the {@link Schedule} and the clients' choices, but not the
 * timing. A failed run leaves its history and the members' logs and data on disk.
 *
 * <p>The properties {@code e3fx.robustness.seed}, {@code e3fx.robustness.seeds} and {@code e3fx.robustness.rounds}
 * repeat or extend a run.
 */
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.DAYS) // No real limit: the duration is configurable and each wait times out.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class RobustnessIT {
    /** These have three members, because five are too slow beside other tests on two cores. */
    private static final List<Long> DEFAULT_SEEDS = List.of(11L, 46L, 358L);

    private static final int DEFAULT_ROUNDS = 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    static List<Long> seeds() {
        Long first = Long.getLong("e3fx.robustness.seed");
        if (first == null) {
            return DEFAULT_SEEDS;
        }
        return LongStream.range(first, first + Long.getLong("e3fx.robustness.seeds", 1))
                .boxed()
                .toList();
    }

    @Test
    void defaultSeedsCoverEveryFaultAndEvent() {
        List<Schedule> schedules = DEFAULT_SEEDS.stream()
                .map(seed -> Schedule.generate(new SplittableRandom(seed), DEFAULT_ROUNDS))
                .toList();
        List<Step> steps = schedules.stream()
                .flatMap(schedule -> schedule.steps().stream())
                .toList();

        assertThat(schedules).extracting(Schedule::size).containsOnly(3);
        assertThat(schedules).extracting(Schedule::lateCount).contains(0, 1);
        assertThat(steps).contains(Event.values());
        for (Fault fault : Fault.values()) {
            assertThat(steps).contains(new Schedule.Inject(fault, 0), new Schedule.Inject(fault, 1));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void guaranteesHoldUnderOverlappingFaults(long seed) throws Exception {
        int rounds = Integer.getInteger("e3fx.robustness.rounds", DEFAULT_ROUNDS);
        String run = "-De3fx.robustness.seed=" + seed + " -De3fx.robustness.rounds=" + rounds + " in " + folder;
        System.out.println(run);
        SplittableRandom random = new SplittableRandom(seed);
        Schedule schedule = Schedule.generate(random, rounds);
        History history;
        try (FaultyCluster cluster = new FaultyCluster(folder, schedule.size());
                Recorder recorder = new Recorder(cluster::clientUrl)) {
            cluster.start(schedule.lateCount());
            try (Workload workload = new Workload(recorder, schedule.size(), random.split())) {
                try {
                    for (Step step : schedule.steps()) {
                        if (cluster.hasMajority()) {
                            workload.awaitPuts(random.nextInt(5, 20));
                        }
                        System.out.printf("%7.3f s: %s on %s%n", recorder.nanos() / 1e9, step, cluster);
                        execute(step, cluster, workload);
                        checkAvailability(cluster, workload, recorder);
                        if (cluster.connected().size() == schedule.size()) {
                            workload.sampleMembers();
                        }
                    }
                    history = workload.finish();
                } finally {
                    save(workload.history(List.of()));
                }
            }
        }
        Map<String, Long> figures = figures(history);
        System.out.println("seed " + seed + ": " + figures);

        assertThat(Checker.check(history).stream().limit(10)).as(run).isEmpty();
        assertThat(figures)
                .as(run)
                .containsKeys("Put", "Delete", "Range", "Txn", "UNKNOWN")
                .containsKeys("lease RENEWED", "lease GONE", "events", "watches compacted", "hashes");
    }

    private static void execute(Step step, FaultyCluster cluster, Workload workload) throws Exception {
        switch (step) {
            case Schedule.Inject(var fault, var distance) -> cluster.inject(fault, cluster.fromLeader(distance));
            case Schedule.Heal(var count) -> cluster.heal(count);
            case Schedule.Compact _ -> workload.compact(cluster.connected());
            case Event event -> {
                switch (event) {
                    case OUTGROW_LOG -> workload.outgrowLog(cluster.connected());
                    case KILL_ALL -> cluster.killAll();
                    case WIPE -> cluster.wipe();
                    case REPLACE_LEADER -> cluster.replace(cluster.fromLeader(0));
                    case REPLACE_FOLLOWER -> cluster.replace(cluster.fromLeader(1));
                }
            }
        }
    }

    /** Waits until each member of a connected majority serves, and no member of a minority names a leader. */
    private static void checkAvailability(FaultyCluster cluster, Workload workload, Recorder recorder)
            throws Exception {
        if (cluster.hasMajority()) {
            cluster.awaitSettled();
            for (int slot : cluster.connected()) {
                workload.awaitServes(slot);
            }
        }
        List<Integer> minority = cluster.inMinority();
        await(
                "the minority names no leader in " + cluster,
                TIMEOUT,
                () -> minority.stream().allMatch(recorder::namesNoLeader));
    }

    private static Map<String, Long> figures(History history) {
        Stream<String> names = Stream.of(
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
