package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.peer.PeerLink;
import io.e3fx.node.peer.PeerNetwork;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.raft.StartupRequests;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.node.tls.TestTls;
import io.e3fx.node.tls.TlsSettings;
import io.e3fx.node.tls.TlsSettings.AllowedName;
import io.e3fx.node.tls.TlsSettings.Certificates;
import io.e3fx.node.tls.TlsSettings.Clients;
import io.e3fx.node.tls.TlsSettings.Versions;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class PeerSecurityTest {
    private static final long NO_SNAPSHOTS = 1_000_000;
    private static final Duration QUICK = Duration.ofSeconds(5);

    @TempDir
    private Path folder;

    @Test
    void formsClusterWithMutualTls() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            for (MemberId id : cluster.ids()) {
                cluster.useTls(id, member("ec"));
            }
            cluster.startAll();
            for (MemberId id : cluster.ids()) {
                cluster.set(id, "/from/" + id, "x");
            }
            cluster.awaitSameState();
            MemberId first = cluster.leader();
            cluster.stop(first);
            MemberId second = cluster.leader();
            assertThat(second).isNotEqualTo(first);
            cluster.set(cluster.follower(), "/without/first", "x");
            cluster.start(first);
            cluster.awaitSameState();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void addedMemberJoinsOverTls() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            MemberId initialMember = cluster.ids().getFirst();
            cluster.useTls(initialMember, member("ec"));
            cluster.startAll();
            cluster.set(initialMember, "/before", "x");
            MemberId added = cluster.add(initialMember);
            cluster.useTls(added, member("rsa"));

            List<ClusterInfo> clusterInfos = clusterInfos(cluster, Optional.of(member("rsa")));
            assertThat(clusterInfos).hasSize(1);
            assertThat(clusterInfos.getFirst().membership().byId()).containsOnlyKeys(initialMember, added);
            assertThat(clusterInfos(cluster, Optional.empty())).isEmpty();
            assertThat(clusterInfos(cluster, Optional.of(member("stranger")))).isEmpty();

            cluster.join(added, initialMember);
            cluster.awaitVoters(initialMember, added);
            cluster.set(added, "/after", "x");
            cluster.awaitSameState();
        }
    }

    private static List<ClusterInfo> clusterInfos(RaftCluster cluster, Optional<PeerTls> tls) {
        MemberUrl url = new MemberUrl("https://" + cluster.address(cluster.ids().getFirst()));
        return new StartupRequests(tls).fetchClusterInfo(List.of(url), QUICK);
    }

    @Test
    void acceptsOnlyPeersWithAllowedName() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            List<MemberId> ids = cluster.ids();
            Clients allowed = clients(new AllowedName.CommonName(List.of("other", "ec")));
            cluster.useTls(ids.get(0), PeerTls.open(TestTls.files("ec", allowed)));
            cluster.useTls(ids.get(1), PeerTls.open(TestTls.files("ec", allowed)));
            cluster.useTls(ids.get(2), PeerTls.open(TestTls.files("rsa", allowed)));
            cluster.startAll();

            RaftCluster.await(
                    "the two members elect a leader",
                    () -> cluster.member(ids.get(0)).leadership().leader().isPresent()
                            && cluster.member(ids.get(1)).leadership().leader().isPresent());
            cluster.set(ids.get(0), "/a", "1");
            cluster.set(ids.get(1), "/b", "2");

            assertThat(cluster.member(ids.get(2)).leadership().leader()).isEmpty();
        }
    }

    @Test
    void acceptsOnlyCertificatesFromTrustedCa() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = cluster.ids().getFirst();
            MemberUrl further = RaftCluster.freeUrl();
            cluster.extraListenUrls.put(id, further);
            cluster.useTls(id, member("ec"));
            cluster.startAll();

            for (String address : List.of(cluster.address(id), further.host() + ":" + further.port())) {
                assertAccepted(cluster, address, Optional.of(member("rsa")));
                assertRejected(cluster, address, Optional.of(member("stranger")));
                assertRejected(cluster, address, Optional.empty());
                assertAnonymousRejected(address);
            }
        }
    }

    /** Asserts that the member rejects a client that trusts the member but presents no certificate. */
    private static void assertAnonymousRejected(String address) throws Exception {
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (Socket anonymous = TestTls.client("").getSocketFactory().createSocket("127.0.0.1", port)) {
            assertThatThrownBy(() -> {
                        anonymous.getOutputStream().write(new byte[16]);
                        var _ = anonymous.getInputStream().read();
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void presentsCertificateToPeersEvenIfOwnClientAuthIsDisabled() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = cluster.ids().getFirst();
            cluster.useTls(id, member("ec"));
            cluster.startAll();
            Clients withoutClientAuth = new Clients(
                    Certificates.NOT_REQUESTED,
                    Optional.of(TestTls.file("ca.pem")),
                    Optional.empty(),
                    new AllowedName.Any());
            PeerTls tls = PeerTls.open(TestTls.files("rsa", withoutClientAuth));
            assertAccepted(cluster, cluster.address(id), Optional.of(tls));
        }
    }

    @Test
    void requiresCertificateToMatchPeerUrlHost() throws Exception {
        Optional<PeerTls> security = Optional.of(member("rsa"));
        for (String name : List.of("ec", "revoked")) {
            try (RaftCluster cluster = new RaftCluster(folder.resolve(name), 1, NO_SNAPSHOTS);
                    PeerNetwork network = cluster.network(security);
                    PeerLinks links = new PeerLinks(cluster.clusterId(), OptionalLong.empty(), network, QUICK)) {
                MemberId id = cluster.ids().getFirst();
                cluster.useTls(id, member(name));
                cluster.startAll();

                assertThatThrownBy(() -> links.propose(id, new byte[1]).join())
                        .hasStackTraceContaining(
                                name.equals("ec")
                                        ? "invalid batch for this protocol version"
                                        : "No subject alternative names matching IP address 127.0.0.1");
            }
        }
    }

    @Test
    void reloadsCertificatesWithoutRestart() throws Exception {
        Path own = folder.resolve("own.pem");
        Path key = folder.resolve("own.key");
        Path caFile = folder.resolve("authorities.pem");
        replace(own, "revoked.pem");
        replace(key, "revoked.key");
        replace(caFile, "stranger.pem");
        Clients clients =
                new Clients(Certificates.REQUIRED, Optional.of(caFile), Optional.empty(), new AllowedName.Any());
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = cluster.ids().getFirst();
            cluster.useTls(id, PeerTls.open(new TlsSettings(own, key, clients, List.of(), Versions.BOTH)));
            cluster.startAll();
            String address = cluster.address(id);
            Optional<PeerTls> other = Optional.of(member("rsa"));

            assertRejected(cluster, address, other);
            replace(own, "ec.pem");
            replace(key, "ec.key");
            assertRejected(cluster, address, other);
            replace(caFile, "ca.pem");
            assertAccepted(cluster, address, other);
            // Stop trusting the client's CA. The client must be rejected even though it has a TLS session to resume.
            replace(caFile, "stranger.pem");
            assertRejected(cluster, address, other);
        }
    }

    private static void replace(Path file, String by) throws IOException {
        Files.copy(TestTls.file(by), file, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Asserts that the member accepts a new connection with these TLS settings. The check sends an invalid batch, so
     * the "invalid batch" error proves that the request got through.
     */
    private static void assertAccepted(RaftCluster cluster, String address, Optional<PeerTls> security) {
        assertResponse(cluster, address, security, "invalid batch for this protocol version");
    }

    private static void assertRejected(RaftCluster cluster, String address, Optional<PeerTls> security) {
        assertResponse(cluster, address, security, "no connection");
    }

    private static void assertResponse(
            RaftCluster cluster, String address, Optional<PeerTls> security, String response) {
        PeerNetwork network = cluster.network(security);
        try (PeerLink link = network.link(new MemberUrl("https://" + address))) {
            byte[] noBatch =
                    ByteBuffer.allocate(9).putLong(cluster.clusterId().value()).array();
            assertThatThrownBy(
                            () -> link.call(PeerCalls.PROPOSE, noBatch, QUICK).join())
                    .hasStackTraceContaining(response);
        }
    }

    private static PeerTls member(String name) throws IOException {
        return PeerTls.open(TestTls.files(name, clients(new AllowedName.Any())));
    }

    private static Clients clients(AllowedName allowed) {
        return new Clients(Certificates.REQUIRED, Optional.of(TestTls.file("ca.pem")), Optional.empty(), allowed);
    }
}
