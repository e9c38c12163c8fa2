package io.e3fx.testkit;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.v3.Alarm;
import java.io.UncheckedIOException;
import java.util.List;

/** The etcd release whose gRPC responses a test cluster emulates. */
public enum EtcdRelease {
    /** Like {@link #V3_5}, but reports 3.5.0, and rejects every transaction during a NOSPACE alarm. */
    V3_5_0,

    /** Like {@link #V3_5_0}, but reports 3.5.4. */
    V3_5_4,
    /**
     * Emulates etcd 3.5. The responses equal an e3fx member's, except that Status lacks the quota field that etcd 3.6
     * added.
     */
    V3_5,
    /** Like {@link #V3_5}, but denies Status, as 3.5.30 does to a user without the root role. */
    V3_5_NOT_ROOT,
    /**
     * The responses of etcd 3.7, as recorded in {@code etcd-3.7.1.txt}. {@code EtcdReleaseTest} replays that recording.
     */
    V3_7;

    private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

    StatusCode code(CallStatus status) {
        return this == V3_7 && status.message().contains("not supported for learner")
                ? StatusCode.FAILED_PRECONDITION
                : status.code();
    }

    private boolean isEarly() {
        return this == V3_5_0 || this == V3_5_4;
    }

    boolean denies(SentRequest request) {
        return this == V3_5_NOT_ROOT && request.method().equals("Status");
    }

    boolean rejectsAsFull(SentRequest request) {
        return isEarly()
                && request.method().equals("Txn")
                && request.member().cluster().state().v3().spaceQuota().alarms().stream()
                        .anyMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE);
    }

    Message response(SentRequest request, Message response) {
        if (isEarly()) {
            return response instanceof StatusResponse status
                    ? status.toBuilder()
                            .clearDbSizeQuota()
                            .setVersion(this == V3_5_0 ? "3.5.0" : "3.5.4")
                            .build()
                    : response;
        }
        if (this != V3_7) {
            return response instanceof StatusResponse status
                    ? status.toBuilder().clearDbSizeQuota().build()
                    : response;
        }
        try {
            return switch (request.message().orElseThrow()) {
                case RangeRequest range -> range(range, RangeResponse.parseFrom(response.toByteString()));
                case TxnRequest txn -> txn(txn, TxnResponse.parseFrom(response.toByteString()));
                case StatusRequest _ ->
                    status(
                            (StatusResponse) response,
                            request.member().cluster().flags().quotaBytes());
                default -> response;
            };
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Removes the leases from a keys-only response, because etcd 3.7 serves such a range from its index, which does not
     * store leases.
     */
    private static RangeResponse range(RangeRequest request, RangeResponse response) {
        RangeResponse.Builder changed = response.toBuilder();
        if (request.getKeysOnly() && request.getSortTarget() != RangeRequest.SortTarget.VALUE) {
            changed.getKvsBuilderList().forEach(KeyValue.Builder::clearLease);
        }
        return changed.build();
    }

    private static TxnResponse txn(TxnRequest request, TxnResponse response) {
        List<RequestOp> ops = response.getSucceeded() ? request.getSuccessList() : request.getFailureList();
        TxnResponse.Builder changed = response.toBuilder();
        for (int i = 0; i < ops.size(); i++) {
            ResponseOp.Builder op = changed.getResponsesBuilder(i);
            if (op.hasResponseRange()) {
                op.setResponseRange(range(ops.get(i).getRequestRange(), op.getResponseRange()));
            } else if (op.hasResponseTxn()) {
                op.setResponseTxn(txn(ops.get(i).getRequestTxn(), op.getResponseTxn()));
            }
        }
        return changed.build();
    }

    private static StatusResponse status(StatusResponse response, long quotaBytes) {
        return response.toBuilder()
                .setVersion("3.7.1")
                .setStorageVersion("3.7.0")
                .setDbSizeQuota(quotaBytes > 0 ? quotaBytes : DEFAULT_QUOTA_BYTES)
                .clearErrors()
                .addAllErrors(
                        response.getErrorsList().stream().map(String::strip).toList())
                .build();
    }
}
