package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.LeaseRevokeResponse;
import io.e3fx.messages.LeaseStatus;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.Set;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the Lease service over gRPC against the recorded cases in 06-lease.json. */
@Timeout(60)
class LeaseWireTest {
    private static final String SERVICE = "etcdserverpb.Lease/Lease";

    private volatile long nanos;
    private V3Server server;

    @BeforeEach
    void start() throws Exception {
        server = V3Server.start(() -> nanos);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void assignsPositiveIdAndRaisesShortTtl() throws Exception {
        LeaseGrantResponse granted = grant(0, 1);

        assertThat(granted.getID()).isPositive();
        assertThat(granted.getTTL()).isEqualTo(2);
        assertThat(granted.getHeader().getRevision()).isEqualTo(1);
        assertThat(unary("Leases", LeaseLeasesRequest.getDefaultInstance(), LeaseLeasesResponse.getDefaultInstance())
                        .getLeasesList())
                .containsExactly(LeaseStatus.newBuilder().setID(granted.getID()).build());
    }

    @Test
    void keepAliveStreamRenewsLeaseAndReturnsZeroTtlForUnknownLease() throws Exception {
        var _ = grant(7, 60);
        var stream = server.call(
                SERVICE + "KeepAlive",
                MethodType.BIDI_STREAMING,
                LeaseKeepAliveRequest.newBuilder().setID(7).build(),
                LeaseKeepAliveResponse.getDefaultInstance());
        assertThat(stream.next().getTTL()).isEqualTo(60);

        stream.send(LeaseKeepAliveRequest.newBuilder().setID(8).build());
        LeaseKeepAliveResponse unknown = stream.next();
        assertThat(unknown.getID()).isEqualTo(8);
        assertThat(unknown.getTTL()).isZero();

        stream.halfClose();
        assertThat(stream.end().getCode()).isEqualTo(Status.Code.OK);
    }

    @Test
    void respondsToBurstOfRenewalsInOrder() throws Exception {
        int renewals = 3 * KeepAlive.MAX_PENDING;
        var _ = grant(7, 60);
        var stream = server.call(
                SERVICE + "KeepAlive",
                MethodType.BIDI_STREAMING,
                LeaseKeepAliveRequest.newBuilder().setID(1).build(),
                LeaseKeepAliveResponse.getDefaultInstance());
        for (int id = 2; id <= renewals; id++) {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
        }
        stream.halfClose();

        for (int id = 1; id <= renewals; id++) {
            LeaseKeepAliveResponse response = stream.next();
            assertThat(response.getID()).isEqualTo(id);
            assertThat(response.getTTL()).isEqualTo(id == 7 ? 60 : 0);
        }
        assertThat(stream.end().getCode()).isEqualTo(Status.Code.OK);
    }

    @Test
    void reportsTtlAndAttachedKeys() throws Exception {
        var _ = grant(7, 60);
        server.apply(new V3Request.Put(ByteString.of("a"), ByteString.EMPTY, 7, Set.of()));
        nanos += Duration.ofMillis(1500).toNanos();

        LeaseTimeToLiveResponse left = timeToLive(7);
        assertThat(left.getTTL()).isEqualTo(58);
        assertThat(left.getGrantedTTL()).isEqualTo(60);
        assertThat(left.getKeysList()).containsExactly(com.google.protobuf.ByteString.copyFromUtf8("a"));
    }

    @Test
    void unrenewedLeaseExpiresWithItsKeys() throws Exception {
        var _ = grant(7, 2);
        server.apply(new V3Request.Put(ByteString.of("a"), ByteString.EMPTY, 7, Set.of()));
        nanos += Duration.ofSeconds(2).toNanos();
        server.tick();

        assertThat(server.store().keyspace().range(KeyRange.ALL)).isEmpty();
        assertThat(timeToLive(7).getTTL()).isEqualTo(-1);
    }

    @Test
    void revokingAnUnknownLeaseIsAnError() throws Exception {
        Status status = server.unary(
                        SERVICE + "Revoke",
                        LeaseRevokeRequest.newBuilder().setID(7).build(),
                        LeaseRevokeResponse.getDefaultInstance())
                .end();

        assertThat(status.getCode()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(status.getDescription()).isEqualTo("etcdserver: requested lease not found");
    }

    private LeaseGrantResponse grant(long id, long ttlSeconds) throws Exception {
        LeaseGrantResponse granted = unary(
                "Grant",
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build(),
                LeaseGrantResponse.getDefaultInstance());
        server.tick();
        return granted;
    }

    private LeaseTimeToLiveResponse timeToLive(long id) throws Exception {
        return unary(
                "TimeToLive",
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build(),
                LeaseTimeToLiveResponse.getDefaultInstance());
    }

    private <Q extends Message, R extends Message> R unary(String method, Q request, R emptyResponse) throws Exception {
        return server.unary(SERVICE + method, request, emptyResponse).next();
    }
}
