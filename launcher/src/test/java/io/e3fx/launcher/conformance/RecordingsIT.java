package io.e3fx.launcher.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.MemberProcesses;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real members must reproduce the recorded responses of etcd 3.4.23 byte for byte. Each recording is replayed through a
 * follower of a three-member cluster, and through a leader, which is a single member unless the recording needs three.
 * Indexes must be exact, so each cluster replays one recording at a time; the two clusters run concurrently.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordingsIT {
    /** The multiplier for timeouts, because several clusters share the machine. */
    private static final double SLOW = 1.5;

    private final List<Recording> recordings = Recording.all();
    private final List<Way> ways = new ArrayList<>();
    private final List<MemberProcesses> clusters = new ArrayList<>();

    @TempDir
    private static Path folder;

    /** The endpoints through which recordings are replayed, and the differences found for each recording. */
    private record Way(String name, List<URI> bases, Map<String, CompletableFuture<List<String>>> problems) {}

    @BeforeAll
    void startMembersAndPlay() throws Exception {
        Predicate<Recording> needsCluster = recording -> recording.tags().contains("cluster");
        List<URI> three = start(3).leaderFirst();
        Way follower = add("three through a follower", three.reversed(), _ -> true);
        Way leader = add("three through the leader", three, needsCluster);
        Thread.startVirtualThread(() -> List.of(follower, leader).forEach(this::playAll));
        Way single = add("one member", start(1).clientUrls(), needsCluster.negate());
        Thread.startVirtualThread(() -> playAll(single));
    }

    private MemberProcesses start(int size) throws Exception {
        clusters.add(MemberProcesses.start(folder.resolve("size-" + size), size));
        return clusters.getLast();
    }

    private Way add(String name, List<URI> bases, Predicate<Recording> selected) {
        Way way = new Way(name, bases, new LinkedHashMap<>());
        ways.add(way);
        for (Recording recording : recordings) {
            if (selected.test(recording)) {
                way.problems().put(recording.name(), new CompletableFuture<>());
            }
        }
        return way;
    }

    private void playAll(Way way) {
        try {
            RecordingPlayer player = new RecordingPlayer(way.bases(), SLOW);
            for (Recording recording : recordings) {
                if (way.problems().containsKey(recording.name())) {
                    way.problems().get(recording.name()).complete(player.play(recording));
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            way.problems().values().forEach(found -> found.completeExceptionally(e));
        }
    }

    @AfterAll
    void end() {
        clusters.forEach(MemberProcesses::close);
    }

    @TestFactory
    Stream<DynamicContainer> theAnswersAreAsRecorded() {
        return ways.stream()
                .map(way -> DynamicContainer.dynamicContainer(
                        way.name(),
                        way.problems().entrySet().stream()
                                .map(played -> DynamicTest.dynamicTest(
                                        played.getKey(), () -> assertNoProblem(way, played.getKey())))));
    }

    private static void assertNoProblem(Way way, String recording) {
        assertThat(way.problems().get(recording).join())
                .as(recording + ", " + way.name())
                .isEmpty();
    }
}
