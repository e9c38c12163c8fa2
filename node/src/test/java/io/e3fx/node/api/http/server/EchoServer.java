package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.EchoService;
import io.e3fx.node.api.http.RequestBody;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.stats.ReadCounts;
import io.e3fx.node.tls.ServerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** A server that serves an {@link EchoService} on a loopback port. */
public final class EchoServer implements AutoCloseable {
    /** The maximum request size, for both gRPC and the gateway. */
    public static final int REQUEST_BYTES = 100_000;

    public final EchoService service = new EchoService();
    private final ApiServer server;

    public EchoServer() throws IOException {
        this(ApiLimits.DEFAULT.rpc().resetsPerSecond(), ApiLimits.DEFAULT.idleTimeout());
    }

    public EchoServer(int resetsPerSecond, Duration idle) throws IOException {
        this(resetsPerSecond, idle, Optional.empty());
    }

    public EchoServer(int resetsPerSecond, Duration idle, Optional<ServerTls> tls) throws IOException {
        this(resetsPerSecond, idle, tls, RpcLimits.Keepalive.NONE);
    }

    public EchoServer(int resetsPerSecond, Duration idle, Optional<ServerTls> tls, RpcLimits.Keepalive keepalive)
            throws IOException {
        RequestBody.Bounds json = new RequestBody.Bounds(REQUEST_BYTES, 10 * REQUEST_BYTES);
        RpcLimits rpc = new RpcLimits(
                REQUEST_BYTES, json, 10_000, ApiLimits.DEFAULT.rpc().framesPerSecond(), resetsPerSecond, keepalive);
        var listener = new ApiSettings.Listener(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), tls, ApiSettings.Protocols.ALL, false);
        server = new ApiServer(
                new ApiSettings(List.of(listener), List.of(), ApiSettings.Access.DEFAULT),
                new ApiLimits(1 << 20, ApiLimits.DEFAULT.head(), idle, rpc),
                MemberCounters.startingAt(ReadCounts.Reading.NONE, InstantSource.system())
                        .metrics(),
                List.of(),
                new Rpcs(service.methods()));
        server.start();
    }

    public int port() {
        return server.ports().getFirst();
    }

    /**
     * Gives the open connections a short idle timeout for twice its length, and then runs the action. It runs on the
     * thread that checks the timeouts, so it follows the check even if the JVM stalls.
     */
    public void afterIdleTimeout(Duration idle, Runnable action) {
        ClientConnector connector = server.connectors().getFirst();
        connector.getConnectedEndPoints().forEach(end -> end.setIdleTimeout(idle.toMillis()));
        Runnable resume = () -> {
            connector.getConnectedEndPoints().forEach(end -> end.setIdleTimeout(connector.getIdleTimeout()));
            action.run();
        };
        connector.getScheduler().schedule(resume, idle.multipliedBy(2));
    }

    @Override
    public void close() {
        server.close();
    }
}
