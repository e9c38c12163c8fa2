package io.e3fx.testkit;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.HttpChannel;
import io.e3fx.client.transport.Routing;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Simulates clusters, a network and a clock in this process, by replacing the client's transport. Use one kit per test,
 * in an {@code @AutoClose} field. TLS, tunnels, HTTP/2 and Raft are not simulated. Thread-safe.
 *
 * <p>The order of runnable threads is not controlled, so pin an interleaving with a {@code Hold}. A blocking call on
 * the test's thread advances the clock as far as it needs. An uncaught exception fails the test.
 */
public final class TestKit implements AutoCloseable {

    private final VirtualScheduler clock = new VirtualScheduler();
    private final List<TestCluster> clusters = new CopyOnWriteArrayList<>();
    private final Map<Endpoint, Balancer> balancers = new ConcurrentHashMap<>();
    private final Environment environment = new Environment(clock, Optional.of(new KitNetwork(true)));

    /**
     * The next simulated port. The first ports are ones that no known service uses. A client that accidentally bypasses
     * the simulated network thus reaches no real server.
     */
    private final AtomicInteger nextPort = new AtomicInteger(287);

    /** Starts a cluster of one member. */
    public TestCluster cluster() {
        return cluster(1);
    }

    public TestCluster cluster(int size) {
        return cluster(size, MemberFlags.DEFAULT);
    }

    public TestCluster cluster(int size, MemberFlags flags) {
        return add(new TestCluster(this, "cluster-" + clusters.size(), "m", size, flags));
    }

    /** Starts a cluster whose members are named with this prefix and a number. */
    public TestCluster cluster(int size, String namePrefix) {
        return add(new TestCluster(this, "cluster-" + clusters.size(), namePrefix, size, MemberFlags.DEFAULT));
    }

    TestCluster add(TestCluster cluster) {
        clusters.add(cluster);
        return cluster;
    }

    /** Returns an address at which nothing listens. */
    public Endpoint freeEndpoint() {
        return Endpoint.parse("http://127.0.0.1:" + nextPort.getAndIncrement());
    }

    public VirtualScheduler clock() {
        return clock;
    }

    public Environment environment() {
        return environment;
    }

    /** Returns the default options for a client that uses this kit's network and clock. */
    public ClientOptions options() {
        return ClientOptions.defaults().withEnvironment(environment);
    }

    ClientOptions unobservedOptions() {
        return ClientOptions.defaults().withEnvironment(new Environment(clock, Optional.of(new KitNetwork(false))));
    }

    /** Puts a load balancer in front of the cluster, and makes all members advertise its URL. */
    public Balancer balance(TestCluster cluster, Routing routing) {
        Balancer balancer = new Balancer(freeEndpoint(), cluster.members(), routing);
        balancers.put(balancer.endpoint(), balancer);
        cluster.members().forEach(member -> member.advertise(balancer.endpoint().toString()));
        return balancer;
    }

    Optional<Balancer> balancerAt(Endpoint endpoint) {
        return Optional.ofNullable(balancers.get(endpoint.toAnyMember()));
    }

    /** Returns the member that a new connection reaches. */
    Optional<TestMember> listeningAt(Endpoint endpoint) {
        if (balancerAt(endpoint).isPresent()) {
            return balancerAt(endpoint).flatMap(Balancer::next);
        }
        String url = endpoint.toString().replace("//localhost:", "//127.0.0.1:");
        return members()
                .filter(member ->
                        member.isRunning() && member.endpoint().toString().equals(url))
                .findFirst();
    }

    private Stream<TestMember> members() {
        return clusters.stream().flatMap(cluster -> cluster.members().stream());
    }

    @Override
    public void close() {
        clock.interruptAll();
        members().forEach(member -> {
            member.kill();
            member.server().close();
        });
        clock.close();
    }

    private final class KitNetwork implements Environment.Network {
        private final boolean isIntercepted;

        KitNetwork(boolean isIntercepted) {
            this.isIntercepted = isIntercepted;
        }

        @Override
        public HttpChannel http() {
            return new KitChannel(TestKit.this, isIntercepted);
        }

        @Override
        public GrpcChannel grpc() {
            return new KitChannel(TestKit.this, isIntercepted);
        }

        @Override
        public boolean hasLocalListener(int port) {
            return listeningAt(Endpoint.parse("http://127.0.0.1:" + port)).isPresent();
        }

        /**
         * Simulates a connection attempt, which fails unless a member is listening at the endpoint. Returns an
         * unconnected dummy socket.
         */
        @Override
        public Socket connect(Endpoint member, Duration timeout) throws ConnectException {
            return listeningAt(member)
                    .map(_ -> new Socket())
                    .orElseThrow(() -> new ConnectException("Connection refused"));
        }
    }
}
