package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.Untimed;
import io.e3fx.testkit.Writes;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when the lease of a failed put is revoked. If the put was in fact applied, revoking its lease would delete the
 * key.
 */
class LeaseCleanupTest {

    @ParameterizedTest
    @CsvSource({
        "PERMISSION_DENIED, etcdserver: permission denied, true",
        "RESOURCE_EXHAUSTED, etcdserver: mvcc: database space exceeded, false",
        "UNAVAILABLE, etcdserver: request timed out, false",
        "UNKNOWN, context deadline exceeded, false"
    })
    void revokesNewLeaseOnlyIfPutDefinitelyFailed(Status.Code code, String message, boolean isRevoked)
            throws Exception {
        Leases leases = new Leases();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(leases)
                .addService(new FailingKv(code.toStatus().withDescription(message)))
                .build()
                .start();
        try (V3Client client =
                new V3Client(Endpoint.parseList("http://127.0.0.1:" + server.getPort()), Untimed.options())) {
            assertThatThrownBy(
                            () -> Writes.applied(client, Write.put(Key.of("/a"), Bytes.of("v"), new Ttl.Seconds(60))))
                    .isInstanceOf(EtcdException.class)
                    .hasMessageContaining(message);
            assertThat(leases.isRevoked).isEqualTo(isRevoked);
        } finally {
            server.shutdownNow();
        }
    }

    private static final class FailingKv extends KVGrpc.KVImplBase {
        private final Status status;

        FailingKv(Status status) {
            this.status = status;
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
            response.onNext(RangeResponse.getDefaultInstance());
            response.onCompleted();
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
            response.onError(status.asRuntimeException());
        }
    }

    private static final class Leases extends LeaseGrpc.LeaseImplBase {
        private volatile boolean isRevoked;

        @Override
        public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> response) {
            response.onNext(LeaseGrantResponse.newBuilder().setID(7).build());
            response.onCompleted();
        }

        @Override
        public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> response) {
            isRevoked = true;
            response.onNext(LeaseRevokeResponse.getDefaultInstance());
            response.onCompleted();
        }
    }
}
