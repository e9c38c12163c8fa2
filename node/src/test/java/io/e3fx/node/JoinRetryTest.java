package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.peer.PeerServer;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.raft.StartupRequests;
import io.e3fx.node.storage.Identity;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.node.tls.TestTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timeout is shorter than the deadline of a join, so a test fails if a permanent failure is retried. */
@Timeout(60)
@Tag("extended")
final class JoinRetryTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    /** Completes TCP connections, but does not respond. */
    @AutoClose
    private final ServerSocket slowPeer;

    private final int otherPort = RaftCluster.freeUrl().port();
    private final InitialMembers members;

    JoinRetryTest() throws IOException {
        slowPeer = new ServerSocket(0, 50, LOOPBACK);
        members = new InitialMembers(
                "t",
                new TreeMap<>(Map.of("slow", urls(slowPeer.getLocalPort()), "other", urls(otherPort), "new", urls(1))));
    }

    @Test
    void retriesTimedOutHandshakeWhileAnotherPeerIsDown() throws Exception {
        try (PeerServer server = server("ec", RaftCluster.freeUrl().port())) {
            server.start();
            Thread.ofVirtual()
                    .start(() -> relayAllButFirstConnection(server.address().getPort()));
            assertThat(join("rsa").memberId()).isEqualTo(members.id("new"));
        }
    }

    @ParameterizedTest
    @CsvSource({"stranger, ec", "ec, stranger"})
    void doesNotRetryWrongCertificateEvenIfAnotherPeerIsSlow(String own, String peers) throws Exception {
        try (PeerServer server = server(peers, otherPort)) {
            server.start();
            assertThatThrownBy(() -> join(own)).hasMessageStartingWith("cannot fetch cluster info");
        }
    }

    @Test
    void doesNotRetryIfAllPeersAreDown() throws Exception {
        slowPeer.close();
        assertThatThrownBy(() -> join("ec")).hasMessageStartingWith("cannot fetch cluster info");
    }

    @Test
    void stopsRetryingAtDeadline() throws Exception {
        StartupRequests requests = new StartupRequests(tls("ec"));
        assertThat(requests.awaitClusterInfo(urls(slowPeer.getLocalPort()), Duration.ofSeconds(10), Duration.ZERO))
                .isEmpty();
    }

    private Identity join(String certificate) throws IOException {
        return Bootstrap.overTheNetwork(new StartupRequests(tls(certificate)))
                .join("new", members.peerUrlsByName(), new DataId(9))
                .identity();
    }

    private PeerServer server(String certificate, int port) throws IOException {
        byte[] info = ClusterInfoCodec.encode(new ClusterInfo(members, members.membership(), 1, Set.of(), Map.of()));
        return new PeerServer(
                List.of(new InetSocketAddress(LOOPBACK, port)),
                tls(certificate),
                Optional.empty(),
                1024,
                (_, _) -> CompletableFuture.completedFuture(info));
    }

    private void relayAllButFirstConnection(int port) {
        try (Socket _ = slowPeer.accept()) {
            while (!slowPeer.isClosed()) {
                Socket caller = slowPeer.accept();
                Socket target = new Socket(LOOPBACK, port);
                Thread.ofVirtual().start(() -> copy(caller, target));
                Thread.ofVirtual().start(() -> copy(target, caller));
            }
        } catch (IOException _) {
            // The test has finished.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has disconnected.
        }
    }

    private static Optional<PeerTls> tls(String certificate) throws IOException {
        return Optional.of(PeerTls.open(TestTls.files(certificate, TestTls.signed())));
    }

    private static List<MemberUrl> urls(int port) {
        return List.of(new MemberUrl("https://127.0.0.1:" + port));
    }
}
