package io.e3fx.launcher.clients;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static io.e3fx.launcher.cluster.files.ClusterFixture.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs jetcd, the official Java client for etcd, against three e3fx members. */
@Timeout(300)
@Tag("long")
class JetcdIT {
    /**
     * The TTL of the test leases. jetcd sends renewals only every half second, so with a shorter TTL a brief stall
     * could let a lease expire.
     */
    private static final long TTL_SECONDS = 4;

    @TempDir
    private static Path temporary;

    private static LocalCluster cluster;

    private Client client;

    @BeforeAll
    static void startMembers() throws Exception {
        Path folder = ClusterFixture.prepare(temporary.resolve("cluster"));
        cluster = LocalCluster.open(folder, NodeRuntime.find(), _ -> {});
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    @AfterAll
    static void stopMembers() {
        cluster.close();
    }

    @BeforeEach
    void connect() {
        client = connect(members());
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void keysAreWrittenReadComparedDeletedAndCompacted() throws Exception {
        KV keys = client.getKVClient();
        long first = done(keys.put(bytes("kv/a"), bytes("1"))).getHeader().getRevision();
        PutOption withPrevious = PutOption.builder().withPrevKV().build();
        assertThat(done(keys.put(bytes("kv/a"), bytes("2"), withPrevious))
                        .getPrevKv()
                        .getValue())
                .isEqualTo(bytes("1"));
        done(keys.put(bytes("kv/b"), bytes("3")));

        GetOption all = GetOption.builder()
                .isPrefix(true)
                .withSortField(GetOption.SortTarget.KEY)
                .withSortOrder(GetOption.SortOrder.DESCEND)
                .build();
        assertThat(done(keys.get(bytes("kv/"), all)).getKvs())
                .extracting(KeyValue::getValue)
                .containsExactly(bytes("3"), bytes("2"));
        GetOption before = GetOption.builder().withRevision(first).build();
        assertThat(done(keys.get(bytes("kv/a"), before)).getKvs())
                .extracting(KeyValue::getValue)
                .containsExactly(bytes("1"));

        assertThat(replace(keys, "2", "4").isSucceeded()).isTrue();
        TxnResponse rejected = replace(keys, "2", "5");
        assertThat(rejected.isSucceeded()).isFalse();
        assertThat(rejected.getGetResponses().getFirst().getKvs())
                .extracting(KeyValue::getValue)
                .containsExactly(bytes("4"));

        DeleteOption everything = DeleteOption.builder().isPrefix(true).build();
        var deletion = done(keys.delete(bytes("kv/"), everything));
        assertThat(deletion.getDeleted()).isEqualTo(2);
        done(keys.compact(deletion.getHeader().getRevision()));
        assertThatThrownBy(() -> done(keys.get(bytes("kv/a"), before)))
                .isInstanceOf(ExecutionException.class)
                .hasMessageContaining("mvcc: required revision has been compacted");
    }

    @Test
    void countedFaultLosesThatManyResponsesInTheWholeCluster() throws Exception {
        ClientFault fault = new ClientFault(ClientFault.Kind.LOSE_RESPONSES, "counted/", Duration.ZERO, "");
        String[] endpoints =
                members().stream().map(member -> member.endpoint().toString()).toArray(String[]::new);
        try (Client balanced = Client.builder()
                .endpoints(endpoints)
                .loadBalancerPolicy("round_robin")
                .retryMaxAttempts(0)
                .build()) {
            for (int count : new int[] {1, 50}) {
                cluster.commandReceiver()
                        .executeCommand(new ClusterCommand.Inject(
                                Optional.empty(), fault.withCount(count), Duration.ofHours(1)));
                done(balanced.getKVClient().put(bytes("uncounted"), bytes("")));

                List<CompletableFuture<Boolean>> lost = IntStream.range(0, 200)
                        .mapToObj(i -> balanced.getKVClient()
                                .put(bytes("counted/" + i), bytes(""))
                                .handle((_, failure) -> failure != null))
                        .toList();

                assertThat(lost.stream().filter(CompletableFuture::join)).hasSize(count);
                DeleteOption all = DeleteOption.builder().isPrefix(true).build();
                assertThat(done(balanced.getKVClient().delete(bytes("counted/"), all))
                                .getDeleted())
                        .isEqualTo(200);
            }
        }
    }

    private static TxnResponse replace(KV keys, String expected, String value) throws Exception {
        ByteSequence key = bytes("kv/a");
        return done(keys.txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.value(bytes(expected))))
                .Then(Op.put(key, bytes(value), PutOption.DEFAULT))
                .Else(Op.get(key, GetOption.DEFAULT))
                .commit());
    }

    /**
     * Uses one watcher with all endpoints, plus one watcher per member that connects only to that member. The watcher
     * of the killed leader must catch up once that member restarts.
     */
    @Test
    void watchesSurviveLeaderFailure() throws Exception {
        MemberLayout leader = leader();
        List<MemberLayout> others = new ArrayList<>(members());
        others.remove(leader);
        List<Client> watching = new ArrayList<>(List.of(connect(members())));
        members().forEach(member -> watching.add(connect(List.of(member))));
        try (Client writing = connect(others)) {
            List<Queue<String>> seen = new ArrayList<>();
            for (Client watcher : watching) {
                seen.add(watch(watcher, writing));
            }
            write(writing, 0, 10);
            awaitKeys(seen, 10);
            cluster.commandReceiver().executeCommand(new ClusterCommand.Kill(leader.name()));
            write(writing, 10, 20);
            cluster.start(leader.name());
            awaitKeys(seen, 20);
            write(writing, 20, 30);
            awaitKeys(seen, 30);
        } finally {
            watching.forEach(Client::close);
            cluster.awaitReady(TIMEOUT);
        }
    }

    private static Queue<String> watch(Client watching, Client other) throws Exception {
        Queue<String> seen = new ConcurrentLinkedQueue<>();
        long revision =
                done(other.getKVClient().get(bytes("watched/"))).getHeader().getRevision();
        watching.getWatchClient()
                .watch(
                        bytes("watched/"),
                        WatchOption.builder()
                                .isPrefix(true)
                                .withRevision(revision + 1)
                                .build(),
                        response -> response.getEvents()
                                .forEach(event ->
                                        seen.add(event.getKeyValue().getKey().toString())));
        return seen;
    }

    /** Writes each key exactly once, even if a response is lost. */
    private static void write(Client client, int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            ByteSequence key = bytes("watched/" + i);
            await(key + " is written", TIMEOUT, () -> {
                try {
                    done(client.getKVClient()
                            .txn()
                            .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.version(0)))
                            .Then(Op.put(key, key, PutOption.DEFAULT))
                            .commit());
                    return true;
                } catch (ExecutionException e) {
                    return false;
                }
            });
        }
    }

    private static void awaitKeys(List<Queue<String>> seen, int count) throws Exception {
        List<String> expected =
                IntStream.range(0, count).mapToObj(i -> "watched/" + i).toList();
        for (Queue<String> keys : seen) {
            await("all events", TIMEOUT, () -> keys.size() >= count);
            assertThat(keys).containsExactlyElementsOf(expected);
        }
    }

    @Test
    void leaseLivesWhileRenewedAndDeletesKeysOnExpiry() throws Exception {
        ByteSequence key = bytes("leased");
        long revision = done(client.getKVClient().get(key)).getHeader().getRevision();
        CompletableFuture<Long> end = new CompletableFuture<>();
        client.getWatchClient()
                .watch(
                        key,
                        WatchOption.builder()
                                .withNoPut(true)
                                .withRevision(revision + 1)
                                .build(),
                        response -> response.getEvents().forEach(_ -> end.complete(System.nanoTime())));
        Queue<Long> renewals = new ConcurrentLinkedQueue<>();
        // The TTL starts with the grant, so do nothing slow between the grant and the first renewal.
        long lease = grant(client, TTL_SECONDS);
        try (CloseableClient _ = client.getLeaseClient()
                .keepAlive(
                        lease,
                        Observers.observer((LeaseKeepAliveResponse response) -> renewals.add(response.getTTL())))) {
            done(client.getKVClient()
                    .put(key, bytes("1"), PutOption.builder().withLeaseId(lease).build()));
            // jetcd renews three times per TTL, so after five renewals the lease has outlived its original TTL.
            await("the lease is renewed", TIMEOUT, () -> renewals.size() > 4);
            assertThat(renewals).containsOnly(TTL_SECONDS);
            assertThat(end).isNotDone();
        }
        done(end);
        assertThat(done(client.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT))
                        .getTTL())
                .isEqualTo(-1);
        assertThat(done(client.getKVClient().get(key)).getKvs()).isEmpty();
    }

    @Test
    void lockPassesToNextWaiter() throws Exception {
        ByteSequence name = bytes("lock");
        try (Client second = connect(members().subList(1, 2));
                Client third = connect(members().subList(2, 3))) {
            ByteSequence held =
                    done(client.getLockClient().lock(name, grant(client, 60))).getKey();
            long lease = grant(second, 60);
            CompletableFuture<LockResponse> next = second.getLockClient().lock(name, lease);
            awaitContenders(name, 2);
            CompletableFuture<LockResponse> last = third.getLockClient().lock(name, grant(third, 60));
            awaitContenders(name, 3);
            assertThat(next).isNotDone();

            done(client.getLockClient().unlock(held));
            assertThat(done(next).getKey().startsWith(name)).isTrue();
            assertThat(last).isNotDone();

            done(second.getLeaseClient().revoke(lease));
            done(client.getLockClient().unlock(done(last).getKey()));
            awaitContenders(name, 0);
        }
    }

    @Test
    void leadershipPassesToNextCandidate() throws Exception {
        ByteSequence name = bytes("election");
        Queue<String> observed = new ConcurrentLinkedQueue<>();
        try (Client second = connect(members().subList(1, 2));
                Client third = connect(members().subList(2, 3))) {
            third.getElectionClient().observe(name, observer(observed));
            Election election = client.getElectionClient();
            LeaderKey leader = done(election.campaign(name, grant(client, 60), bytes("first")))
                    .getLeader();
            await("the leader's value is observed", TIMEOUT, () -> observed.contains("first"));
            CompletableFuture<CampaignResponse> next =
                    second.getElectionClient().campaign(name, grant(second, 60), bytes("second"));
            awaitContenders(name, 2);
            done(election.proclaim(leader, bytes("still first")));
            await("the leader's value is observed", TIMEOUT, () -> observed.contains("still first"));
            assertThat(next).isNotDone();

            done(election.resign(leader));
            done(next);
            assertThat(done(election.leader(name)).getKv().getValue()).isEqualTo(bytes("second"));
            await("the leader's value is observed", TIMEOUT, () -> observed.contains("second"));
            assertThat(observed).containsExactly("first", "still first", "second");
        }
    }

    private static Election.Listener observer(Queue<String> observed) {
        return new Election.Listener() {
            @Override
            public void onNext(LeaderResponse response) {
                observed.add(response.getKv().getValue().toString());
            }

            @Override
            public void onError(Throwable failure) {
                observed.add(failure.toString());
            }

            @Override
            public void onCompleted() {}
        };
    }

    private void awaitContenders(ByteSequence name, int length) throws Exception {
        GetOption waiting =
                GetOption.builder().isPrefix(true).withCountOnly(true).build();
        await(
                length + " contenders",
                TIMEOUT,
                () -> done(client.getKVClient().get(name.concat(bytes("/")), waiting))
                                .getCount()
                        == length);
    }

    private static long grant(Client client, long ttlSeconds) throws Exception {
        return done(client.getLeaseClient().grant(ttlSeconds)).getID();
    }

    private MemberLayout leader() throws Exception {
        for (MemberLayout member : members()) {
            StatusResponse status = done(
                    client.getMaintenanceClient().statusMember(member.endpoint().toString()));
            if (status.getLeader() == status.getHeader().getMemberId()) {
                return member;
            }
        }
        throw new AssertionError("there is no leader");
    }

    private static List<MemberLayout> members() {
        return cluster.layout().members();
    }

    private static Client connect(List<MemberLayout> members) {
        return Client.builder()
                .endpoints(members.stream()
                        .map(member -> member.endpoint().toString())
                        .toArray(String[]::new))
                .build();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T done(CompletableFuture<T> response) throws Exception {
        return response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
