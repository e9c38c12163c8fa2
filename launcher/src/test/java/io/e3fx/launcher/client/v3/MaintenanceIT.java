package io.e3fx.launcher.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyHistory;
import io.e3fx.launcher.client.Maintenance;
import io.e3fx.launcher.client.Maintenance.Alarm;
import io.e3fx.launcher.client.MemberStats;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Watch;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.v3.V3ClientIT.Kind;
import io.e3fx.launcher.cluster.ClusterFixture;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmType;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is done with the data of three members of ours and of three of the real etcd. */
@Timeout(300)
@Tag("long")
class MaintenanceIT {

    @ParameterizedTest
    @EnumSource
    void membersAreCompactedDefragmentedDisarmedAndLedByOthers(Kind kind, @TempDir Path folder) throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client client = client(own, ClientOptions.defaults())) {
            List<Endpoint> members = V3ClientIT.endpoints(own);
            Maintenance maintenance = client.maintenance();
            long newest = fill(client);
            Maintenance.Status full = maintenance.status(members.getFirst());
            assertThat(full.version()).startsWith("3.");
            assertThat(full.isLearner()).isFalse();
            assertThat(full.bytes()).isGreaterThan(4_000_000);

            maintenance.compact(newest);
            assertThat(client.past(Key.of("/big"), Watch.Scope.KEY, KeyHistory.DEFAULT_REVISIONS, _ -> {}))
                    .isEqualTo(new V3Client.Coverage(newest + 1, newest, true, true));
            refused(() -> maintenance.compact(newest), ErrorCode.EVENT_INDEX_CLEARED);
            for (Endpoint member : members) {
                ClusterFixture.await("it is forgotten and given back", ClusterFixture.PATIENCE, () -> {
                    maintenance.defragment(member);
                    return maintenance.status(member).bytes() < 2_000_000;
                });
            }

            Alarm alarm = new Alarm(client.members().value().getLast().id(), Alarm.Kind.NOSPACE);
            var _ = client.calls()
                    .ask(
                            V3Method.ALARM,
                            AlarmRequest.newBuilder()
                                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                                    .setMemberID(Long.parseUnsignedLong(alarm.memberId(), 16))
                                    .setAlarm(AlarmType.NOSPACE)
                                    .build());
            awaitAlarms(maintenance, members, List.of(alarm));
            maintenance.disarm(alarm);
            awaitAlarms(maintenance, members, List.of());

            Endpoint leader = leader(client, members);
            Endpoint next = members.get((members.indexOf(leader) + 1) % members.size());
            String id = client.via(next).stats().value().id();
            maintenance.moveLeader(leader, id);
            ClusterFixture.await(
                    "it leads",
                    ClusterFixture.PATIENCE,
                    () -> client.via(next).stats().value().role() == MemberStats.Role.LEADER);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theDatabaseIsReadAsAFileThatEtcdctlTakes(Kind kind, @TempDir Path folder) throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client client = client(own, ClientOptions.defaults().withWriting(() -> false))) {
            Endpoint member = V3ClientIT.endpoints(own).getFirst();
            Maintenance maintenance = client.maintenance();
            Path file = folder.resolve("snapshot.db");
            try (OutputStream out = Files.newOutputStream(file)) {
                maintenance.snapshot(member, (part, _) -> {
                    out.write(part);
                    return true;
                });
            }
            assertThat(etcdctl("snapshot", "status", file.toString())).contains("kB");
            assertThat(etcdctl(
                            "snapshot",
                            "restore",
                            file.toString(),
                            "--data-dir",
                            folder.resolve("restored").toString()))
                    .doesNotContain("Error");
        }
    }

    @ParameterizedTest
    @EnumSource
    void whoMayNotIsToldSo(Kind kind, @TempDir Path folder) throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client root = client(own, ClientOptions.defaults())) {
            Endpoint member = V3ClientIT.endpoints(own).getFirst();
            var _ = root.write(new Write.Set(Key.of("/a"), Bytes.of("1"), Ttl.NONE));
            try (V3Client readOnly = client(own, ClientOptions.defaults().withWriting(() -> false))) {
                refused(() -> readOnly.maintenance().compact(2), ErrorCode.READ_ONLY);
                refused(() -> readOnly.maintenance().defragment(member), ErrorCode.READ_ONLY);
            }
            V3ClientIT.enableAuth(root);
            try (V3Client user =
                    client(own, ClientOptions.defaults().withCredentials(new Credentials("anna", "pass")))) {
                refused(() -> user.maintenance().defragment(member), ErrorCode.UNAUTHORIZED);
            }
        }
    }

    /** Some versions of a large value; the newest revision. */
    private static long fill(V3Client client) throws Exception {
        long newest = 0;
        for (int version = 0; version < 10; version++) {
            String value = Integer.toString(version).repeat(500_000);
            newest = client.write(new Write.Set(Key.of("/big"), Bytes.of(value), Ttl.NONE))
                    .value()
                    .node()
                    .modRevision();
        }
        return newest;
    }

    private static void awaitAlarms(Maintenance maintenance, List<Endpoint> members, List<Alarm> alarms)
            throws Exception {
        for (Endpoint member : members) {
            ClusterFixture.await(
                    "alarms " + alarms,
                    ClusterFixture.PATIENCE,
                    () -> maintenance.status(member).alarms().equals(alarms));
        }
    }

    private static Endpoint leader(V3Client client, List<Endpoint> members) throws Exception {
        for (Endpoint member : members) {
            if (client.via(member).stats().value().role() == MemberStats.Role.LEADER) {
                return member;
            }
        }
        throw new AssertionError("there is no leader");
    }

    private static void refused(ThrowingCallable call, int code) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.error().errorCode()).hasValue(code));
    }

    private static String etcdctl(String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("etcdctl");
        builder.command().addAll(List.of(arguments));
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        return printed;
    }

    private static V3Client client(AutoCloseable own, ClientOptions options) {
        return new V3Client(V3ClientIT.endpoints(own), options.withCluster(new ClusterIdentity("/", Scheduler.SYSTEM)));
    }
}
