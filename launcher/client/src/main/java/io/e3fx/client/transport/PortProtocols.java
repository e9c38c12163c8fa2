package io.e3fx.client.transport;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers, for one connection, which ports serve only gRPC, as etcd's do with {@code --listen-client-http-urls}. Such a
 * port resets a TCP connection that sends HTTP/1.1, and {@code kubectl port-forward} exits on any reset. So every HTTP
 * request asks here first. Thread-safe.
 */
public final class PortProtocols {

    /** How long a port is taken to serve only gRPC. It may be reconfigured, or forwarded to another server. */
    static final Duration RECHECK = Duration.ofMinutes(1);

    /** Finds out whether a port serves only gRPC, without causing a reset. */
    @FunctionalInterface
    public interface Probe {
        boolean isGrpcOnly() throws IOException, InterruptedException;
    }

    private static final class Port {
        volatile boolean servesGrpc;
        volatile boolean servesHttp;
        volatile Instant grpcOnlyUntil = Instant.MIN;
    }

    private final Map<Endpoint, Port> ports = new ConcurrentHashMap<>();
    private final InstantSource clock;

    public PortProtocols(InstantSource clock) {
        this.clock = clock;
    }

    public void grpcResponded(Endpoint endpoint) {
        port(endpoint).servesGrpc = true;
    }

    /** Makes the next HTTP request probe the port again, because another server may be listening there by then. */
    public void httpFailed(Endpoint endpoint) {
        port(endpoint).servesHttp = false;
    }

    /**
     * Whether the port serves only gRPC. Runs the probe if that is not known. A port without TLS is probed only once it
     * has responded to gRPC, so that v2 clients do not pay for another connection.
     */
    public boolean isGrpcOnly(Endpoint endpoint, Probe probe) throws IOException, InterruptedException {
        Port port = port(endpoint);
        if (port.servesHttp || (!endpoint.isSecure() && !port.servesGrpc)) {
            return false;
        }
        if (clock.instant().isBefore(port.grpcOnlyUntil)) {
            return true;
        }
        boolean isGrpcOnly = probe.isGrpcOnly();
        port.servesHttp = !isGrpcOnly;
        port.grpcOnlyUntil = isGrpcOnly ? clock.instant().plus(RECHECK) : Instant.MIN;
        return isGrpcOnly;
    }

    private Port port(Endpoint endpoint) {
        return ports.computeIfAbsent(endpoint.toAnyMember(), _ -> new Port());
    }
}
