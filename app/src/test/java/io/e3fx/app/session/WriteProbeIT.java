package io.e3fx.app.session;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Etcdctl;
import io.e3fx.app.OneMember;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmType;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.util.WaitForAsyncUtils;

/** Tests that the write probe goes through the Raft log and changes no data, on both etcd and e3fx. */
@Needs(ETCDCTL)
@Tag("extended")
class WriteProbeIT {

    private static final int PROBES = 5;

    @TempDir
    Path folder;

    @Test
    void writeProbeIsCommittedByE3fx() throws Exception {
        try (OneMember member = OneMember.ofOurs(folder)) {
            check(member.awaitReady());
        }
    }

    @Test
    @Needs(ETCD)
    void writeProbeIsCommittedByRealEtcd() throws Exception {
        try (OneMember member = OneMember.ofEtcd(folder)) {
            check(member.awaitReady());
        }
    }

    private static void check(OneMember member) throws Exception {
        List<Endpoint> endpoints = Endpoint.parseList(member.url());
        ConnectionSettings anonymous = ConnectionSettings.of(endpoints).with(ApiVersion.V3);
        try (V3Client root =
                new V3Client(endpoints, ClientOptions.defaults().withCredentials(new Credentials("root", "pw")))) {
            assertCommits(anonymous, root);
            assertCommits(anonymous.with(ApiVersion.V2), root);

            long before = status(root).value().getRaftIndex();
            // Do not start the session, because its health check commits an entry even on a read-only connection.
            try (Session readOnly = new Session(
                    anonymous.with(WriteCaution.READ_ONLY),
                    _ -> {},
                    _ -> {},
                    _ -> {},
                    _ -> {},
                    new PasswordGuard.Sightings())) {
                assertThat(readOnly.keys().get(Key.of("/none"))).isEmpty();
                assertThat(sendUntilReached(readOnly).orElseThrow().reason()).isEqualTo(Reason.READ_ONLY);
            }
            assertThat(status(root).value().getRaftIndex()).isEqualTo(before);

            for (String command : List.of(
                    "user add root:pw",
                    "role add root",
                    "user grant-role root root",
                    "user add ann:pw",
                    "role add reader",
                    "role grant-permission reader --prefix read /app/",
                    "user grant-role ann reader",
                    "auth enable")) {
                var _ = Etcdctl.run(List.of(("--endpoints=" + member.url() + " " + command).split(" ")));
            }
        }
        try (V3Client root =
                new V3Client(endpoints, ClientOptions.defaults().withCredentials(new Credentials("root", "pw")))) {
            ConnectionSettings reader = new ConnectionSettings(
                            endpoints, Optional.of(new Credentials("ann", "pw")), Optional.empty(), AddressMap.NONE)
                    .with(ApiVersion.V3);
            assertCommits(reader, root);

            var _ = root.calls()
                    .call(
                            V3Method.ALARM,
                            AlarmRequest.newBuilder()
                                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                                    .setAlarm(AlarmType.NOSPACE)
                                    .setMemberID(Long.parseUnsignedLong(
                                            root.stats().value().id(), 16))
                                    .build());
            assertThat(root.maintenance().status(endpoints.getFirst()).alarms()).hasSize(1);
            assertCommits(reader, root);
        }
    }

    private static Reply<StatusResponse> status(V3Client client) throws Exception {
        return client.calls().call(V3Method.STATUS, StatusRequest.getDefaultInstance());
    }

    private static void assertCommits(ConnectionSettings access, V3Client root) throws Exception {
        Reply<StatusResponse> before = status(root);
        assertThat(probe(access)).isEmpty();
        Reply<StatusResponse> after = status(root);

        assertThat(after.value().getRaftIndex())
                .isGreaterThanOrEqualTo(before.value().getRaftIndex() + PROBES);
        assertThat(after.etcdIndex()).isEqualTo(before.etcdIndex());
    }

    /** Sends write probes and returns their failures. */
    private static List<EtcdException> probe(ConnectionSettings access) throws Exception {
        List<LoggedRequest> logged = new CopyOnWriteArrayList<>();
        List<EtcdException> failures = new ArrayList<>();
        try (Session session =
                new Session(access, _ -> {}, _ -> {}, logged::add, _ -> {}, new PasswordGuard.Sightings())) {
            session.start();
            WaitForAsyncUtils.waitFor(
                    60, TimeUnit.SECONDS, () -> session.clusterId().isPresent());
            for (int i = 0; i < PROBES; i++) {
                sendUntilReached(session).ifPresent(failures::add);
            }
        }
        assertThat(logged)
                .noneMatch(request -> request.request().path().endsWith("/txn")
                        && !request.request().isRead());
        return failures;
    }

    /** Retries until the probe reaches the member, because the probe's timeouts are too short for a busy machine. */
    private static Optional<EtcdException> sendUntilReached(Session session) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                var _ = session.writeProbe()
                        .orElseThrow()
                        .send(session.access().endpoints().getFirst());
                return Optional.empty();
            } catch (EtcdException failure) {
                if (failure instanceof RejectedException || System.nanoTime() - deadline > 0) {
                    return Optional.of(failure);
                }
            }
        }
    }
}
