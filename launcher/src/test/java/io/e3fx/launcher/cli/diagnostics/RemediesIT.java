package io.e3fx.launcher.cli.diagnostics;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.launcher.cluster.files.ClusterFixture.await;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.usage.Space;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmType;
import io.e3fx.messages.PutRequest;
import io.e3fx.testkit.Needs;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that {@code doctor} prints on real etcd, of which it was given one address, and sees each finding go. */
@Tag("long")
@Timeout(180)
@Needs(ETCD)
class RemediesIT {

    private static final String QUOTA = "--quota-backend-bytes=" + (8 << 20);

    @TempDir
    private Path folder;

    private RealEtcdCluster etcd;
    private V3Client client;

    @AfterEach
    void stop() {
        etcd.close();
        client.close();
    }

    @Test
    void noSpaceWithALearnerAndAuthentication() throws Exception {
        start(3, 1, QUOTA);
        // Large values would make the sizes of the databases differ, so that the learner might not be full.
        put(80, 1, 50_000);
        await(
                "the database is full",
                TIMEOUT,
                () -> run("put /a " + "x".repeat(50_000)).err().contains("space exceeded"));
        await("etcd raises the alarm", TIMEOUT, () -> require("alarm list").contains("NOSPACE"));
        List.of("user add root:secret", "role add root", "user grant-role root root", "auth enable")
                .forEach(this::require);

        CommandRun doctor =
                CommandRun.of(environment(), "doctor", "--endpoints=" + first(), "--window=5s", "--user=root:secret");
        assertThat(doctor.out()).contains("etcd4 would raise the alarm again").doesNotContain("secret");
        paste(doctor.out()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("e3fx "))
                .toList());

        require("auth disable --user=root:secret");
        put(1, 1, 1_000_000);
        assertThat(doctor()).doesNotContainKeys("NOSPACE", "nearQuota", "learners");
    }

    @Test
    void learnerTwoVotersHistoryAndQuotas() throws Exception {
        start(2, 1, QUOTA);
        Map<String, MachineFinding> found = doctor();
        assertThat(found).containsKey("twoVoters");
        paste(found.get("learners").commands());
        restart(2, "--quota-backend-bytes=" + (7 << 20));
        put(120, 1, 20_000);

        found = doctor();
        assertThat(found).doesNotContainKeys("learners", "twoVoters");
        paste(found.get("uncompacted").commands());
        restart(2, found.get("unequalQuotas").remedy().orElseThrow().replaceAll(".*(--[^ ,]+).*", "$1"));

        assertThat(doctor()).doesNotContainKeys("uncompacted", "unequalQuotas");
    }

    @Test
    void nearQuotaAndCorruptAlarm() throws Exception {
        start(1, 0, QUOTA);
        await("the database is nearly full", TIMEOUT, () -> {
            put(1, 1, 100_000);
            return metric(first(), "etcd_mvcc_db_total_size_in_bytes") > 6_800_000;
        });
        paste(doctor().get("nearQuota").commands());
        client.calls()
                .call(
                        V3Method.ALARM,
                        AlarmRequest.newBuilder()
                                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                                .setMemberID(1)
                                .setAlarm(AlarmType.CORRUPT)
                                .build());

        paste(doctor().get("CORRUPT").commands());

        assertThat(doctor()).doesNotContainKeys("nearQuota", "NOSPACE", "CORRUPT");
    }

    @Test
    void fragmentedDatabase() throws Exception {
        start(1, 0, "--quota-backend-bytes=0");
        put(240, 106, 1_000_000);
        require("compaction 241 --physical");
        // etcd counts the pages as free only after later commits.
        await("the pages are free", TIMEOUT, () -> {
            require("put /small 1");
            return metric(first(), "etcd_mvcc_db_total_size_in_use_in_bytes") < 118_000_000;
        });

        paste(doctor().get("fragmented").commands());

        assertThat(doctor()).doesNotContainKey("fragmented");
    }

    private void start(int voters, int learners, String quota) throws Exception {
        etcd = new RealEtcdCluster(folder, voters + learners);
        client = new V3Client(List.of(first()), ClientOptions.defaults());
        for (int i = 0; i < voters + learners; i++) {
            // With one write per batch, the size of the database is current after each put.
            etcd.command(i)
                    .addAll(List.of(
                            quota,
                            "--unsafe-no-fsync",
                            "--strict-reconfig-check=false",
                            "--bcrypt-cost=4",
                            "--backend-batch-limit=1",
                            "--pre-vote"));
        }
        for (int i = 0; i < voters; i++) {
            etcd.command(i).addAll(etcd.bootstrapFlags(i, etcd.peerPorts().subList(0, voters)));
            etcd.startMember(i);
        }
        awaitCurrent(voters);
        if (learners > 0) {
            require("member add learner --learner --peer-urls=http://127.0.0.1:"
                    + etcd.peerPorts().getLast());
            // The learner exits if the voter that it asks does not list it yet.
            awaitCurrent(voters);
            etcd.command(voters).add("--initial-cluster-state=existing");
            etcd.startMember(voters);
            await(
                    "the learner is ready",
                    TIMEOUT,
                    () -> run("endpoint status", etcd.endpoints().getLast()).status() == 0);
            awaitCurrent(voters);
        }
    }

    private void restart(int member, String flag) throws Exception {
        awaitCurrent(etcd.endpoints().size());
        etcd.kill(member);
        etcd.command(member).add(flag);
        etcd.startMember(member);
        awaitCurrent(etcd.endpoints().size());
    }

    private void awaitCurrent(int voters) throws Exception {
        for (Endpoint member : etcd.endpoints().subList(0, voters)) {
            await(
                    member + " is current",
                    TIMEOUT,
                    () -> run("get /none", member).status() == 0);
        }
    }

    private void put(int times, int keys, int bytes) throws Exception {
        PutRequest.Builder put = PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[bytes]));
        for (int i = 0; i < times; i++) {
            client.calls()
                    .call(
                            V3Method.PUT,
                            put.setKey(ByteString.copyFromUtf8("/" + i % keys)).build());
        }
    }

    /** Returns the rows by name, for a window that is shorter than the command allows. */
    private Map<String, MachineFinding> doctor() throws Exception {
        HealthReport report = new HealthReport(
                ClientOptions.defaults(), Optional.empty(), false, new EtcdctlLines(environment(), List.of()));
        List<MachineFinding> rows = report.examine(List.of(first()), Duration.ofSeconds(1), false);
        assertThat(rows).anyMatch(row -> row.check().equals("metrics"));
        return rows.stream().collect(Collectors.toMap(MachineFinding::check, row -> row, (_, later) -> later));
    }

    private void paste(List<String> lines) throws Exception {
        assertThat(lines).isNotEmpty();
        for (String line : lines) {
            CommandRun run = CommandRun.onTerminal(
                    environment(), "secret\n", line.substring("e3fx ".length()).split(" ", -1));
            assertThat(run.status()).as("%s: %s", line, run).isZero();
            if (line.contains("compaction")) {
                awaitCompaction();
            }
        }
    }

    /** Here, the next command starts at once, so a member that gets no CPU time could still be compacting. */
    private void awaitCompaction() throws Exception {
        for (Endpoint member : etcd.endpoints()) {
            await(
                    member + " has compacted",
                    TIMEOUT,
                    () -> metric(member, "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count") > 0);
        }
    }

    private String require(String command) {
        CommandRun run = run(command);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private CommandRun run(String command) {
        return run(command, first());
    }

    private CommandRun run(String command, Endpoint member) {
        return CommandRun.of(environment(), ("etcdctl --endpoints=" + member + " " + command).split(" ", -1));
    }

    private Map<String, String> environment() {
        return Map.of("E3FX_HOME", folder.resolve("home").toString(), "SHELL", "sh");
    }

    private Endpoint first() {
        return etcd.endpoints().getFirst();
    }

    private static long metric(Endpoint member, String name) throws Exception {
        try (InputStream metrics = member.uri().resolve("/metrics").toURL().openStream()) {
            return Space.parseMetric(new String(metrics.readAllBytes(), UTF_8), name);
        }
    }
}
