package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.messages.HealthCheckRequest;
import io.e3fx.messages.HealthCheckResponse;
import io.e3fx.messages.HealthCheckResponse.ServingStatus;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.SetupGate;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HealthServiceTest {
    private static final String SERVICE = "/grpc.health.v1.Health/";
    private static final HealthCheckRequest WHOLE = HealthCheckRequest.getDefaultInstance();
    private static final HealthCheckRequest PART =
            HealthCheckRequest.newBuilder().setService("x").build();

    private final ServedMethods methods = new ServedMethods();

    @Test
    void reportsOnlyOverallServerHealth() {
        assertThat(status("Check", WHOLE)).isEqualTo(ServingStatus.SERVING);
        assertThat(methods.rejection(SERVICE + "Check", PART))
                .isEqualTo(new CallStatus(StatusCode.NOT_FOUND, "unknown service"));
    }

    @Test
    void watchSendsStatusImmediately() {
        assertThat(status("Watch", WHOLE)).isEqualTo(ServingStatus.SERVING);
        assertThat(status("Watch", PART)).isEqualTo(ServingStatus.SERVICE_UNKNOWN);
    }

    @Test
    void reportsNotServingUntilSetupHasFinished() {
        AtomicBoolean isFinished = new AtomicBoolean();
        ServedMethods gated = new ServedMethods(new SetupGate("token", isFinished::get), DataFormat.TWO);
        var watch = gated.open(SERVICE + "Watch", WHOLE);
        var notServing = HealthCheckResponse.newBuilder()
                .setStatus(ServingStatus.NOT_SERVING)
                .build();
        var serving = HealthCheckResponse.newBuilder()
                .setStatus(ServingStatus.SERVING)
                .build();

        assertThat(gated.response(SERVICE + "Check", WHOLE, HealthCheckResponse.class))
                .isEqualTo(notServing);
        assertThat(watch.get()).isEqualTo(new ResponseStream.Next.Response<>(notServing));
        isFinished.set(true);
        assertThat(watch.get()).isEqualTo(new ResponseStream.Next.Response<>(serving));
    }

    @Test
    void reportsNotServingUntilClusterHasV3Store() {
        ServedMethods old = new ServedMethods(SetupGate.open(), DataFormat.ONE);
        var watch = old.open(SERVICE + "Watch", WHOLE);

        assertThat(watch.get()).isEqualTo(response(ServingStatus.NOT_SERVING));
        old.consensus.propose(new Command.RaiseFormat(DataFormat.TWO, Instant.EPOCH));
        assertThat(watch.get()).isEqualTo(response(ServingStatus.SERVING));
    }

    private static ResponseStream.Next<HealthCheckResponse> response(ServingStatus status) {
        return new ResponseStream.Next.Response<>(
                HealthCheckResponse.newBuilder().setStatus(status).build());
    }

    private ServingStatus status(String method, HealthCheckRequest request) {
        return methods.response(SERVICE + method, request, HealthCheckResponse.class)
                .getStatus();
    }
}
