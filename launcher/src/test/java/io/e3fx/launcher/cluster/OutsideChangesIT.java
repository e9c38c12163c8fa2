package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.Sockets;
import io.e3fx.testkit.Needs;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes the members of a local cluster with etcd's own etcdctl. */
@Tag("long")
@Timeout(600)
@Needs(ETCDCTL)
class OutsideChangesIT {

    @TempDir
    private Path home;

    @Test
    void followsTheMemberListOfTheCluster() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"), 2);
        KnownCluster known = new KnownCluster(folder);
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            MemberLayout first = cluster.layout().member("etcd1");
            MemberLayout second = cluster.layout().member("etcd2");

            etcdctl(second, "member", "remove", id(first));
            ClusterFixture.await("the removal", TIMEOUT, () -> cluster.layout().isRemoved("etcd1"));
            assertThat(run(0, "status")).contains("healthy, 1 of 1", "etcd1 was removed");
            assertThat(run(1, "start", "etcd1")).contains("etcd1 was removed");
            assertThat(known.endpoints()).containsExactly(second.endpoint());

            run(0, "add", "--learner");
            assertThat(run(0, "ps")).containsPattern("etcd3 .* learner");
            assertThat(run(0, "ps", "--json")).contains("\"isLearner\"", "\"follower\"");
            assertThat(run(1, "stop", "follower")).contains("etcd2 is the only voter");
            etcdctl(second, "member", "promote", id(cluster.layout().member("etcd3")));
            ClusterFixture.await(
                    "the promotion", TIMEOUT, () -> known.endpoints().size() == 2);
            assertThat(run(0, "status")).doesNotContain("Learner");

            String peerUrl = "--peer-urls=" + first.endpoint();
            etcdctl(second, "member", "add", "other", "--learner", peerUrl);
            ClusterFixture.await(
                    "the addition", TIMEOUT, () -> !cluster.layout().external().isEmpty());
            assertThat(run(0, "status")).contains("has never started");
            run(0, "wipe", "etcd3", "--yes");
            etcdctl(
                    second,
                    "member",
                    "remove",
                    cluster.layout().external().getFirst().id());

            etcdctl(second, "member", "add", "other", peerUrl);
            ClusterFixture.await(
                    "the new voter", TIMEOUT, () -> cluster.quorum().members() == 3);
            assertThat(run(4, "status")).contains("degraded, 2 of 3");
            assertThat(run(1, "wipe", "etcd3", "--yes")).contains("has never started");
            etcdctl(
                    second,
                    "member",
                    "remove",
                    cluster.layout().external().getFirst().id());

            assertThat(first.dataDirectory()).exists();
            run(0, "remove", "etcd1", "--yes");
            assertThat(first.dataDirectory()).doesNotExist();
            assertThat(run(0, "status")).contains("healthy, 2 of 2").doesNotContain("etcd1");
        }
    }

    @Test
    void memberThatWasRemovedWhileStoppedStaysRemoved() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"), 3);
        KnownCluster known = new KnownCluster(folder);
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            String id = id(cluster.layout().member("etcd1"));
            run(0, "stop", "etcd1");
            etcdctl(cluster.layout().member("etcd2"), "member", "remove", id);
        }
        List<MemberLayout> members = known.readStatus().layout().members();
        assertThat(members).extracting(MemberLayout::name).containsExactly("etcd2", "etcd3");

        int shownPort = members.getFirst().ports().clientPort();
        new StoppedCluster(known).configure(Optional.empty(), List.of(), shownPort, ClusterSpec.ANY);
        assertThat(known.readStatus().layout().members()).isEqualTo(members);

        new StoppedCluster(known).wipe(StoppedCluster.Extent.DATA);
        assertThat(known.readStatus().layout().members()).isEqualTo(members);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false"})
    void memberAddedAtPeerUrlOfRemovedOneIsNewUntilWipeStartsIt(boolean isLearner, boolean wasStopped)
            throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"), 3);
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            MemberLayout first = cluster.layout().member("etcd1");
            MemberLayout third = cluster.layout().member("etcd3");
            String oldId = id(third);
            if (wasStopped) {
                run(0, "stop", "etcd3");
            }
            etcdctl(first, "member", "remove", oldId);
            ClusterFixture.await(
                    "the exit",
                    TIMEOUT,
                    () -> !Sockets.accepts(
                            new InetSocketAddress("127.0.0.1", third.ports().peerPort()), 1000));
            etcdctl(first, "member", "add", "etcd3", "--learner=" + isLearner, "--peer-urls=" + third.peerUrl());
            ClusterFixture.await(
                    "the addition", TIMEOUT, () -> !cluster.layout().external().isEmpty());
            String newId = cluster.layout().external().getFirst().id();

            assertThat(run(isLearner ? 0 : 4, "status"))
                    .contains(newId + " has never started", "etcd3 was removed", "wipe etcd3")
                    .doesNotContain("permanently removed");

            run(0, "wipe", "etcd3", "--yes");
            assertThat(id(third)).isEqualTo(newId);
            assertThat(cluster.layout().member("etcd3").isLearner()).isEqualTo(isLearner);
            run(0, "promote", "etcd3");
            assertThat(run(0, "status")).contains("healthy, 3 of 3").doesNotContain("Learner", "was removed");
        }
    }

    @Test
    void addMakesVoterOfLearnerThatWaitsAtItsPeerUrl() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"), 1);
        try (LocalCluster cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {})) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
            MemberLayout first = cluster.layout().member("etcd1");
            int peerPort = ClusterSpec.portsForNewMember(
                            cluster.members().record().ports(), "etcd2")
                    .peerPort();
            etcdctl(first, "member", "add", "etcd2", "--learner", "--peer-urls=http://127.0.0.1:" + peerPort);
            ClusterFixture.await(
                    "the addition", TIMEOUT, () -> !cluster.layout().external().isEmpty());

            run(0, "add");

            assertThat(run(0, "etcdctl", "--endpoints=" + first.endpoint(), "member", "list")
                            .lines())
                    .filteredOn(line -> line.contains(", started, etcd2,"))
                    .singleElement()
                    .asString()
                    .endsWith(", false");
        }
    }

    private static String id(MemberLayout member) throws InterruptedException {
        return MemberAdmin.of(member).raft().orElseThrow().memberId();
    }

    /** Repeats the command until it succeeds, because a change needs members that have been connected for 5 s. */
    private static void etcdctl(MemberLayout member, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(ETCDCTL.path(), "--endpoints=" + member.endpoint()));
        command.addAll(List.of(words));
        ClusterFixture.await(
                String.join(" ", words),
                TIMEOUT,
                () -> new ProcessBuilder(command)
                                .redirectErrorStream(true)
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .start()
                                .waitFor()
                        == 0);
    }

    private String run(int status, String... words) {
        CommandRun result = CommandRun.of(home, words);
        result.assertStatus(status);
        return result.out() + result.err();
    }
}
