package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.grpc.GrpcClient;
import io.e3fx.node.api.http.grpc.ListeningClient;
import io.e3fx.node.api.http.server.ApiServer;
import io.e3fx.node.api.http.server.ApiSettings;
import io.e3fx.node.lease.Lessor;
import io.e3fx.node.machine.Command;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;

/** An in-memory member that serves the v3 API, with a connected client. */
final class V3Server implements AutoCloseable {
    /** The defaults, but with the minimum bcrypt cost. */
    static final AuthSettings CHEAP_HASHES =
            new AuthSettings(AuthSettings.DEFAULT.simpleTokenTtl(), 4, Optional.empty());

    private final ServedMethods served = new ServedMethods();
    private final Lessor lessor;
    private final ApiServer server;
    private final GrpcClient client;

    private V3Server(int port, LongSupplier nanoTime, WatchSettings watching) throws IOException {
        lessor = new Lessor(served.consensus, served.member.clock(), nanoTime);
        lessor.tick();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        server = new ApiServer(
                new ApiSettings(
                        List.of(new ApiSettings.Listener(address, Optional.empty(), ApiSettings.Protocols.ALL, false)),
                        List.of(),
                        ApiSettings.Access.DEFAULT),
                ApiLimits.DEFAULT,
                served.member.stats().metrics(),
                List.of(),
                V3Api.methods(
                        served.member,
                        change -> served.consensus.propose(change).thenApply(committed -> committed.outcome()),
                        served.feed,
                        lessor,
                        V3Limits.DEFAULT,
                        watching,
                        CHEAP_HASHES));
        server.start();
        client = new GrpcClient(server.ports().getFirst());
    }

    /**
     * Starts a server.
     *
     * @param nanoTime the clock for lease expiry
     */
    static V3Server start(LongSupplier nanoTime) throws IOException {
        return new V3Server(0, nanoTime, WatchSettings.DEFAULT);
    }

    static V3Server start(WatchSettings watching) throws IOException {
        return new V3Server(0, System::nanoTime, watching);
    }

    <Q extends Message, R extends Message> ListeningClient<Q, R> call(
            String method, MethodType type, Q request, R emptyResponse) {
        return call(method, type, request, emptyResponse, Map.of());
    }

    <Q extends Message, R extends Message> ListeningClient<Q, R> call(
            String method, MethodType type, Q request, R emptyResponse, Map<String, String> metadata) {
        var call = new ListeningClient<Q, R>(client, GrpcClient.method(method, type, request, emptyResponse), metadata);
        call.send(request);
        return call;
    }

    /** Starts a unary call and sends its request. */
    <Q extends Message, R extends Message> ListeningClient<Q, R> unary(String method, Q request, R emptyResponse) {
        var call = call(method, MethodType.UNARY, request, emptyResponse);
        call.halfClose();
        return call;
    }

    /** Applies a request directly, bypassing the KV service. */
    void apply(V3Request<?> request) {
        var _ = served.consensus.propose(new Command.V3Operation<>(request, Instant.EPOCH));
    }

    /** Changes users and roles. */
    void apply(V3AuthChange command) {
        var _ = served.consensus.propose(new Command.ChangeV3Auth(command, new Caller.Member(), Instant.EPOCH));
    }

    int port() {
        return server.ports().getFirst();
    }

    V3Store store() {
        return served.consensus.applied().state().v3();
    }

    void loseLeader() {
        served.consensus.loseLeader();
    }

    /** Runs the lessor's tick, which a real member does every 500 ms. */
    void tick() {
        lessor.tick();
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }

    /**
     * Runs the server until the process exits, so that the recorded cases can be replayed by hand. The only argument is
     * the port.
     */
    public static void main(String[] args) throws IOException {
        V3Server member = new V3Server(Integer.parseInt(args[0]), System::nanoTime, WatchSettings.DEFAULT);
        long tick = Duration.ofMillis(500).toMillis();
        Executors.newSingleThreadScheduledExecutor()
                .scheduleAtFixedRate(member::tick, tick, tick, TimeUnit.MILLISECONDS);
    }
}
