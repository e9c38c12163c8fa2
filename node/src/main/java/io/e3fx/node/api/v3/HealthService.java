package io.e3fx.node.api.v3;

import io.e3fx.messages.HealthCheckRequest;
import io.e3fx.messages.HealthCheckResponse;
import io.e3fx.messages.HealthCheckResponse.ServingStatus;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.SetupGate;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import java.util.List;

/**
 * gRPC's Health service. As in etcd, it covers only the server as a whole. It reports SERVING, except during the
 * cluster's setup.
 */
final class HealthService {
    static final String SERVICE = "/grpc.health.v1.Health/";

    private HealthService() {}

    static List<Rpc<?, ?>> methods(SetupGate setup) {
        return List.of(
                Rpc.unary(
                        SERVICE + "Check",
                        List.of(),
                        HealthCheckRequest.getDefaultInstance(),
                        (Call _, HealthCheckRequest request, Responder<HealthCheckResponse> responder) ->
                                check(status(request, setup), responder)),
                Rpc.serverStreaming(
                        SERVICE + "Watch",
                        List.of(),
                        HealthCheckRequest.getDefaultInstance(),
                        (Call call, HealthCheckRequest request) -> new Watch(request, setup, call)));
    }

    private static void check(ServingStatus status, Responder<HealthCheckResponse> responder) {
        if (status == ServingStatus.SERVICE_UNKNOWN) {
            responder.reject(new CallStatus(StatusCode.NOT_FOUND, "unknown service"));
        } else {
            responder.send(message(status));
        }
    }

    private static ServingStatus status(HealthCheckRequest request, SetupGate setup) {
        if (!request.getService().isEmpty()) {
            return ServingStatus.SERVICE_UNKNOWN;
        }
        return setup.isOpen() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }

    private static HealthCheckResponse message(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }

    /** Sends the status, and sends it again when it changes. */
    private static final class Watch implements ResponseStream<HealthCheckResponse> {
        private final HealthCheckRequest request;
        private final SetupGate setup;
        private final Runnable wakeUp;
        private ServingStatus sent = ServingStatus.UNKNOWN;

        Watch(HealthCheckRequest request, SetupGate setup, Call call) {
            this.request = request;
            this.setup = setup;
            this.wakeUp = call::wakeUp;
            setup.whenOpen(wakeUp);
        }

        @Override
        public Next<HealthCheckResponse> next() {
            ServingStatus status = status(request, setup);
            if (status == sent) {
                return new Next.Nothing<>();
            }
            sent = status;
            return new Next.Response<>(message(status));
        }

        @Override
        public void close() {
            setup.forget(wakeUp);
        }
    }
}
