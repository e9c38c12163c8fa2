package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.TxnRequest;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Sends one gRPC call to one endpoint, over persistent connections. Thread-safe. */
final class GrpcTransport implements V3Transport {

    /** Larger transactions are logged without their bodies, because converting those to JSON slows a bulk task. */
    private static final int MAX_LOGGED_OPS = 64;

    private static final int PREFIX_BYTES = 5;
    private static final int OK = 200;

    /** The timeout of maintenance calls. A member may have to process gigabytes of data before it responds. */
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration LEADER_CHECK_TIMEOUT = Duration.ofSeconds(1);

    private final ClientOptions options;
    private final ClientLimits limits;
    private final Duration streamIdleTimeout;
    private final GrpcChannel channel;

    GrpcTransport(ClientOptions options) {
        this.options = options;
        this.limits = options.limits();
        this.streamIdleTimeout = Duration.ZERO;
        this.channel = options.environment()
                .network()
                .map(Environment.Network::grpc)
                .orElseGet(() -> new JettyChannel(options));
    }

    private GrpcTransport(GrpcTransport origin, ClientLimits limits) {
        this.options = origin.options;
        this.limits = limits;
        this.streamIdleTimeout = limits.idleTimeout();
        this.channel = origin.channel;
    }

    @Override
    public GrpcTransport withLongTimeouts() {
        return new GrpcTransport(
                this,
                new ClientLimits(
                        limits.connectTimeout(),
                        LONG_TIMEOUT,
                        LONG_TIMEOUT,
                        limits.maxReplyBytes(),
                        limits.maxEventBytes(),
                        limits.maxTargetBytes()));
    }

    @Override
    public GrpcTransport withMaxReplyBytes(long maxBytes) {
        return new GrpcTransport(
                this,
                new ClientLimits(
                        limits.connectTimeout(),
                        limits.responseTimeout(),
                        limits.idleTimeout(),
                        Math.min(maxBytes, limits.maxReplyBytes()),
                        limits.maxEventBytes(),
                        limits.maxTargetBytes()));
    }

    @Override
    public <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message payload, Optional<String> token, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException {
        Map<String, String> metadata = metadata(token);
        try {
            return call(endpoint, rpc, payload, metadata, onHeaders);
        } catch (NoResponseException noResponse) {
            if (waitsForQuorum(rpc, payload)) {
                requireLeader(endpoint);
            }
            throw noResponse;
        }
    }

    /** Whether the request is a read that blocks on a leaderless member instead of being rejected. */
    private static boolean waitsForQuorum(V3Method<?> rpc, Message request) {
        return switch (request) {
            case RangeRequest range -> !range.getSerializable();
            case TxnRequest txn ->
                rpc.isRead()
                        && !txn.getSuccessList().stream()
                                .allMatch(op -> op.getRequestRange().getSerializable());
            default -> request instanceof AuthenticateRequest;
        };
    }

    /**
     * Checks whether a member has no leader or is just unresponsive, by sending a request with {@code hasleader}
     * metadata. No login is needed, because etcd checks that metadata first.
     *
     * @throws GrpcException only if the member reports that it has no leader
     */
    private void requireLeader(Endpoint endpoint) throws GrpcException, InterruptedException {
        Duration timeout = Collections.min(List.of(limits.responseTimeout(), LEADER_CHECK_TIMEOUT));
        try {
            var _ = new GrpcTransport(this, limits.withTimeouts(limits.connectTimeout(), timeout))
                    .call(
                            endpoint,
                            V3Method.MEMBERS,
                            MemberListRequest.getDefaultInstance(),
                            Map.of("hasleader", "true"),
                            () -> {});
        } catch (GrpcException rejection) {
            if (rejection.text().contains("no leader")) {
                throw rejection;
            }
        } catch (IOException _) {
            // The leader check failed too, so the caller reports the timeout of the original request.
        }
    }

    private static Map<String, String> metadata(Optional<String> token) {
        return token.map(value -> Map.of("token", value)).orElse(Map.of());
    }

    private <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message payload, Map<String, String> metadata, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException {
        try (GrpcResponse<A> response = open(endpoint, rpc, List.of(payload), metadata, limits.idleTimeout())) {
            onHeaders.run();
            A message = response.next().orElseThrow(() -> new EOFException("the response has no message"));
            if (response.next().isPresent()) {
                throw new IOException("the response has more than one message");
            }
            return message;
        }
    }

    @Override
    public <A extends Message> GrpcResponse<A> open(
            Endpoint endpoint, V3Method<A> rpc, List<? extends Message> requests, Optional<String> token)
            throws IOException, InterruptedException {
        return open(endpoint, rpc, requests, metadata(token), streamIdleTimeout);
    }

    private <A extends Message> GrpcResponse<A> open(
            Endpoint endpoint,
            V3Method<A> rpc,
            List<? extends Message> requests,
            Map<String, String> metadata,
            Duration idleTimeout)
            throws IOException, InterruptedException {
        URI shown = URI.create(endpoint + rpc.gatewayPath());
        // Do not log the body of an authenticate request, because it contains the password.
        boolean isLogged = !options.listener().equals(RequestListener.NONE)
                && !(requests.getFirst() instanceof AuthenticateRequest)
                && !(requests.getFirst() instanceof TxnRequest txn && txn.getSuccessCount() > MAX_LOGGED_OPS);
        Optional<String> text = isLogged ? Optional.of(MessageJson.text(requests.getFirst())) : Optional.empty();
        options.listener().sending("POST", shown, text);
        long startedAt = options.scheduler().nanoTime();
        OptionalInt status = OptionalInt.empty();
        Optional<String> problem = Optional.of("cancelled");
        try {
            List<ByteBuffer> messages =
                    requests.stream().map(GrpcTransport::framed).toList();
            var start = new GrpcChannel.Start(endpoint, rpc.path(), metadata, messages, idleTimeout);
            GrpcResponse<A> response =
                    new GrpcResponse<>(channel.open(start, limits.responseTimeout()), rpc, limits.maxReplyBytes());
            status = OptionalInt.of(OK);
            problem = Optional.empty();
            return response;
        } catch (IOException e) {
            problem = Optional.of(FailureText.of(e));
            throw e;
        } finally {
            options.listener()
                    .ended(new Exchange("POST", shown, text, options.scheduler().since(startedAt), status, problem));
        }
    }

    static ByteBuffer framed(Message message) {
        byte[] bytes = message.toByteArray();
        return ByteBuffer.allocate(PREFIX_BYTES + bytes.length)
                .put((byte) 0)
                .putInt(bytes.length)
                .put(bytes)
                .flip();
    }

    @Override
    public void close() {
        channel.close();
    }
}
