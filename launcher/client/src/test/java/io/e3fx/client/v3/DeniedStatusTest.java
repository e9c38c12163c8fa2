package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Key;
import io.e3fx.testkit.Untimed;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeniedStatusTest {
    @ParameterizedTest
    @CsvSource({"etcdserver: permission denied, true", "permission denied, false"})
    void batchesReadsIfEtcdAndNotAProxyDeniesStatus(String message, boolean sendsTxn) throws Exception {
        var maintenance = new MaintenanceGrpc.MaintenanceImplBase() {
            @Override
            public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
                response.onError(
                        Status.PERMISSION_DENIED.withDescription(message).asRuntimeException());
            }
        };
        EmptyKv kv = new EmptyKv();
        try (FakeEtcd member = new FakeEtcd(maintenance, kv);
                V3Client client = new V3Client(List.of(member.endpoint()), Untimed.options())) {
            assertThat(client.keys().readAll(List.of(Key.of("/a"), Key.of("/b"))))
                    .isEmpty();
            assertThat(kv.hasReceivedTxn).isEqualTo(sendsTxn);
        }
    }

    private static final class EmptyKv extends KVGrpc.KVImplBase {
        private static final RangeResponse EMPTY = RangeResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(1))
                .build();

        private volatile boolean hasReceivedTxn;

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
            response.onNext(EMPTY);
            response.onCompleted();
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
            hasReceivedTxn = true;
            TxnResponse.Builder txn = TxnResponse.newBuilder().setHeader(EMPTY.getHeader());
            request.getSuccessList().forEach(_ -> txn.addResponsesBuilder().setResponseRange(EMPTY));
            response.onNext(txn.build());
            response.onCompleted();
        }
    }
}
