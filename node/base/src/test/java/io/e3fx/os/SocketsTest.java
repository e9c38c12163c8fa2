package io.e3fx.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketsTest {

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
    void findsAListenerWithoutConnectingToIt(String address) throws IOException {
        int port;
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.ofLiteral(address), 0))
                    .configureBlocking(false);
            port = server.socket().getLocalPort();

            assertThat(Sockets.hasListener(port)).isTrue();
            assertThat(server.accept()).isNull();

            // The side that closes first keeps the port in TIME_WAIT.
            try (var _ = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
                server.configureBlocking(true);
                server.accept().close();
            }
        }
        assertThat(Sockets.hasListener(port)).isFalse();
    }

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
