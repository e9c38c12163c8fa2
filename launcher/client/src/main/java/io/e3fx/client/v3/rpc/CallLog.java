package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.RequestListener;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.WatchResponse;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports one gRPC call to the {@link RequestListener}, as its gateway request. Only the first result counts. Thread-safe. */
final class CallLog {

    /** Larger transactions are logged without their bodies, because converting those to JSON slows a bulk task. */
    private static final int MAX_LOGGED_OPS = 64;

    private static final int OK = 200;

    enum Kind {
        UNARY,
        STREAM
    }

    private final ClientOptions options;
    private final URI url;
    private final Optional<String> body;
    private final Kind kind;
    private final long startNanos;
    private final AtomicBoolean isReported = new AtomicBoolean();

    private CallLog(ClientOptions options, URI url, Optional<String> body, Kind kind) {
        this.options = options;
        this.url = url;
        this.body = body;
        this.kind = kind;
        this.startNanos = options.scheduler().nanoTime();
    }

    static CallLog start(ClientOptions options, Endpoint endpoint, V3Method<?> rpc, Message request, Kind kind) {
        URI url = URI.create(endpoint.toAnyMember() + rpc.gatewayPath());
        // Do not log the body of an authenticate request, because it contains the password.
        boolean isLogged = !options.listener().equals(RequestListener.NONE)
                && !(request instanceof AuthenticateRequest)
                && !(request instanceof TxnRequest txn && txn.getSuccessCount() > MAX_LOGGED_OPS);
        Optional<String> body = isLogged ? Optional.of(MessageJson.text(request)) : Optional.empty();
        options.listener().sending("POST", url, body);
        return new CallLog(options, url, body, kind);
    }

    void received(Message message) {
        if (message instanceof WatchResponse watch && watch.getCanceled()) {
            report(new Exchange.WatchRejected(watch.getCancelReason()));
        } else if (kind == Kind.STREAM) {
            report(new Exchange.StreamOpened());
        }
    }

    void succeeded() {
        report(new Exchange.HttpStatus(OK));
    }

    void failed(GrpcException failure) {
        // The size limit is the client's own, so the server has not sent that status.
        report(
                failure.is(FailureCause.RESPONSE_TOO_LARGE)
                        ? new Exchange.Incomplete(failure.text())
                        : new Exchange.GrpcError(failure.status(), failure.text()));
    }

    void report(Exchange.Result result) {
        if (!isReported.getAndSet(true)) {
            options.listener()
                    .ended(new Exchange("POST", url, body, options.scheduler().since(startNanos), result));
        }
    }
}
