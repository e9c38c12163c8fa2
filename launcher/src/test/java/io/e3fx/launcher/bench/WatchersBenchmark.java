package io.e3fx.launcher.bench;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.StartedMembers;
import io.e3fx.launcher.cluster.spec.StartedMembers.Program;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures 10,000 watchers on one of three members: the memory per watcher, the time to notify all of them, and the PUT
 * throughput meanwhile. Runs on e3fx and then on etcd, if it is installed.
 */
class WatchersBenchmark {
    private static final int WATCHERS = 10_000;
    private static final int ROUNDS = 5;
    private static final int CONNECTIONS = 16;
    private static final Duration LEG = Duration.ofSeconds(8);
    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    /**
     * The results of all rounds for e3fx or for etcd: the PUT rates without and with watchers, and the times to notify
     * all watchers.
     */
    private record Rates(List<Double> without, List<Double> with, List<Double> fanOutMillis) {
        Rates() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    @Test
    void measuresCostOfTenThousandWatchers() throws Exception {
        measure(Program.E3FX);
        if (ExternalProgram.ETCD.isInstalled()) {
            measure(Program.ETCD);
        }
    }

    private void measure(Program program) throws Exception {
        try (StartedMembers members = StartedMembers.start(program, folder.resolve(program.name()))) {
            HttpConnection.awaitWrite(members.endpoints().getFirst());
            MeasuredCluster cluster =
                    MeasuredCluster.find(ApiVersion.V2, members.endpoints(), ClientOptions.defaults());
            Endpoint member = cluster.leader();
            long pid = members.pids().get(members.endpoints().indexOf(member));
            Generator load = cluster.prepare(Load.PUT, CONNECTIONS);
            var _ = load.send(WARM_UP);
            ProcessFootprint before = memory(program, pid);
            ProcessFootprint after;
            try (WatcherFleet first = new WatcherFleet(member, WATCHERS, "/watched")) {
                measureFanOut(first, member);
                first.watch(TIMEOUT);
                after = memory(program, pid);
            }
            printMemory(program, before, after);
            Rates figures = new Rates();
            for (int round = 0; round < ROUNDS; round++) {
                round(member, load, figures);
            }
            print(program, figures);
        }
    }

    private static ProcessFootprint memory(Program program, long pid) throws IOException, InterruptedException {
        return switch (program) {
            case E3FX -> ProcessFootprint.ofJava(pid);
            case ETCD -> ProcessFootprint.ofNative(pid);
        };
    }

    private static void round(Endpoint member, Generator load, Rates figures) throws Exception {
        figures.without.add(load.send(LEG).perSecond());
        try (WatcherFleet fleet = new WatcherFleet(member, WATCHERS, "/watched")) {
            fleet.watch(TIMEOUT);
            figures.with.add(load.send(LEG).perSecond());
            figures.fanOutMillis.add(timeEvent(fleet, member));
            figures.fanOutMillis.add(measureFanOut(fleet, member));
        }
    }

    private static double measureFanOut(WatcherFleet fleet, Endpoint member) throws IOException {
        fleet.watch(TIMEOUT);
        return timeEvent(fleet, member);
    }

    /** Returns the milliseconds from sending a PUT until the last watcher has received the whole event. */
    private static double timeEvent(WatcherFleet fleet, Endpoint member) throws IOException {
        long start = System.nanoTime();
        try (HttpConnection connection = new HttpConnection(member)) {
            connection.exchange("PUT", "/v2/keys/watched/key", "value=1");
        }
        fleet.awaitEvent(TIMEOUT);
        return (System.nanoTime() - start) / 1e6;
    }

    @SuppressWarnings("SystemOut") // A benchmark prints its results.
    private static void printMemory(Program name, ProcessFootprint before, ProcessFootprint after) {
        System.out.printf(
                "%s: %,d watchers: resident from %,d to %,d KiB, %.1f KiB each%s%n",
                name,
                WATCHERS,
                before.residentBytes() / 1024,
                after.residentBytes() / 1024,
                each(before.residentBytes(), after.residentBytes()),
                before.liveBytes().isPresent() && after.liveBytes().isPresent()
                        ? "; live objects %.1f KiB each"
                                .formatted(each(
                                        before.liveBytes().getAsLong(),
                                        after.liveBytes().getAsLong()))
                        : "");
    }

    private static double each(long bytesBefore, long bytesAfter) {
        return (bytesAfter - bytesBefore) / 1024.0 / WATCHERS;
    }

    @SuppressWarnings("SystemOut") // A benchmark prints its results.
    private static void print(Program name, Rates figures) {
        PrintStream out = System.out;
        out.printf(
                "%s: PUT/s without %.0f, with %,d watchers %.0f (%.0f %%); all notified in %.0f ms%n",
                name,
                median(figures.without),
                WATCHERS,
                median(figures.with),
                100 * median(figures.with) / median(figures.without),
                median(figures.fanOutMillis));
        out.printf("  all rounds: %s%n", figures);
    }

    private static double median(List<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        return sorted.get(sorted.size() / 2);
    }
}
