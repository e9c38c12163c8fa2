package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmType;
import io.e3fx.testkit.Writes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Compaction, defragmentation, alarms and leadership transfer. */
interface MaintenanceContract extends ContractPart {

    @Test
    @Order(2) // Runs early, because it measures the size of the database.
    default void compactsDefragmentsDisarmsAndMovesTheLeader() throws Exception {
        try (V3Client client = connect()) {
            List<Endpoint> members = servers().endpoints();
            Maintenance maintenance = client.maintenance();
            long newest = fill(client);
            Maintenance.Status full = maintenance.status(members.getFirst());
            assertThat(full.version()).startsWith("3.");
            assertThat(full.isLearner()).isFalse();
            // etcd commits its backend in batches, so the size lags behind the response to a write.
            for (Endpoint member : members) {
                servers()
                        .await(
                                "the database has grown",
                                () -> maintenance.status(member).bytes() > 4_000_000);
            }

            maintenance.compact(newest);
            assertThat(client.readChanges(Key.of("/big"), Optional.empty(), KeyHistory.DEFAULT_REVISIONS, _ -> {}))
                    .isEqualTo(new V3Client.Coverage(newest + 1, newest, true, true));
            assertRejected(() -> maintenance.compact(newest), Reason.COMPACTED);
            for (Endpoint member : members) {
                servers().await("the space is freed", () -> {
                    maintenance.defragment(member);
                    return maintenance.status(member).bytes() < 2_000_000;
                });
            }

            Alarm alarm = new Alarm(client.members().value().getLast().id(), Alarm.Kind.NOSPACE);
            var _ = client.calls()
                    .call(
                            V3Method.ALARM,
                            AlarmRequest.newBuilder()
                                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                                    .setMemberID(Long.parseUnsignedLong(alarm.memberId(), 16))
                                    .setAlarm(AlarmType.NOSPACE)
                                    .build());
            awaitAlarms(maintenance, members, List.of(alarm));
            maintenance.disarm(alarm);
            awaitAlarms(maintenance, members, List.of());

            Endpoint leader = servers().awaitLeader();
            Endpoint next = members.get((members.indexOf(leader) + 1) % members.size());
            String id = client.via(next).stats().value().id();
            maintenance.moveLeader(leader, id);
            servers()
                    .await(
                            "the leader has changed",
                            () -> client.via(next).stats().value().role() == MemberStats.Role.LEADER);
        }
    }

    @Test
    default void maintenanceRequiresRootAndAWritableClient() throws Exception {
        try (V3Client root = connect()) {
            Endpoint member = servers().endpoints().getFirst();
            var _ = Writes.applied(root, Write.put(Key.of("/a"), Bytes.of("1"), Ttl.NONE));
            try (V3Client readOnly = connect(options().withWriteRule(() -> false))) {
                assertRejected(() -> readOnly.maintenance().compact(2), Reason.READ_ONLY);
                assertRejected(() -> readOnly.maintenance().defragment(member), Reason.READ_ONLY);
            }
            servers().enableAuth();
            try (V3Client user = connect(options().withCredentials(Servers.ANNA))) {
                assertRejected(() -> user.maintenance().defragment(member), Reason.PERMISSION_DENIED);
            }
        }
    }

    /** Writes versions of a large value and returns the newest revision. */
    private static long fill(V3Client client) throws Exception {
        long newest = 0;
        for (int version = 0; version < 10; version++) {
            String value = Integer.toString(version).repeat(500_000);
            newest = Writes.applied(client, Write.put(Key.of("/big"), Bytes.of(value), Ttl.NONE))
                    .node()
                    .modRevision();
        }
        return newest;
    }

    private void awaitAlarms(Maintenance maintenance, List<Endpoint> members, List<Alarm> alarms) throws Exception {
        for (Endpoint member : members) {
            servers()
                    .await(
                            "alarms " + alarms,
                            () -> maintenance.status(member).alarms().equals(alarms));
        }
    }
}
