package io.e3fx.node.api.http.gateway;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.RequestBody;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.grpc.GrpcText;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.api.http.rpc.ServerCall;
import io.e3fx.node.stats.HttpMetrics;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.http.HttpHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The methods of the v3 API as JSON over HTTP: {@code POST /v3/SERVICE/METHOD}. */
public final class Gateway implements Api {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private static final String ROOT = "/v3";
    private static final String PREFIX = "/v3/";

    /** The prefix used before etcd 3.4. */
    private static final String OLD_PREFIX = "/v3beta/";

    private static final CallStatus UNKNOWN_PATH = new CallStatus(StatusCode.NOT_FOUND, "Not Found");
    private static final CallStatus NOT_POST = new CallStatus(StatusCode.UNIMPLEMENTED, "Method Not Allowed");

    private final Rpcs methods;
    private final RpcLimits limits;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    public Gateway(Rpcs methods, RpcLimits limits) {
        this.methods = methods;
        this.limits = limits;
    }

    @Override
    public boolean serves(String path) {
        return methods.hasGateway() && isGatewayPath(path);
    }

    private static boolean isGatewayPath(String path) {
        return path.startsWith(PREFIX) || path.startsWith(OLD_PREFIX) || path.equals(ROOT);
    }

    @Override
    public HttpMetrics.Endpoint group(String path) {
        return HttpMetrics.Endpoint.OTHER;
    }

    @Override
    public void handle(ServerExchange exchange) {
        String path = exchange.target().path();
        if (path.equals(ROOT)) {
            exchange.headers().add(HttpHeader.LOCATION, PREFIX);
            exchange.respondEmpty(301);
            return;
        }
        warnOfCommonName(exchange);
        Optional<Rpc<?, ?>> method = methods.byGatewayPath(path.substring(path.indexOf('/', 1) + 1));
        if (method.isEmpty()) {
            exchange.afterBody(() -> reject(exchange, UNKNOWN_PATH));
        } else if (!exchange.method().equals("POST")) {
            exchange.afterBody(() -> reject(exchange, NOT_POST));
        } else {
            call(exchange, method.get());
        }
    }

    /** Warns once of a request that etcd rejects. It is served anyway, because existing clients rely on that. */
    private void warnOfCommonName(ServerExchange exchange) {
        if (!hasWarned.get()
                && methods.isAuthEnabled()
                && exchange.certificateUser().isPresent()
                && hasWarned.compareAndSet(false, true)) {
            LOG.warn("a JSON gateway client presented a certificate with a common name (CN); with auth enabled, etcd"
                    + " rejects such requests with HTTP 400: use a certificate without a CN, or gRPC");
        }
    }

    private <Q extends Message, R extends Message> void call(ServerExchange exchange, Rpc<Q, R> method) {
        if (method.kind() != Rpc.Kind.UNARY) {
            exchange.callback().exclude();
        }
        String wait = exchange.header("Grpc-Timeout").orElse("");
        Optional<Duration> given = GrpcText.gatewayTimeout(wait);
        if (given.isEmpty() && !wait.isEmpty()) {
            exchange.afterBody(() ->
                    reject(exchange, new CallStatus(StatusCode.INVALID_ARGUMENT, "invalid grpc-timeout: " + wait)));
            return;
        }
        Optional<Duration> timeout = given.filter(time -> !time.isZero());
        // Read the whole body before starting the call, even if the body is a stream of requests. Over HTTP/1.1, the
        // client receives no response until it has sent the whole request body.
        exchange.readBody(
                limits.json(),
                new RequestBody.Handlers(
                        body -> new ServerCall<>(
                                        exchange.request(),
                                        exchange.callback(),
                                        new JsonWire<>(exchange, method, body),
                                        method.opener(),
                                        exchange.resources())
                                .start(timeout),
                        () -> reject(
                                exchange,
                                RpcLimits.tooLong(
                                        limits.json().maxBytes() + 1L,
                                        limits.json().maxBytes())),
                        () -> reject(exchange, RpcLimits.NO_CAPACITY)));
    }

    private static void reject(ServerExchange exchange, CallStatus status) {
        JsonWire.reject(exchange, status, exchange.callback());
    }
}
