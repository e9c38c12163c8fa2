package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.ClusterFixture.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.V3Watcher.Change;
import io.etcd.jetcd.api.Event.EventType;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the v3 API has acknowledged is there, whoever was killed; watchers are told each revision once and in order; a lease neither
 * ends early nor stays.
 */
@Timeout(600)
@Tag("long")
class V3KilledMembersIT {
    /** Members that start again begin with a snapshot. */
    private static final String[] FLAGS = {"--snapshot-count", "50"};

    @TempDir
    private Path temporary;

    private ChangingCluster cluster;
    private List<ChangingCluster.Ship> members;
    private List<ManagedChannel> channels;
    private V3Load load;
    private V3LeaseLoad leases;
    private final List<V3Watcher> watchers = new ArrayList<>();

    @BeforeEach
    void begin() throws Exception {
        cluster = new ChangingCluster(temporary.resolve("fleet"));
        members = List.of(cluster.build("m1"), cluster.build("m2"), cluster.build("m3"));
        channels = members.stream().map(V3KilledMembersIT::connect).toList();
        load = new V3Load();
        leases = new V3LeaseLoad(channels, 3);
        cluster.found(members, FLAGS);
        for (int i = 0; i < members.size(); i++) {
            load.writeThrough(members.get(i).name(), channels.get(i));
        }
        watchAll();
    }

    @AfterEach
    void end() {
        load.close();
        leases.close();
        watchers.forEach(V3Watcher::close);
        channels.forEach(ManagedChannel::shutdownNow);
        cluster.close();
    }

    @Test
    void nothingIsLostWhenTheLeaderIsKilledAndThenAnother() throws Exception {
        ChangingCluster.Ship leader = cluster.leader(members.getFirst());
        kill(List.of(leader));
        kill(List.of(otherThan(leader)));
        assertNothingIsLost();
    }

    @Test
    void nothingIsLostWhenOneTwoOrAllAreKilledAgainAndAgain() throws Exception {
        for (int round = 0; round < 2; round++) {
            ChangingCluster.Ship leader = cluster.leader(members.getFirst());
            kill(List.of(leader));
            kill(List.of(leader, otherThan(leader)));
            kill(members);
            for (ChangingCluster.Ship member : members) {
                kill(List.of(member));
            }
        }
        assertNothingIsLost();
    }

    private static ManagedChannel connect(ChangingCluster.Ship member) {
        return ManagedChannelBuilder.forTarget(member.clientUrl().replace("http://", "dns:///"))
                .usePlaintext()
                .build();
    }

    private void watchAll() {
        members.forEach(member -> watchers.add(new V3Watcher(connect(member), change -> {
            if (change.type() == EventType.DELETE) {
                leases.ended(change.key());
            }
        })));
    }

    private ChangingCluster.Ship otherThan(ChangingCluster.Ship member) {
        return members.get((members.indexOf(member) + 1) % members.size());
    }

    /** Under load, and starts them again. */
    private void kill(List<ChangingCluster.Ship> victims) throws Exception {
        awaitWrites();
        for (ChangingCluster.Ship victim : victims) {
            cluster.kill(victim);
        }
        if (victims.size() == 1) {
            awaitWrites();
        }
        for (ChangingCluster.Ship victim : victims) {
            cluster.start(victim, "new", members, FLAGS);
        }
        for (ChangingCluster.Ship victim : victims) {
            cluster.awaitHealthy(victim);
        }
    }

    private void awaitWrites() throws Exception {
        int before = load.acknowledged.size();
        ClusterFixture.await("writes go on", PATIENCE, () -> load.acknowledged.size() > before + 50);
    }

    private void assertNothingIsLost() throws Exception {
        awaitWrites();
        ClusterFixture.await("leases are kept", PATIENCE, () -> leases.kept() > 0);
        load.enough();
        leases.enough();
        ClusterFixture.await("all leases end", PATIENCE, leases::areGone);
        assertThat(leases.endedTooEarly()).isEmpty();
        assertThat(load.oldReads).isEmpty();

        // A write that nobody waits for any more may still come.
        long revision = everything(channels.getFirst(), 0).getHeader().getRevision();
        watchAll();
        for (V3Watcher watcher : watchers) {
            ClusterFixture.await("all is watched", PATIENCE, () -> watcher.next() > revision);
            assertThat(watcher.failure()).isEmpty();
        }
        List<Change> history = watchers.getFirst().changes(revision);
        for (V3Watcher watcher : watchers) {
            assertThat(watcher.changes(revision).equals(history))
                    .as("all are told the same")
                    .isTrue();
        }
        assertInOrder(history, revision);
        assertThat(new HashSet<>(history)).containsAll(load.acknowledged);
        for (ManagedChannel member : channels) {
            assertThat(keys(everything(member, revision))).isEqualTo(keys(history));
        }
    }

    /** Each revision, each write once, and a counter that nobody has set back. */
    private static void assertInOrder(List<Change> history, long revision) {
        assertThat(history.getFirst().revision()).isEqualTo(2);
        assertThat(history.getLast().revision()).isEqualTo(revision);
        for (int i = 1; i < history.size(); i++) {
            assertThat(history.get(i).revision() - history.get(i - 1).revision())
                    .as("from %s to %s", history.get(i - 1), history.get(i))
                    .isIn(0L, 1L);
        }
        Map<Boolean, List<String>> counted = history.stream()
                .filter(change -> change.type() == EventType.PUT)
                .collect(Collectors.partitioningBy(
                        change -> change.key().equals(V3Load.COUNTER),
                        Collectors.mapping(Change::value, Collectors.toList())));
        assertThat(counted.get(true))
                .isEqualTo(IntStream.rangeClosed(1, counted.get(true).size())
                        .mapToObj(Integer::toString)
                        .toList());
        assertThat(counted.get(false)).doesNotHaveDuplicates();
    }

    private static RangeResponse everything(ManagedChannel member, long revision) {
        return KVGrpc.newBlockingStub(member)
                .range(RangeRequest.newBuilder()
                        .setKey(V3Watcher.ALL)
                        .setRangeEnd(V3Watcher.ALL)
                        .setRevision(revision)
                        .build());
    }

    private static Map<String, String> keys(RangeResponse everything) {
        return everything.getKvsList().stream()
                .collect(Collectors.toMap(
                        pair -> pair.getKey().toString(UTF_8),
                        pair -> pair.getValue().toString(UTF_8)));
    }

    private static Map<String, String> keys(List<Change> history) {
        Map<String, String> keys = new TreeMap<>();
        for (Change change : history) {
            switch (change.type()) {
                case PUT -> keys.put(change.key(), change.value());
                default -> keys.remove(change.key());
            }
        }
        return keys;
    }
}
