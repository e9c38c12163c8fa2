package io.e3fx.node.api.v3;

import io.e3fx.messages.HealthCheckRequest;
import io.e3fx.messages.HealthCheckResponse;
import io.e3fx.messages.HealthCheckResponse.ServingStatus;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import java.util.List;

/** gRPC's Health service. As in etcd, it covers only the server as a whole and always reports SERVING. */
final class HealthService {
    private static final String SERVICE = "/grpc.health.v1.Health/";

    private HealthService() {}

    static List<Rpc<?, ?>> methods() {
        return List.of(
                Rpc.unary(
                        SERVICE + "Check",
                        List.of(),
                        HealthCheckRequest.getDefaultInstance(),
                        (Call _, HealthCheckRequest request, Responder<HealthCheckResponse> responder) ->
                                check(request, responder)),
                Rpc.serverStreaming(
                        SERVICE + "Watch",
                        List.of(),
                        HealthCheckRequest.getDefaultInstance(),
                        (Call _, HealthCheckRequest request) -> new Watch(status(request))));
    }

    private static void check(HealthCheckRequest request, Responder<HealthCheckResponse> responder) {
        ServingStatus status = status(request);
        if (status == ServingStatus.SERVING) {
            responder.send(message(status));
        } else {
            responder.reject(new CallStatus(StatusCode.NOT_FOUND, "unknown service"));
        }
    }

    private static ServingStatus status(HealthCheckRequest request) {
        return request.getService().isEmpty() ? ServingStatus.SERVING : ServingStatus.SERVICE_UNKNOWN;
    }

    private static HealthCheckResponse message(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }

    /** Sends the status once, since it never changes while the server runs. */
    private static final class Watch implements ResponseStream<HealthCheckResponse> {
        private final ServingStatus status;
        private boolean isSent;

        Watch(ServingStatus status) {
            this.status = status;
        }

        @Override
        public Next<HealthCheckResponse> next() {
            if (isSent) {
                return new Next.Nothing<>();
            }
            isSent = true;
            return new Next.Response<>(message(status));
        }
    }
}
