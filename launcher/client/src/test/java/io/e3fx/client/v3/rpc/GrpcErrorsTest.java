package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.Reconnector;
import io.e3fx.client.RejectedException;
import io.e3fx.client.ServerFaultException;
import io.e3fx.client.transport.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrpcErrorsTest {

    @ParameterizedTest
    @CsvSource({
        "5, etcdserver: requested lease not found, false",
        "11, etcdserver: mvcc: required revision is a future revision, false",
        "3, etcdserver: key is not provided, false",
        "8, grpc: received message larger than max, false",
        "8, etcdserver: too many requests, true",
        "16, etcdserver: invalid auth token, true",
        "1, context canceled, true",
        "13, something new, true"
    })
    void grpcProxyDoesNotChangeWhatIsRecoverable(int status, String text, boolean isRecoverable) throws Exception {
        for (int sent : new int[] {status, GrpcException.UNKNOWN}) {
            var failure =
                    GrpcErrors.of(Endpoint.parse("127.0.0.1:2379"), V3Method.RANGE, new GrpcException(sent, text));
            assertThat(Reconnector.isRecoverable(failure)).isEqualTo(isRecoverable);
        }
    }

    @Test
    void timeoutThroughGrpcProxyIsNoRejection() throws Exception {
        Endpoint proxy = Endpoint.parse("127.0.0.1:2379");
        GrpcException timeout = new GrpcException(GrpcException.UNKNOWN, "etcdserver: request timed out");

        assertThat(GrpcErrors.of(proxy, V3Method.GRANT, timeout)).isInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(() -> {
                    throw GrpcErrors.of(proxy, V3Method.RANGE, timeout);
                })
                .isInstanceOf(ServerFaultException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "1, context canceled, true",
        "2, context deadline exceeded, true",
        "13, stream terminated, true",
        "14, etcdserver: request timed out, true",
        "2, etcdserver: request timed out, true",
        "2, etcdserver: something new, true",
        "2, etcdserver: too many operations in txn request, false",
        "2, etcdserver: request is too large, false",
        "2, etcdserver: requested lease not found, false",
        "2, auth: permission denied, false",
        "5, etcdserver: requested lease not found, false"
    })
    void treatsTransactionAsUnappliedOnlyAfterDefiniteRejection(int status, String text, boolean isUnknown)
            throws Exception {
        assertThat(GrpcErrors.of(Endpoint.parse("127.0.0.1:2379"), V3Method.TXN, new GrpcException(status, text)))
                .isInstanceOf(isUnknown ? OutcomeUnknownException.class : RejectedException.class);
    }
}
