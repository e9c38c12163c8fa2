package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.peer.PeerLink;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections that stay open but deliver nothing, as after prolonged packet loss. */
@Timeout(value = 1, unit = TimeUnit.MINUTES)
@Tag("extended")
final class SilentMemberTest {
    @TempDir
    private Path folder;

    @Test
    void reopensAllConnectionsToUnresponsiveMember() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, 1_000_000);
                Relay relay = new Relay();
                PeerNetwork network = new PeerNetwork(Optional.empty(), Optional.empty(), Optional.empty(), 1 << 20);
                PeerLinks links =
                        new PeerLinks(cluster.clusterId(), OptionalLong.empty(), network, Duration.ofMillis(500))) {
            cluster.startAll();
            MemberId id = cluster.ids().getFirst();
            relay.start(Integer.parseInt(cluster.address(id).replaceFirst(".*:", "")));
            network.remember(id, new MemberUrl("http://127.0.0.1:" + relay.port()));
            RaftCluster.await("a response", () -> responds(cluster, links, id));
            PeerLink another = network.link(id);
            another.call(PeerCalls.CLUSTER_INFO, new byte[0]).get(10, TimeUnit.SECONDS);

            relay.swallow();

            CompletableFuture<byte[]> lost = another.call(PeerCalls.CLUSTER_INFO, new byte[0]);
            RaftCluster.await("another response", () -> responds(cluster, links, id));
            assertThat(lost).failsWithin(Duration.ofSeconds(10));
            another.call(PeerCalls.CLUSTER_INFO, new byte[0]).get(10, TimeUnit.SECONDS);
        }
    }

    private static boolean responds(RaftCluster cluster, PeerLinks links, MemberId id) {
        MemberId self = new MemberId(42);
        return links.sendHandshake(id, new Handshake(cluster.clusterId(), self, new DataId(1), id))
                .handle((view, failure) -> failure == null)
                .join();
    }

    /** A TCP relay that can be made to drop all traffic on its existing connections. */
    private static final class Relay implements AutoCloseable {
        private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final List<Socket> sockets = new CopyOnWriteArrayList<>();
        private volatile List<Socket> silent = List.of();

        Relay() throws IOException {}

        int port() {
            return listening.getLocalPort();
        }

        void start(int to) {
            Thread.ofVirtual().start(() -> {
                try {
                    while (true) {
                        Socket from = listening.accept();
                        Socket onward = new Socket(InetAddress.getLoopbackAddress(), to);
                        sockets.addAll(List.of(from, onward));
                        Thread.ofVirtual().start(() -> pass(from, onward));
                        Thread.ofVirtual().start(() -> pass(onward, from));
                    }
                } catch (IOException e) {
                    return; // The test is over.
                }
            });
        }

        void swallow() {
            silent = List.copyOf(sockets);
        }

        private void pass(Socket from, Socket to) {
            byte[] bytes = new byte[8192];
            try {
                for (int read = 0; read >= 0; read = from.getInputStream().read(bytes)) {
                    if (!silent.contains(from)) {
                        to.getOutputStream().write(bytes, 0, read);
                    }
                }
            } catch (IOException e) {
                return; // The test is over.
            }
        }

        @Override
        public void close() throws IOException {
            listening.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
