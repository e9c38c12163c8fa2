package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.Attempt;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.Routing;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.TxnRequest;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends one gRPC call to one endpoint, over persistent connections. Thread-safe. */
final class GrpcTransport implements V3Transport {

    private static final int PREFIX_BYTES = 5;

    /** The timeout of maintenance calls. A member may have to process gigabytes of data before it responds. */
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration LEADER_CHECK_TIMEOUT = Duration.ofSeconds(1);

    private final ClientOptions options;
    private final ClientLimits limits;
    private final Duration streamIdleTimeout;
    private final GrpcChannel channel;
    private final MemberConnections members;

    GrpcTransport(ClientOptions options) {
        this.options = options;
        this.limits = options.limits();
        this.streamIdleTimeout = Duration.ZERO;
        this.channel = options.environment()
                .network()
                .map(Environment.Network::grpc)
                .orElseGet(() -> new JettyChannel(options));
        this.members = new MemberConnections(channel, options.scheduler(), limits.responseTimeout());
    }

    private GrpcTransport(GrpcTransport origin, ClientLimits limits) {
        this.options = origin.options;
        this.limits = limits;
        this.streamIdleTimeout = limits.idleTimeout();
        this.channel = origin.channel;
        this.members = origin.members;
    }

    @Override
    public GrpcTransport withLongTimeouts() {
        return new GrpcTransport(this, limits.withReadTimeout(LONG_TIMEOUT));
    }

    @Override
    public GrpcTransport withMaxReplyBytes(long maxBytes) {
        return new GrpcTransport(this, limits.withMaxReplyBytes(Math.min(maxBytes, limits.maxReplyBytes())));
    }

    @Override
    public <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message payload, Optional<String> token, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException {
        Map<String, String> metadata = metadata(token);
        try {
            return call(endpoint, rpc, payload, metadata, onHeaders);
        } catch (IOException failure) {
            if (failure instanceof NoResponseException && waitsForQuorum(rpc, payload)) {
                boolean isResponsive = requireLeader(endpoint);
                if (isResponsive && allowsMoreTime(rpc)) {
                    // The member also hashes for an abandoned login, so short retries would overload it without end.
                    return withResponseTimeout(limits.loginTimeout()).call(endpoint, rpc, payload, token, onHeaders);
                }
            }
            reconnectIfSilent(endpoint, failure);
            throw failure;
        }
    }

    private boolean allowsMoreTime(V3Method<?> rpc) {
        return rpc.equals(V3Method.AUTHENTICATE) && limits.loginTimeout().compareTo(limits.responseTimeout()) > 0;
    }

    private GrpcTransport withResponseTimeout(Duration timeout) {
        return new GrpcTransport(this, limits.withTimeouts(limits.connectTimeout(), timeout));
    }

    /** A connection stays with its member, but a load balancer may lead the next one to a member that responds. */
    private void reconnectIfSilent(Endpoint endpoint, IOException failure) {
        if (members.existing(endpoint).isEmpty()
                && Attempt.of(endpoint, failure).kind() == Attempt.Kind.TIMED_OUT) {
            channel.reconnect(endpoint.toAnyMember());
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
     */
    @Override
    public boolean requireLeader(Endpoint endpoint) throws GrpcException, InterruptedException {
        Duration timeout = Collections.min(List.of(limits.responseTimeout(), LEADER_CHECK_TIMEOUT));
        try {
            var _ = withResponseTimeout(timeout)
                    .call(
                            new Route(endpoint, members.existing(endpoint)),
                            V3Method.MEMBERS,
                            MemberListRequest.getDefaultInstance(),
                            Map.of("hasleader", "true"),
                            () -> {});
            return true;
        } catch (GrpcException rejection) {
            if (rejection.is(FailureCause.NO_LEADER)) {
                throw rejection;
            }
            return rejection.status() != GrpcException.UNAVAILABLE;
        } catch (IOException _) {
            // The leader check failed too, so the caller reports the timeout of the original request.
            return false;
        }
    }

    private static Map<String, String> metadata(Optional<String> token) {
        return token.map(value -> Map.of("token", value)).orElse(Map.of());
    }

    private <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message payload, Map<String, String> metadata, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException {
        boolean isLocalRead = payload instanceof RangeRequest range && range.getSerializable();
        if (rpc.equals(V3Method.AUTHENTICATE) || isLocalRead) {
            // Any member can issue a token, which identifying a member may need. A local read identifies its member.
            A response = call(new Route(endpoint, members.existing(endpoint)), rpc, payload, metadata, onHeaders);
            if (!isLocalRead || MemberConnections.isFrom(endpoint, rpc.header().apply(response))) {
                return response;
            }
        }
        A response = call(route(endpoint, metadata), rpc, payload, metadata, onHeaders);
        // A follower forwards the lease calls to the leader, and may return the leader's header.
        boolean isForwarded = rpc.path().startsWith("/etcdserverpb.Lease/");
        if (!isForwarded && !MemberConnections.isFrom(endpoint, rpc.header().apply(response))) {
            throw members.perRequestProxy(endpoint);
        }
        return response;
    }

    /** Where a call is sent: on the given connection, or else on any connection to the endpoint's URL. */
    private record Route(Endpoint endpoint, Optional<GrpcChannel.Connection> connection) {}

    private Route route(Endpoint endpoint, Map<String, String> metadata)
            throws IOException, GrpcException, InterruptedException {
        return new Route(
                endpoint,
                endpoint.memberId().isEmpty()
                        ? Optional.empty()
                        : Optional.of(members.to(endpoint, identifier(endpoint, metadata))));
    }

    @Override
    public Routing routing(Endpoint address, Optional<String> token)
            throws IOException, GrpcException, InterruptedException {
        return members.routing(address, identifier(address, metadata(token)));
    }

    /** Prefers Status, because a learner rejects MemberList. Some releases allow Status only for root. */
    private MemberConnections.Identifier identifier(Endpoint address, Map<String, String> metadata) {
        GrpcTransport usual = new GrpcTransport(this, options.limits());
        return connection -> {
            Route route = new Route(address, Optional.of(connection));
            ResponseHeader header;
            try {
                header = usual.call(route, V3Method.STATUS, StatusRequest.getDefaultInstance(), metadata, () -> {})
                        .getHeader();
            } catch (GrpcException rejection) {
                if (!rejection.is(FailureCause.PERMISSION_DENIED)) {
                    throw rejection;
                }
                header = usual.call(route, V3Method.MEMBERS, MemberListRequest.getDefaultInstance(), metadata, () -> {})
                        .getHeader();
            }
            return Long.toHexString(header.getMemberId());
        };
    }

    private <A extends Message> A call(
            Route route, V3Method<A> rpc, Message payload, Map<String, String> metadata, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException {
        CallLog log = CallLog.start(options, route.endpoint(), rpc, payload, CallLog.Kind.UNARY);
        try (GrpcResponse<A> response = open(route, rpc, List.of(payload), metadata, limits.idleTimeout(), log)) {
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
            throws IOException, GrpcException, InterruptedException {
        try {
            Route route = route(endpoint, metadata(token));
            CallLog log = CallLog.start(options, endpoint, rpc, requests.getFirst(), CallLog.Kind.STREAM);
            return open(route, rpc, requests, metadata(token), streamIdleTimeout, log);
        } catch (IOException failure) {
            reconnectIfSilent(endpoint, failure);
            throw failure;
        }
    }

    private <A extends Message> GrpcResponse<A> open(
            Route route,
            V3Method<A> rpc,
            List<? extends Message> requests,
            Map<String, String> metadata,
            Duration idleTimeout,
            CallLog log)
            throws IOException, InterruptedException {
        Endpoint endpoint = route.endpoint().toAnyMember();
        try {
            options.environment().checkDestination(endpoint);
            List<ByteBuffer> messages =
                    requests.stream().map(GrpcTransport::framed).toList();
            var start = new GrpcChannel.Start(endpoint, rpc.path(), metadata, messages, idleTimeout);
            GrpcChannel.Call call = route.connection().isPresent()
                    ? route.connection().get().open(start, limits.responseTimeout())
                    : channel.open(start, limits.responseTimeout());
            return new GrpcResponse<>(call, rpc, limits.maxReplyBytes(), log);
        } catch (IOException e) {
            log.report(new Exchange.NoResponse(FailureText.of(e)));
            throw e;
        } catch (InterruptedException | RuntimeException e) {
            log.report(new Exchange.NoResponse("cancelled"));
            throw e;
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
