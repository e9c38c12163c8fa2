package io.e3fx.node.api.v3;

import io.e3fx.messages.HealthCheckRequest;
import io.e3fx.messages.HealthCheckResponse;
import io.e3fx.messages.HealthCheckResponse.ServingStatus;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import java.util.List;

/**
 * gRPC's Health service. As in etcd, it covers only the server as a whole. It reports SERVING once the member
 * serves v3 requests.
 */
final class HealthService {
    static final String SERVICE = "/grpc.health.v1.Health/";

    private final Readiness member;
    private final Readiness store;

    HealthService(Readiness member, Readiness store) {
        this.member = member;
        this.store = store;
    }

    List<Rpc<?, ?>> methods() {
        return List.of(
                Rpc.unary(
                        SERVICE + "Check",
                        List.of(),
                        HealthCheckRequest.getDefaultInstance(),
                        (Call _, HealthCheckRequest request, Responder<HealthCheckResponse> responder) ->
                                check(status(request), responder)),
                Rpc.serverStreaming(
                        SERVICE + "Watch",
                        List.of(),
                        HealthCheckRequest.getDefaultInstance(),
                        (Call call, HealthCheckRequest request) -> new Watch(request, call)));
    }

    private static void check(ServingStatus status, Responder<HealthCheckResponse> responder) {
        if (status == ServingStatus.SERVICE_UNKNOWN) {
            responder.reject(new CallStatus(StatusCode.NOT_FOUND, "unknown service"));
        } else {
            responder.send(message(status));
        }
    }

    private ServingStatus status(HealthCheckRequest request) {
        if (!request.getService().isEmpty()) {
            return ServingStatus.SERVICE_UNKNOWN;
        }
        boolean isServing =
                member.isReady() && store.isReady() && member.setup().isOpen();
        return isServing ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }

    private static HealthCheckResponse message(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }

    /** Sends the status, and sends it again when it changes. */
    private final class Watch implements ResponseStream<HealthCheckResponse> {
        private final HealthCheckRequest request;
        private final Runnable wakeUp;
        private ServingStatus sent = ServingStatus.UNKNOWN;

        Watch(HealthCheckRequest request, Call call) {
            this.request = request;
            this.wakeUp = call::wakeUp;
            member.whenReady(wakeUp);
            store.whenReady(wakeUp);
            member.setup().whenOpen(wakeUp);
        }

        @Override
        public Next<HealthCheckResponse> next() {
            ServingStatus status = status(request);
            if (status == sent) {
                return new Next.Nothing<>();
            }
            sent = status;
            return new Next.Response<>(message(status));
        }

        @Override
        public void close() {
            member.forget(wakeUp);
            store.forget(wakeUp);
            member.setup().forget(wakeUp);
        }
    }
}
