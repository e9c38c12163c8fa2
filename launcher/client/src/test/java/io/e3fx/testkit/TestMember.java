package io.e3fx.testkit;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.node.InMemoryApis;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.server.ApiSettings;
import io.e3fx.node.api.http.server.InMemoryServer;
import io.e3fx.node.api.v2.V2Limits;
import io.e3fx.node.api.v3.AuthSettings;
import io.e3fx.node.api.v3.V3Limits;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.machine.Command;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.stats.ReadCounts;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A member of a {@link TestCluster}: the real APIs and state machine, without Raft, a disk or a port. Thread-safe. */
public final class TestMember {

    private static final long CAPACITY_BYTES = 1 << 30;

    private final TestCluster cluster;
    private final VirtualScheduler clock;
    private final MemberId id;
    private final String name;
    private final ReplicatedLog.Replica replica;
    private final MemberCounters stats;
    private final Set<Roundtrip> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger disconnects = new AtomicInteger();
    private volatile Endpoint endpoint;
    private volatile InMemoryServer server;
    private volatile Hold frozen = Hold.released();
    private volatile boolean isRunning;

    TestMember(TestCluster cluster, VirtualScheduler clock, MemberId id, String name, Endpoint endpoint) {
        this.cluster = cluster;
        this.clock = clock;
        this.id = id;
        this.name = name;
        this.endpoint = endpoint;
        replica = cluster.log().join(id);
        stats = MemberCounters.startingAt(ReadCounts.Reading.NONE, clock);
        serve();
        advertise(endpoint.toString());
        if (cluster.flags().quotaBytes() > 0) {
            cluster.commit(new V3Request.SetQuota(id.value(), cluster.flags().quotaBytes()));
        }
    }

    private void serve() {
        InMemoryApis apis = new InMemoryApis(replica.applied().state());
        replica.listen(apis.listener());
        Readiness readiness = new Readiness(Duration.ZERO);
        readiness.ready();
        var self = new ServedMember.Self(id, name, clock.instant(), List.of("e3fx-node", "--name", name));
        var member = new ServedMember(self, replica, replica, stats, readiness, clock, clock.threads("password"));
        MemberFlags flags = cluster.flags();
        V3Limits usual = V3Limits.DEFAULT;
        var limits = new V3Limits(
                flags.maxTxnOps(), usual.maxRequestBytes(), usual.minLeaseTtlSeconds(), usual.maxLearners());
        var auth = new AuthSettings(AuthSettings.DEFAULT.simpleTokenTtl(), TestCluster.BCRYPT_COST, Optional.empty());
        server = new InMemoryServer(
                new ApiSettings(List.of(), List.of(), ApiSettings.Access.DEFAULT),
                ApiLimits.DEFAULT,
                stats.metrics(),
                apis.http(member, flags.v2(), V2Limits.DEFAULT, Optional.empty()),
                apis.grpc(member, replica, limits, auth),
                task -> clock.start(name, task));
        isRunning = true;
    }

    public MemberId id() {
        return id;
    }

    public String name() {
        return name;
    }

    /** Returns the address at which clients reach this member, which may differ from the advertised one. */
    public Endpoint endpoint() {
        return endpoint;
    }

    public boolean isRunning() {
        return isRunning;
    }

    /** Changes the client URL in the member list. */
    public void advertise(String url) {
        cluster.log()
                .commit(new Command.Publish(
                        id,
                        name,
                        List.of(new MemberUrl(url)),
                        new DataId(id.value()),
                        CAPACITY_BYTES,
                        clock.instant()));
    }

    /** Moves this member to another address, as a port mapping does. It still advertises the old one. */
    public void listenAt(Endpoint address) {
        endpoint = address;
        disconnectClients();
    }

    /** Closes the open client connections. Clients can reconnect. */
    public void disconnectClients() {
        disconnects.incrementAndGet();
        List.copyOf(open).forEach(Roundtrip::abort);
    }

    /** Partitions this member from its peers. Clients can still reach it and read stale data. */
    public void isolate() {
        replica.setLink(ReplicatedLog.Link.DISCONNECTED);
    }

    /** Makes this member stop applying entries while it still reports a leader. */
    public void lag() {
        replica.setLink(ReplicatedLog.Link.LAGGING);
    }

    /** Like SIGSTOP: connections stay open, and nothing responds. */
    public void freeze() {
        frozen = new Hold();
        isolate();
    }

    /** Ends {@link #isolate}, {@link #lag} and {@link #freeze}. */
    public void heal() {
        replica.setLink(ReplicatedLog.Link.CONNECTED);
        frozen.release();
    }

    public void kill() {
        isRunning = false;
        frozen = Hold.released();
        isolate();
        replica.discardRequests();
        disconnectClients();
    }

    /** Restarts this member with its existing data. */
    public void start() {
        if (!isRunning) {
            server.close();
            serve();
            heal();
        }
    }

    /** Adds fsyncs of this duration to the member's metrics. */
    public void reportFsyncs(int count, Duration each) {
        for (int i = 0; i < count; i++) {
            stats.metrics().logSynced(each);
        }
    }

    /**
     * Records a heartbeat to the peer in this member's metrics. From these metrics, a client can tell that the peer is
     * up even if it cannot reach the peer.
     */
    void exchangeHeartbeat(TestMember peer) {
        if (!peer.equals(this)
                && Stream.of(this, peer).allMatch(member -> member.replica.link() != ReplicatedLog.Link.DISCONNECTED)) {
            stats.metrics().peers().succeeded(peer.id.text(), Duration.ofMillis(1));
        }
    }

    int disconnectCount() {
        return disconnects.get();
    }

    TestCluster cluster() {
        return cluster;
    }

    InMemoryServer server() {
        return server;
    }

    void accept(Roundtrip roundtrip) {
        roundtrip.register(open);
        if (!isRunning) {
            roundtrip.refuse();
        }
    }

    void whenRunning(Runnable action) {
        if (isRunning) {
            frozen.pass(action);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
