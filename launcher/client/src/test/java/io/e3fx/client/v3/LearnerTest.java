package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.testkit.Untimed;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests failover from a learner, which rejects requests with UNAVAILABLE up to etcd 3.5, and with FAILED_PRECONDITION
 * since 3.6.
 */
class LearnerTest {

    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setRevision(7).build();

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "FAILED_PRECONDITION"})
    void readsAndWritesFailOverToVoter(Status.Code code) throws Exception {
        try (FakeEtcd learner = new FakeEtcd(new Learner(code));
                FakeEtcd voter = new FakeEtcd(new Voter());
                V3Client reader = client(learner, voter);
                V3Client writer = client(learner, voter)) {
            assertThat(reader.confirm().endpoint()).isEqualTo(voter.endpoint());
            assertThat(writer.calls()
                            .call(V3Method.TXN, io.e3fx.messages.TxnRequest.getDefaultInstance())
                            .endpoint())
                    .isEqualTo(voter.endpoint());
        }
    }

    private static V3Client client(FakeEtcd first, FakeEtcd second) {
        return new V3Client(List.of(first.endpoint(), second.endpoint()), Untimed.options());
    }

    private static final class Learner extends KVGrpc.KVImplBase {
        private final Status rejection;

        Learner(Status.Code code) {
            rejection = code.toStatus().withDescription("etcdserver: rpc not supported for learner");
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
            response.onError(rejection.asRuntimeException());
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
            response.onError(rejection.asRuntimeException());
        }
    }

    private static final class Voter extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
            response.onNext(RangeResponse.newBuilder().setHeader(HEADER).build());
            response.onCompleted();
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
            response.onNext(TxnResponse.newBuilder().setHeader(HEADER).build());
            response.onCompleted();
        }
    }
}
