package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Attempt;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.testkit.Writes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Tests the consensus behaviour that the test kit simulates instead of running Raft. These tests leave the cluster
 * degraded, so they run last.
 */
interface ConsensusContract extends ContractPart {

    Write PUT = Write.put(Key.of("/consensus/k"), Bytes.of("v"), Ttl.NONE);
    PutRequest RAW_PUT = PutRequest.newBuilder()
            .setKey(Pairs.bytes(PUT.key().bytes()))
            .setValue(Pairs.bytes(PUT.value()))
            .build();

    @Test
    @Order(Integer.MAX_VALUE - 2)
    default void learnerReplicatesButServesOnlySerializableReads() throws Exception {
        Endpoint learner = servers().addLearner();
        V3Client client = connect();
        Writes.applied(client, PUT);
        servers().await("the learner has the key", () -> localCount(client, learner) == 1);

        assertThat(client.members().value()).hasSize(4);
        assertThat(client.maintenance().status(learner).isLearner()).isTrue();
        assertThatThrownBy(client.via(learner)::confirm).hasMessageContaining("rpc not supported for learner");
        Endpoint voter = servers().endpoints().getFirst();
        try (V3Client both = new V3Client(List.of(learner, voter), options())) {
            assertThat(both.calls().call(V3Method.PUT, RAW_PUT).endpoint()).isEqualTo(voter);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    default void watchesAndLeasesSurviveTheLossOfTheLeader() throws Exception {
        Endpoint leader = servers().awaitLeader();
        Endpoint follower = servers().endpoints().stream()
                .filter(member -> !member.equals(leader))
                .findFirst()
                .orElseThrow();
        long lease = connect().leases().grant(Duration.ofSeconds(300));
        long term = connect().confirm().raftTerm().orElseThrow();
        for (ApiVersion api : ApiVersion.values()) {
            Writes.applied(servers().client(api, options()).via(follower), PUT);
        }
        ClusterClient v2 = servers().client(ApiVersion.V2, options()).via(follower);
        try (WatchStream watch = v2.keys().follow(TreePath.ROOT, 0)) {
            servers().kill(leader);
            Endpoint next = servers().awaitLeader();

            V3Client v3 = connect();
            assertThat(v3.calls().call(V3Method.PUT, RAW_PUT).raftTerm().orElseThrow())
                    .isGreaterThan(term);
            assertThat(v3.leases().renew(lease)).isEqualTo(Duration.ofSeconds(300));
            assertThat(v2.via(next).stats().value().role()).isEqualTo(MemberStats.Role.LEADER);
            KeyNode written = KeyNode.of(
                    v2.keys().locate(PUT.key()), Writes.applied(v2, PUT).node());
            assertThat(watch.next().orElseThrow().node()).isEqualTo(written);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    default void memberWithoutAQuorumServesOnlyLocalReads() throws Exception {
        Endpoint survivor = servers().awaitLeader();
        for (ApiVersion api : ApiVersion.values()) {
            Writes.applied(servers().client(api, options()).via(survivor), PUT);
        }
        servers().endpoints().stream()
                .filter(member -> !member.equals(survivor))
                .forEach(servers()::kill);
        V3Client v3 = connect();
        V2Client v2 = (V2Client) servers().client(ApiVersion.V2, options());
        servers()
                .await(
                        "the leader steps down",
                        () -> v3.stats().value().leaderId().isEmpty());

        assertThat(localCount(v3, survivor)).isOne();
        assertThat(v2.get("/consensus/k").value().value()).contains(Bytes.of("v"));
        assertThat(v2.health().value()).isNotEqualTo(Health.HEALTHY);
        // Send the requests concurrently, because each may block until the server's request timeout.
        try (ExecutorService threads = options().scheduler().executor("request")) {
            List<Callable<Object>> requests = List.of(v2::confirm, v3::confirm, () -> Writes.applied(v3, PUT));
            assertThat(threads.invokeAll(requests))
                    .allSatisfy(request -> assertThat(request.exceptionNow())
                            .isInstanceOfSatisfying(
                                    UnavailableException.class,
                                    failure -> assertThat(failure.attempts())
                                            .extracting(Attempt::kind)
                                            .containsExactly(Attempt.Kind.NO_QUORUM)));
        }
    }

    private static long localCount(V3Client client, Endpoint member) throws Exception {
        RangeRequest read = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/consensus/k"))
                .setSerializable(true)
                .build();
        return client.calls().via(member).call(V3Method.RANGE, read).value().getCount();
    }
}
