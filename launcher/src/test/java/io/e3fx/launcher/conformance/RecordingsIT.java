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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that real members reproduce the recorded responses of etcd 3.4.23 byte for byte.
 *
 * <p>Each recording is replayed twice: through a follower of a three-member cluster, and through a leader. The second
 * replay uses a one-member cluster, unless the recording needs three members.
 *
 * <p>The two clusters run concurrently. Each replays only one recording at a time, because the indexes in the responses
 * must match exactly.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class RecordingsIT {
    /** The multiplier for timeouts, because several clusters share the machine. */
    private static final double SLOW = 1.5;

    private final List<Recording> recordings = Recording.all();
    private final List<Route> routes = new ArrayList<>();
    private final List<MemberProcesses> clusters = new ArrayList<>();

    @TempDir
    private static Path folder;

    /**
     * One way to replay recordings, such as through a follower.
     *
     * @param bases the members' client URLs
     * @param problems the differences from the recorded responses, by recording name
     */
    private record Route(String name, List<URI> bases, Map<String, CompletableFuture<List<String>>> problems) {}

    @BeforeAll
    void startMembersAndPlay() throws Exception {
        Predicate<Recording> needsCluster = recording -> recording.tags().contains("cluster");
        List<URI> three = start(3).leaderFirst();
        Route follower = add("three through a follower", three.reversed(), _ -> true);
        Route leader = add("three through the leader", three, needsCluster);
        Thread.startVirtualThread(() -> List.of(follower, leader).forEach(this::playAll));
        Route single = add("one member", start(1).clientUrls(), needsCluster.negate());
        Thread.startVirtualThread(() -> playAll(single));
    }

    private MemberProcesses start(int size) throws Exception {
        // The replay assumes that the leader never changes, so use a long election timeout.
        clusters.add(MemberProcesses.start(folder.resolve("size-" + size), size, "--election-timeout=10000"));
        return clusters.getLast();
    }

    private Route add(String name, List<URI> bases, Predicate<Recording> selected) {
        Route route = new Route(name, bases, new LinkedHashMap<>());
        routes.add(route);
        for (Recording recording : recordings) {
            if (selected.test(recording)) {
                route.problems().put(recording.name(), new CompletableFuture<>());
            }
        }
        return route;
    }

    private void playAll(Route route) {
        try {
            RecordingPlayer player = new RecordingPlayer(route.bases(), SLOW);
            for (Recording recording : recordings) {
                if (route.problems().containsKey(recording.name())) {
                    route.problems().get(recording.name()).complete(player.play(recording));
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            route.problems().values().forEach(found -> found.completeExceptionally(e));
        }
    }

    @AfterAll
    void end() {
        clusters.forEach(MemberProcesses::close);
    }

    @TestFactory
    Stream<DynamicContainer> responsesMatchRecordings() {
        return routes.stream()
                .map(route -> DynamicContainer.dynamicContainer(
                        route.name(),
                        route.problems().entrySet().stream()
                                .map(played -> DynamicTest.dynamicTest(
                                        played.getKey(), () -> assertNoProblem(route, played.getKey())))));
    }

    private static void assertNoProblem(Route route, String recording) {
        assertThat(route.problems().get(recording).join())
                .as(recording + ", " + route.name())
                .isEmpty();
    }
}
