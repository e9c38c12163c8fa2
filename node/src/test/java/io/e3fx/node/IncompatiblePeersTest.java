package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
final class IncompatiblePeersTest {
    /**
     * The greeting of an incompatible peer: an empty HTTP/2 SETTINGS frame. The first e3fx release sends one, because
     * its peer port speaks gRPC.
     */
    private static final byte[] OTHER_GREETING = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"new", "existing"})
    void reportsReasonIfIncompatiblePeersPreventQuorum(String state) throws Exception {
        try (ServerSocket one = otherRelease();
                ServerSocket two = otherRelease()) {
            assertThatThrownBy(() -> start(state, url(one), url(two)).close())
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("incompatible release", url(one), url(two), "stop all members");
        }
    }

    @Test
    void startsIfOnlyMinorityRunsIncompatibleRelease() throws Exception {
        try (ServerSocket one = otherRelease();
                StartedNode node = start("new", url(one), StartedNode.freeUrl())) {
            assertThat(node.get("/version").statusCode()).isEqualTo(200);
        }
    }

    private StartedNode start(String state, String second, String third) throws Exception {
        String peers = StartedNode.freeUrl();
        String clients = StartedNode.freeUrl();
        return new StartedNode(
                List.of(
                        "--name=a",
                        "--data-dir=" + folder,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--initial-cluster=a=" + peers + ",b=" + second + ",c=" + third,
                        "--initial-cluster-state=" + state),
                Map.of());
    }

    private static String url(ServerSocket server) {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    private static ServerSocket otherRelease() throws IOException {
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket caller = server.accept()) {
                    caller.getOutputStream().write(OTHER_GREETING);
                    caller.getInputStream().transferTo(OutputStream.nullOutputStream());
                } catch (IOException _) {
                    // The caller has disconnected, or the test has finished.
                }
            }
        });
        return server;
    }
}
