package io.e3fx.testkit;

import com.google.protobuf.Message;
import io.e3fx.client.Credentials;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A request that has reached a member.
 *
 * @param method an HTTP method, or the name of a gRPC method such as {@code Range}
 * @param target the path and query
 * @param headers the headers of an HTTP request
 * @param body the body of an HTTP request
 * @param message the first message of a gRPC call
 */
public record SentRequest(
        TestMember member,
        String method,
        String target,
        Map<String, String> headers,
        String body,
        Optional<Message> message) {

    public static Predicate<SentRequest> named(String method) {
        return request -> request.method.equals(method);
    }

    /** The user and password in a v3 login, or in the header of HTTP's basic authentication. */
    public Optional<Credentials> login() {
        if (message.orElse(null) instanceof AuthenticateRequest login
                && !login.getName().isEmpty()) {
            return Optional.of(new Credentials(login.getName(), login.getPassword()));
        }
        String header = headers.getOrDefault("Authorization", "");
        if (!header.startsWith("Basic ")) {
            return Optional.empty();
        }
        byte[] decoded = Base64.getDecoder().decode(header.substring("Basic ".length()));
        String[] parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
        return Optional.of(new Credentials(parts[0], parts[1]));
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
