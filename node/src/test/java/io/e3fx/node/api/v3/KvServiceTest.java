package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class KvServiceTest {
    private final ServedMethods methods = new ServedMethods();

    @Test
    void enforcesExactRequestSizeLimit() {
        assertThat(methods.response("/etcdserverpb.KV/Put", put(999), PutResponse.class)
                        .getHeader()
                        .getRevision())
                .isEqualTo(2);
        assertThat(methods.rejection("/etcdserverpb.KV/Put", put(1000)))
                .isEqualTo(new CallStatus(StatusCode.INVALID_ARGUMENT, "etcdserver: request is too large"));
    }

    @Test
    void rejectsTransactionWithEmptyOperation() {
        TxnRequest empty = TxnRequest.newBuilder()
                .addFailure(RequestOp.getDefaultInstance())
                .build();
        TxnRequest around = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(empty))
                .build();
        for (TxnRequest request : List.of(empty, around)) {
            assertThat(methods.rejection("/etcdserverpb.KV/Txn", request))
                    .isEqualTo(new CallStatus(StatusCode.INVALID_ARGUMENT, "etcdserver: key not found"));
        }
    }

    @Test
    void readOnlyTransactionBypassesTheLog() {
        methods.response("/etcdserverpb.KV/Put", put(1), PutResponse.class);
        var before = methods.consensus.applied();
        TxnRequest read = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"))))
                .build();

        TxnResponse response = methods.response("/etcdserverpb.KV/Txn", read, TxnResponse.class);

        assertThat(response.getResponses(0).getResponseRange().getCount()).isEqualTo(1);
        assertThat(methods.consensus.applied()).isSameAs(before);
    }

    private static PutRequest put(int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }
}
