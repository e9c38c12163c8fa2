package io.e3fx.launcher.cli;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.launcher.cluster.files.ClusterFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the member commands on a running cluster. All tests share one cluster and leave it healthy. */
@Tag("long")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP to pause a process")
class MemberCommandsIT {

    /**
     * How long a request to an isolated member may take to fail. The request timeout and two election timeouts add up
     * to 6 s; the rest is a margin for a busy machine.
     */
    private static final Duration FAILURE_DEADLINE = Duration.ofMillis(7500);

    @TempDir(factory = AwkwardFolder.class)
    private static Path home;

    private static final List<ClusterEvent> EVENTS = new CopyOnWriteArrayList<>();
    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
        cluster = LocalCluster.open(folder, NodeRuntime.find(), EVENTS::add);
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void restoreCluster() throws Exception {
        run("heal");
        for (String member : names()) {
            run("resume", member);
            run("start", member);
        }
        cluster.awaitReady(TIMEOUT);
    }

    @Test
    void clusterToleratesKilledMemberWhichLaterCatchesUp() throws Exception {
        assertThat(run("kill", "etcd2")).isEqualTo(new CommandRun(0, "etcd2 was killed\n", ""));
        assertThat(run("ps").out()).containsPattern("etcd2 .*Exit 137");
        awaitWritten("etcd1", "/kill", "1");
        awaitWritten("etcd3", "/kill", "2");
        assertThat(run("isolate", "etcd2").err())
                .isEqualTo("e3fx: etcd2 is not running: start it with 'e3fx start etcd2'\n");

        assertThat(run("start", "etcd2").out()).startsWith("etcd2 is ready at http://127.0.0.1:");
        awaitRead("etcd2", "/kill", "2");
    }

    @Test
    void pausedMemberStopsRespondingAndCatchesUpAfterResume() throws Exception {
        assertThat(run("pause", "etcd3").out()).isEqualTo("etcd3 is paused\n");
        assertThat(run("ps").out()).containsPattern("etcd3 .*Paused");
        awaitWritten("etcd1", "/pause", "1");
        for (String command : List.of("isolate", "slow", "heal", "lead")) {
            assertThat(run(command, "etcd3"))
                    .as(command)
                    .isEqualTo(new CommandRun(1, "", "e3fx: etcd3 is paused: resume it with 'e3fx resume etcd3'\n"));
        }
        assertThat(run("add").err()).contains("only while all others are ready; not ready: etcd3");

        assertThat(run("resume", "etcd3").out()).isEqualTo("etcd3 was resumed\n");
        awaitRead("etcd3", "/pause", "1");
    }

    @Test
    void isolatedLeaderIsReplacedAndRejoinsAsFollowerWhenHealed() throws Exception {
        String isolated = awaitLeader(names());
        awaitWritten(isolated, "/isolate", "before");
        List<String> others =
                names().stream().filter(member -> !member.equals(isolated)).toList();

        assertThat(run("isolate", isolated, "--for", "5m").out()).isEqualTo(isolated + " is isolated for 5m\n");

        assertThat(run("ps").out()).containsPattern(isolated + " .*Up.*, isolated for (5m|4m[0-9]+s) ");
        String leader = awaitLeader(others);
        awaitWritten(leader, "/isolate", "meanwhile");
        try (V2Client client = client(isolated)) {
            assertThat(client.get("/isolate").value().value()).contains(Bytes.of("before"));
            assertTimesOut(() -> client.get("/isolate", ReadOption.QUORUM));
            assertTimesOut(() -> client.set("/isolate", "lost"));
        }
        assertThat(run("status").out()).contains("degraded, 2 of 3 members ready", "Faults      " + isolated);

        assertThat(run("heal", isolated).out()).isEqualTo(isolated + " is healed\n");
        awaitRead(isolated, "/isolate", "meanwhile");
        awaitWritten(isolated, "/isolate", "after");
        assertThat(run("ps", "--json").out())
                .contains("\"faults\":[]", "\"clockShiftMillis\":0")
                .doesNotContain("drop");
        assertThat(EVENTS)
                .contains(
                        new ClusterEvent.Isolated(isolated, Duration.ofMinutes(5)), new ClusterEvent.Healed(isolated));
    }

    @Test
    void slowCommandDelaysMemberUntilHealCommand() throws Exception {
        String follower = followers().getFirst();
        assertThat(run("slow", follower, "--by", "10ms").status()).isZero();
        assertThat(run("slow", follower, "--by", "100ms", "--for", "90s").out())
                .isEqualTo(follower + " is slowed by 100ms for 1m30s\n");

        try (V2Client client = client(follower)) {
            long started = System.nanoTime();
            client.set("/slow", "1");
            assertThat(Duration.ofNanos(System.nanoTime() - started)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
        }
        assertThat(run("ps").out()).containsPattern(follower + " .*Up, delayed by 100ms for 1m[0-9]+s ");
        assertThat(run("ps", "--json").out())
                .containsOnlyOnce("\"effect\":\"delay\",\"delayMillis\":100,\"peer\":null,");
        assertThat(run("heal").out()).isEqualTo("all members are healed\n");
        assertThat(run("ps").out()).doesNotContain("delayed by");
    }

    @Test
    void transfersLeadershipToNamedMember() throws Exception {
        for (String member : names()) {
            assertThat(run("lead", member)).isEqualTo(new CommandRun(0, member + " is the leader\n", ""));
            assertThat(awaitLeader(names())).isEqualTo(member);
        }
    }

    @Test
    void wipedMemberRejoinsWithNewIdAndAllKeys() throws Exception {
        awaitWritten("etcd2", "/wipe", "kept");
        String before = id("etcd2");

        assertThat(run("wipe", "etcd2").err()).contains("this deletes the data of member etcd2");
        assertThat(run("wipe", "etcd2", "--yes"))
                .isEqualTo(new CommandRun(0, "etcd2 was wiped and has rejoined as a new member\n", ""));

        assertThat(id("etcd2")).isNotEqualTo(before);
        awaitRead("etcd2", "/wipe", "kept");
        awaitWritten("etcd2", "/wipe", "more");
        assertThat(names()).containsExactly("etcd1", "etcd2", "etcd3");
        assertThat(EVENTS).contains(new ClusterEvent.Wiped("etcd2"));
    }

    @Test
    void addsMemberMakesItLeaderAndRemovesIt() throws Exception {
        awaitWritten("etcd1", "/add", "1");
        assertThat(run("add").out()).startsWith("etcd4 is ready at http://127.0.0.1:");
        awaitRead("etcd4", "/add", "1");
        assertThat(run("ps").out()).containsPattern("etcd4 .*Up");
        assertThat(run("eject", "etcd4").out()).contains("--initial-cluster-state existing");
        assertThat(run("add", "--name", "ETCD4").err()).contains("member ETCD4 already exists");
        assertThat(run("lead", "etcd4").status()).isZero();
        awaitWritten("etcd4", "/add", "2");

        assertThat(run("remove", "-y", "etcd4"))
                .isEqualTo(new CommandRun(0, "etcd4 was removed and its data deleted\n", ""));

        awaitRead("etcd1", "/add", "2");
        assertThat(names()).containsExactly("etcd1", "etcd2", "etcd3");
        assertThat(run("ps").out()).doesNotContain("etcd4");
        Path folder = cluster.layout().folder();
        assertThat(folder.resolve("etcd4.etcd")).doesNotExist();
        assertThat(folder.resolve("etcd4.log")).doesNotExist();
        assertThat(Files.readString(folder.resolve("processes.json"))).doesNotContain("etcd4");
        await("three members are listed", TIMEOUT, () -> members().size() == 3);
        assertThat(EVENTS).contains(new ClusterEvent.Removed("etcd4"));
    }

    @Test
    void rejectsRemovalThatWouldLoseQuorum() {
        run("kill", "etcd1");

        CommandRun rejected = run("remove", "-y", "etcd3");

        assertThat(rejected.status()).isEqualTo(1);
        assertThat(rejected.err()).isEqualTo("e3fx: the remaining members would have no quorum: 1 of 2 ready\n");
        assertThat(names()).contains("etcd3");
    }

    private static CommandRun run(String... arguments) {
        return CommandRun.of(home, arguments);
    }

    private static List<String> names() {
        return cluster.layout().members().stream().map(member -> member.name()).toList();
    }

    private static V2Client client(String member) {
        return new V2Client(
                List.of(cluster.layout().member(member).endpoint()),
                ClientOptions.defaults()
                        .withLimits(
                                ClientLimits.defaults().withTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(20))));
    }

    private static List<Member> members() throws Exception {
        try (V2Client client = client("etcd1")) {
            return client.members().value();
        }
    }

    private static String id(String name) throws Exception {
        try (V2Client client = client(name)) {
            return client.stats().value().id();
        }
    }

    /** Waits until one of the given members is the established leader, and returns its name. */
    private static String awaitLeader(List<String> members) throws Exception {
        List<String> found = new CopyOnWriteArrayList<>();
        await("a leader among " + members, TIMEOUT, () -> {
            found.clear();
            for (String member : members) {
                if (leads(member)) {
                    found.add(member);
                }
            }
            return found.size() == 1;
        });
        return found.getFirst();
    }

    private static boolean leads(String member) throws InterruptedException {
        try (V2Client client = client(member)) {
            return client.stats().value().role() == MemberStats.Role.LEADER;
        } catch (EtcdException e) {
            return false;
        }
    }

    private static List<String> followers() throws Exception {
        String leader = awaitLeader(names());
        return names().stream().filter(member -> !member.equals(leader)).toList();
    }

    private static void assertTimesOut(ThrowingCallable request) {
        long started = System.nanoTime();
        assertThatThrownBy(request).isInstanceOf(EtcdException.class);
        assertThat(Duration.ofNanos(System.nanoTime() - started)).isLessThan(FAILURE_DEADLINE);
    }

    private static void awaitWritten(String member, String key, String value) throws Exception {
        try (V2Client client = client(member)) {
            await(key + " is written through " + member, TIMEOUT, () -> {
                try {
                    client.set(key, value);
                    return true;
                } catch (EtcdException e) {
                    return false;
                }
            });
        }
    }

    private static void awaitRead(String member, String key, String value) throws Exception {
        try (V2Client client = client(member)) {
            await(key + " is read from " + member, TIMEOUT, () -> {
                try {
                    return client.get(key).value().value().equals(Optional.of(Bytes.of(value)));
                } catch (EtcdException e) {
                    return false;
                }
            });
        }
    }
}
