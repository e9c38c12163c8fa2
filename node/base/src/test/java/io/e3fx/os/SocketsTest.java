package io.e3fx.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SocketsTest {

    @Test
    void connectsToSecondAddressIfFirstIsDown() throws IOException {
        InetAddress up = InetAddress.ofLiteral("127.0.0.1");
        List<InetAddress> addresses = List.of(InetAddress.ofLiteral("::1"), up);
        try (ServerSocket server = new ServerSocket(0, 1, up);
                Socket socket = Sockets.connect(addresses, server.getLocalPort(), Duration.ofSeconds(10))) {
            assertThat(socket.getInetAddress()).isEqualTo(up);
        }
    }
}
