package io.e3fx.launcher.bench;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.e3fx.client.transport.Endpoint;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TrainingTest {
    @Test
    void failsWhenTheMemberDisconnects() throws Exception {
        try (ServerSocket member = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Generator load = MeasuredV3.gatewayPuts(Endpoint.parse("http://127.0.0.1:" + member.getLocalPort()), 1);
            member.accept().close();

            assertThatIOException().isThrownBy(() -> new Training(Duration.ofMinutes(1)).send(load));
        }
    }
}
