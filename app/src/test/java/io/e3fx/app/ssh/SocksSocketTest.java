package io.e3fx.app.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class SocksSocketTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                // OpenSSH up to 10.2, and from 10.3 on
                "05000001 00000000 0000",
                "05000001 00000000 094b",
                "05000001 0a000007 c001",
                "05000003 04 65746364 094b",
                "05000004 fd000000000000000000000000000001 094b"
            })
    void readsExactlyTheReplyWithAnyBoundAddress(String reply) throws IOException {
        assertThat(receivedAfter(reply + "cafe")).asHexString().isEqualTo("CAFE");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "05050001 00000000 0000",
                "04000001 00000000 0000",
                "05000002 00000000 0000",
                "05000001 00000000 09",
                "05000003"
            })
    void rejectsAFailedOrMalformedReply(String reply) {
        assertThatIOException().isThrownBy(() -> receivedAfter(reply));
    }

    /** Connects through a proxy that sends these bytes after its greeting, and returns those that follow the reply. */
    private static byte[] receivedAfter(String hex) throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = SocksSocket.through(proxy.getLocalSocketAddress());
                Socket accepted = proxy.accept()) {
            accepted.getOutputStream().write(HexFormat.of().parseHex("0500" + hex.replace(" ", "")));
            accepted.shutdownOutput();
            client.connect(InetSocketAddress.createUnresolved("etcd", 2379));
            return client.getInputStream().readAllBytes();
        }
    }
}
