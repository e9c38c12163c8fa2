package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.raft.StartupRequests;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.Lookup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the peer port with calls from a non-member. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class PeerCallHandlerTest {
    /** The timeout for peer calls, which are expected to be answered or rejected at once. */
    private static final Duration QUICK = Duration.ofSeconds(5);

    @TempDir
    Path folder;

    private RaftCluster cluster;
    private MemberId id;

    @BeforeEach
    void start() throws Exception {
        cluster = RaftCluster.withStableLeader(folder, 1, 1_000_000);
        cluster.startAll();
        cluster.awaitFormatUpgrade();
        id = cluster.leader();
        cluster.set(id, "/before", "1");
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
    }

    @Test
    void acceptsBatchFromSameCluster() throws Exception {
        try (PeerLinks links = links(cluster, cluster.clusterId())) {
            links.propose(id, batch(1, "/taken")).get(10, TimeUnit.SECONDS);
        }
        assertThat(holds("/taken")).isTrue();
    }

    @Test
    void rejectsBatchFromOtherCluster() throws Exception {
        try (PeerLinks links = links(cluster, new ClusterId(cluster.clusterId().value() + 1))) {
            assertRejected(links.propose(id, batch(1, "/w")), "cluster ID mismatch");
        }
        assertUntouched();
    }

    @Test
    void neverAppendsInvalidBatch() throws Exception {
        byte[] whole = batch(1, "/w");
        byte[] cut = Arrays.copyOf(whole, whole.length - 1);
        try (PeerLinks links = links(cluster, cluster.clusterId())) {
            for (byte[] bytes : List.of(new byte[0], new byte[] {99, 1, 2}, cut)) {
                assertRejected(links.propose(id, bytes), "invalid batch for this protocol version");
            }
        }
        assertUntouched();
    }

    @Test
    void rejectsOversizedBatch() throws Exception {
        byte[] batch = batch(1, "/" + "w".repeat(1 << 18));
        try (PeerLinks links = links(cluster, cluster.clusterId())) {
            assertRejected(links.propose(id, batch), "the batch exceeds 262144 bytes");
        }
        assertUntouched();
    }

    @Test
    void rejectsHandshakeAddressedToAnotherMember() throws Exception {
        DataId data = new DataId(5);
        MemberId unknownPeer = new MemberId(42);
        try (PeerLinks links = links(cluster, cluster.clusterId())) {
            PeerMessages.View view = links.sendHandshake(id, new Handshake(cluster.clusterId(), unknownPeer, data, id))
                    .get(10, TimeUnit.SECONDS);
            assertThat(view.member()).isEqualTo(id);
            assertThat(view.verdict()).isEqualTo(PeerMessages.Verdict.UNKNOWN);
            assertThat(view.votes().voters()).containsExactly(id);
            assertRejected(
                    links.sendHandshake(id, new Handshake(cluster.clusterId(), unknownPeer, data, unknownPeer)),
                    "this is member " + id);
            assertRejected(
                    links.sendHandshake(id, new Handshake(new ClusterId(1), unknownPeer, data, id)),
                    "cluster ID mismatch");
        }
    }

    @Test
    void rejectsTermAndReadIndexRequestsAddressedToAnotherMember() throws Exception {
        DataId data = new DataId(5);
        MemberId unknownPeer = new MemberId(42);
        Handshake handshake = new Handshake(cluster.clusterId(), unknownPeer, data, id);
        Handshake forAnother = new Handshake(cluster.clusterId(), unknownPeer, data, unknownPeer);
        try (PeerLinks links = links(cluster, cluster.clusterId())) {
            PeerMessages.Term term = links.term(id, handshake, QUICK).get(10, TimeUnit.SECONDS);
            assertThat(term.member()).isEqualTo(id);
            assertThat(term.term()).isEqualTo(cluster.member(id).leadership().raftTerm());
            assertThat(links.readIndex(id, handshake, QUICK).get(10, TimeUnit.SECONDS))
                    .isEqualTo(cluster.member(id).applied().raftIndex());
            assertRejected(links.term(id, forAnother, QUICK), "this is member " + id);
            assertRejected(links.readIndex(id, forAnother, QUICK), "this is member " + id);
        }
    }

    @Test
    void nonLeaderRejectsReadIndex() throws Exception {
        try (RaftCluster three = RaftCluster.withStableLeader(folder.resolve("three"), 3, 1_000_000);
                PeerLinks links = links(three, three.clusterId())) {
            three.startAll();
            MemberId follower = three.follower();
            Handshake handshake = new Handshake(three.clusterId(), three.leader(), new DataId(5), follower);
            assertRejected(links.readIndex(follower, handshake, QUICK), "is not the leader");
        }
    }

    @Test
    void returnsClusterInfoToJoiningMember() throws Exception {
        MemberUrl url = new MemberUrl("http://" + cluster.address(id));
        StartupRequests requests = new StartupRequests(Optional.empty());
        List<ClusterInfo> infos = requests.fetchClusterInfo(List.of(url), QUICK);
        assertThat(infos).hasSize(1);
        assertThat(infos.getFirst().membership().byId()).containsOnlyKeys(id);
        assertThat(infos.getFirst().voters()).containsExactly(id);
        assertThat(requests.fetchClusterInfo(List.of(RaftCluster.freeUrl()), QUICK))
                .isEmpty();
        MemberUrl unknown = new MemberUrl("http://no_such_host.invalid:1");
        assertThat(requests.fetchClusterInfo(List.of(unknown, url), QUICK)).hasSize(1);
    }

    @Test
    void rejectsVoteRequestWithWrongRecipientOrUnknownSender() throws Exception {
        assertVoteRejected("1234", id.text(), "this is member " + id);
        assertVoteRejected(id.text(), "no member", "the sender is not a member");
    }

    private void assertVoteRejected(String receiver, String sender, String reason) throws Exception {
        RaftRpcRequestProto header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setReplyId(ByteString.copyFromUtf8(receiver))
                .build();
        RequestVoteRequestProto vote = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header)
                .setCandidateTerm(1_000)
                .build();
        try (PeerLinks links = links(cluster, cluster.clusterId())) {
            assertRejected(links.call(id, PeerCalls.VOTE, vote.toByteArray(), QUICK), reason);
            assertRejected(links.call(id, 99, new byte[0], QUICK), "unknown call type in this protocol version");
        }
        assertUntouched();
    }

    @Test
    void nonLeaderReportsBatchAsNotCommitted() throws Exception {
        try (RaftCluster three = RaftCluster.withStableLeader(folder.resolve("three"), 3, 1_000_000);
                PeerLinks links = links(three, three.clusterId())) {
            three.startAll();
            CompletableFuture<Void> response = links.propose(three.follower(), batch(1, "/w"));
            assertThatThrownBy(() -> response.get(10, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(NotCommittedException.class);
        }
    }

    private void assertUntouched() throws Exception {
        assertThat(holds("/w")).isFalse();
        Applied applied = cluster.set(id, "/after", "1").applied();
        assertThat(applied.state().v2().store().get(KeyPaths.of("/before"))).isInstanceOf(Lookup.Found.class);
        assertThat(cluster.member(id).leadership().leader()).isEqualTo(Optional.of(id));
        assertThat(cluster.failures).isEmpty();
    }

    private boolean holds(String key) {
        return cluster.member(id).applied().state().v2().store().get(KeyPaths.of(key)) instanceof Lookup.Found;
    }

    private static void assertRejected(CompletableFuture<?> response, String reason) {
        assertThatThrownBy(() -> response.get(QUICK.toSeconds(), TimeUnit.SECONDS))
                .hasMessageContaining(reason);
    }

    private static byte[] batch(long sequence, String key) {
        Command<KeyOutcome> command = new Command.V2Write(
                new KeyCommand.Set(KeyPaths.of(key), new Content.Value(Bytes.of("x")), Expiry.NEVER), RaftCluster.NOW);
        return BatchCodec.encode(new Batch(new Origin(new MemberId(42), 1), sequence, List.of(command)));
    }

    private static PeerLinks links(RaftCluster cluster, ClusterId clusterId) {
        return new PeerLinks(clusterId, OptionalLong.empty(), cluster.network(Optional.empty()), Duration.ofSeconds(5));
    }
}
