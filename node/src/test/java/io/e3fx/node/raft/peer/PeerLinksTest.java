package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.peer.PeerException;
import io.e3fx.node.peer.PeerException.Reason;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.peer.PeerServer;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PeerLinksTest {
    private static final int MAX_BYTES = 1 << 20;

    @Test
    void leavesWrongMemberForAddedUrl() throws Exception {
        List<MemberUrl> urls = Stream.generate(() -> "http://127.0.0.1:" + FreePorts.next())
                .limit(2)
                .sorted()
                .map(MemberUrl::new)
                .toList();
        Membership membership = Membership.initial(Map.of("peer", urls), "token");
        MemberId peer = membership.members().getFirst().id();
        Handshake handshake = new Handshake(membership.clusterId(), new MemberId(42), new DataId(1), peer);
        try (PeerServer _ = serve(urls.getFirst(), Reason.REJECTED, "wrong member");
                PeerServer _ = serve(urls.getLast(), Reason.NOT_DONE, "right member");
                PeerNetwork network = new PeerNetwork(Optional.empty(), Optional.empty(), Optional.empty(), MAX_BYTES);
                PeerLinks links =
                        new PeerLinks(membership.clusterId(), OptionalLong.empty(), network, Duration.ofSeconds(30))) {
            network.remember(peer, urls.getFirst());
            assertThat(response(links, handshake)).endsWith("wrong member");

            network.updateUrls(membership);

            RaftCluster.await(
                    "the right member", () -> response(links, handshake).endsWith("right member"));
        }
    }

    private static String response(PeerLinks links, Handshake handshake) {
        return links.sendHandshake(handshake.to(), handshake)
                .handle((_, failure) -> String.valueOf(failure))
                .join();
    }

    private static PeerServer serve(MemberUrl url, Reason reason, String response) throws IOException {
        PeerServer.Service service = (_, _) -> {
            throw new PeerException(reason, response);
        };
        PeerServer server = new PeerServer(
                List.of(new InetSocketAddress(url.host(), url.port())),
                Optional.empty(),
                Optional.empty(),
                MAX_BYTES,
                service);
        server.start();
        return server;
    }
}
