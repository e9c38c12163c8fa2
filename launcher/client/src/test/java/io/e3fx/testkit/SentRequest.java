package io.e3fx.testkit;

import com.google.protobuf.Message;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A request that has reached a member.
 *
 * @param method an HTTP method, or the name of a gRPC method such as {@code Range}
 * @param target the path and query
 * @param body the body of an HTTP request
 * @param message the first message of a gRPC call
 */
public record SentRequest(TestMember member, String method, String target, String body, Optional<Message> message) {

    public static Predicate<SentRequest> named(String method) {
        return request -> request.method.equals(method);
    }

    /** Whether the request may change keys. */
    public boolean isWrite() {
        return message.map(SentRequest::isWrite)
                .orElse(isV2Keys() && !Set.of("GET", "HEAD").contains(method));
    }

    /** Whether the request only reads keys; a watch does not count. */
    public boolean isRead() {
        return !isWrite() && (Set.of("Range", "Txn").contains(method) || (isV2Keys() && !target.contains("wait=true")));
    }

    /** Whether etcd serves the request as a read-only transaction: both branches consist of ranges. */
    public boolean isReadOnlyTxn() {
        return message.orElse(null) instanceof TxnRequest txn
                && Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .allMatch(RequestOp::hasRequestRange);
    }

    private boolean isV2Keys() {
        return target.startsWith("/v2/keys");
    }

    private static boolean isWrite(Message request) {
        return request instanceof TxnRequest txn
                ? Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .anyMatch(op -> op.hasRequestTxn() ? isWrite(op.getRequestTxn()) : !op.hasRequestRange())
                : request instanceof PutRequest || request instanceof DeleteRangeRequest;
    }
}
