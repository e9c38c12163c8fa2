package io.e3fx.client.transport;

import java.util.Optional;

/**
 * The time, threads and network that clients and the app run on.
 *
 * @param network if present, is used instead of real sockets, TLS and tunnels
 */
public record Environment(Scheduler scheduler, Optional<Network> network) {

    public static final Environment SYSTEM = new Environment(Scheduler.SYSTEM, Optional.empty());

    /** A replacement for the real network that reaches members without sockets. Thread-safe. */
    public interface Network extends Tunnel {
        HttpChannel http();

        GrpcChannel grpc();
    }
}
