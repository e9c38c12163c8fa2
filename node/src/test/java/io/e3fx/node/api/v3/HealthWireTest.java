package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.messages.HealthCheckRequest;
import io.e3fx.messages.HealthCheckResponse;
import io.e3fx.messages.HealthCheckResponse.ServingStatus;
import io.e3fx.messages.SnapshotRequest;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import java.security.MessageDigest;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the Health and Maintenance services over gRPC. */
@Timeout(60)
class HealthWireTest {
    private V3Server server;

    @BeforeEach
    void start() throws Exception {
        server = V3Server.start(() -> 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void healthCheckAndWatchReportServing() throws Exception {
        var check = server.unary(
                "grpc.health.v1.Health/Check",
                HealthCheckRequest.getDefaultInstance(),
                HealthCheckResponse.getDefaultInstance());
        var watch = server.call(
                "grpc.health.v1.Health/Watch",
                MethodType.SERVER_STREAMING,
                HealthCheckRequest.getDefaultInstance(),
                HealthCheckResponse.getDefaultInstance());
        watch.halfClose();

        assertThat(check.next().getStatus()).isEqualTo(ServingStatus.SERVING);
        assertThat(check.end().isOk()).isTrue();
        assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.SERVING);
        watch.cancel();
        assertThat(watch.end().getCode()).isEqualTo(Status.Code.CANCELLED);
    }

    @Test
    void reportsStatusAndStreamsSnapshotWithTrailingHash() throws Exception {
        var status = server.unary(
                "etcdserverpb.Maintenance/Status",
                StatusRequest.getDefaultInstance(),
                StatusResponse.getDefaultInstance());
        var snapshot = server.call(
                "etcdserverpb.Maintenance/Snapshot",
                MethodType.SERVER_STREAMING,
                SnapshotRequest.getDefaultInstance(),
                SnapshotResponse.getDefaultInstance());
        snapshot.halfClose();

        assertThat(status.next().getDbSize()).isPositive();
        var digest = MessageDigest.getInstance("SHA-256");
        SnapshotResponse part;
        do {
            part = snapshot.next();
            digest.update(part.getBlob().toByteArray());
        } while (part.getRemainingBytes() > 0);
        assertThat(snapshot.next().getBlob().toByteArray()).isEqualTo(digest.digest());
        assertThat(snapshot.end().getCode()).isEqualTo(Status.Code.OK);
    }
}
