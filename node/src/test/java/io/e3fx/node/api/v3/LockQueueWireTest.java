package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.messages.CampaignRequest;
import io.e3fx.messages.CampaignResponse;
import io.e3fx.messages.LeaderKey;
import io.e3fx.messages.LeaderRequest;
import io.e3fx.messages.LeaderResponse;
import io.e3fx.messages.LockRequest;
import io.e3fx.messages.LockResponse;
import io.e3fx.messages.ProclaimRequest;
import io.e3fx.messages.ProclaimResponse;
import io.e3fx.messages.ResignRequest;
import io.e3fx.messages.ResignResponse;
import io.e3fx.messages.UnlockRequest;
import io.e3fx.messages.UnlockResponse;
import io.e3fx.node.api.http.grpc.ListeningClient;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the Lock and Election services over gRPC against the recorded cases in 10-lock-election.json. */
@Timeout(60)
class LockQueueWireTest {
    private static final ByteString NAME = ByteString.copyFromUtf8("n");
    private static final String ELECTION = "v3electionpb.Election/";

    private volatile long nanos;
    private V3Server server;

    @BeforeEach
    void start() throws Exception {
        server = V3Server.start(() -> nanos);
        server.apply(new V3Request.LeaseGrant(0x1a, 60));
        server.apply(new V3Request.LeaseGrant(0x2b, 60));
        server.tick();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void lockIsMutuallyExclusive() throws Exception {
        LockResponse first = lock(0x1a).next();
        assertThat(first.getKey().toStringUtf8()).isEqualTo("n/1a");
        var waiting = lock(0x2b);
        await(() -> keys().size() == 2);

        var unlocked = server.unary(
                "v3lockpb.Lock/Unlock",
                UnlockRequest.newBuilder().setKey(first.getKey()).build(),
                UnlockResponse.getDefaultInstance());
        assertThat(unlocked.next().getHeader().getRevision()).isEqualTo(4);
        LockResponse second = waiting.next();
        assertThat(second.getKey().toStringUtf8()).isEqualTo("n/2b");
        assertThat(second.getHeader().getRevision()).isEqualTo(4);
        assertThat(waiting.end().getCode()).isEqualTo(Status.Code.OK);
        assertThat(keys()).containsExactly("n/2b");
    }

    @Test
    void disconnectedClientLeavesQueue() throws Exception {
        var _ = lock(0x1a).next();
        var waiting = lock(0x2b);
        await(() -> keys().size() == 2);

        waiting.cancel();
        await(() -> keys().equals(List.of("n/1a")));
    }

    @Test
    void waitingDoesNotRenewTheLease() throws Exception {
        server.apply(new V3Request.LeaseGrant(0x3c, 10));
        server.tick();
        var _ = lock(0x1a).next();
        passSeconds(5);
        var waiting = lock(0x3c);
        await(() -> keys().size() == 2);

        passSeconds(6);

        assertUnknown(waiting.end(), "mutex: session is expired");
        assertThat(keys()).containsExactly("n/1a");
    }

    @Test
    void waitFailsWhenLeaseIsRevoked() throws Exception {
        var _ = lock(0x1a).next();
        var waiting = lock(0x2b);
        await(() -> keys().size() == 2);
        server.apply(new V3Request.LeaseRevoke(0x2b));

        assertUnknown(waiting.end(), "mutex: session is expired");
    }

    @Test
    void grantsLeaseIfClientSuppliesNone() throws Exception {
        assertThat(lock(0).next().getKey().toStringUtf8()).matches("n/[0-9a-f]+");
        assertThat(server.store().leases().byId()).hasSize(3);
    }

    @Test
    void lockAndElectionErrorsUseGrpcCodeUnknown() throws Exception {
        assertUnknown(lock(5).end(), "etcdserver: requested lease not found");
        assertUnknown(leader().end(), "election: no leader");
        assertUnknown(proclaim(ProclaimRequest.getDefaultInstance()).end(), "\"leader\" field must be provided");
    }

    @Test
    void observeReportsLeaderAndEveryProclamation() throws Exception {
        var observer = server.call(
                ELECTION + "Observe",
                MethodType.SERVER_STREAMING,
                LeaderRequest.newBuilder().setName(NAME).build(),
                LeaderResponse.getDefaultInstance());
        observer.halfClose();
        LeaderKey one = campaign(0x1a, "one").next().getLeader();
        var next = campaign(0x2b, "other");
        await(() -> keys().size() == 2);
        for (String value : List.of("two", "three")) {
            var _ = proclaim(one, value).next();
        }
        assertThat(leader().next().getKv().getValue().toStringUtf8()).isEqualTo("three");
        var _ = server.unary(
                        ELECTION + "Resign",
                        ResignRequest.newBuilder().setLeader(one).build(),
                        ResignResponse.getDefaultInstance())
                .next();

        for (String value : List.of("one", "two", "three", "other")) {
            assertThat(observer.next().getKv().getValue().toStringUtf8()).isEqualTo(value);
        }
        assertThat(next.next().getHeader().getRevision()).isEqualTo(3);
        assertUnknown(proclaim(one, "four").end(), "election: not leader");
    }

    private ListeningClient<LockRequest, LockResponse> lock(long lease) {
        return server.unary(
                "v3lockpb.Lock/Lock",
                LockRequest.newBuilder().setName(NAME).setLease(lease).build(),
                LockResponse.getDefaultInstance());
    }

    private ListeningClient<CampaignRequest, CampaignResponse> campaign(long lease, String value) {
        return server.unary(
                ELECTION + "Campaign",
                CampaignRequest.newBuilder()
                        .setName(NAME)
                        .setLease(lease)
                        .setValue(ByteString.copyFromUtf8(value))
                        .build(),
                CampaignResponse.getDefaultInstance());
    }

    private ListeningClient<LeaderRequest, LeaderResponse> leader() {
        return server.unary(
                ELECTION + "Leader",
                LeaderRequest.newBuilder().setName(NAME).build(),
                LeaderResponse.getDefaultInstance());
    }

    private ListeningClient<ProclaimRequest, ProclaimResponse> proclaim(LeaderKey leader, String value) {
        return proclaim(ProclaimRequest.newBuilder()
                .setLeader(leader)
                .setValue(ByteString.copyFromUtf8(value))
                .build());
    }

    private ListeningClient<ProclaimRequest, ProclaimResponse> proclaim(ProclaimRequest request) {
        return server.unary(ELECTION + "Proclaim", request, ProclaimResponse.getDefaultInstance());
    }

    private void passSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos += Duration.ofSeconds(1).toNanos();
            server.tick();
        }
    }

    private static void assertUnknown(Status status, String message) {
        assertThat(status.getCode()).isEqualTo(Status.Code.UNKNOWN);
        assertThat(status.getDescription()).isEqualTo(message);
    }

    private List<String> keys() {
        return server.store().keyspace().range(KeyRange.ALL).stream()
                .map(KeyValue::key)
                .map(Object::toString)
                .toList();
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(1_000_000); // The test's timeout ends this loop if the condition never holds.
        }
    }
}
