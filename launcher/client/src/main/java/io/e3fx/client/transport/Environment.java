package io.e3fx.client.transport;

import java.util.Optional;

/**
 * The time, threads and network that clients and the app run on.
 *
 * @param network if present, is used instead of real sockets, TLS and tunnels
 * @param ports what the clients of one connection know about its ports; if absent, each client finds out for itself
 */
public record Environment(Scheduler scheduler, Optional<Network> network, Optional<PortProtocols> ports) {

    public static final Environment SYSTEM = new Environment(Scheduler.SYSTEM, Optional.empty());

    public Environment(Scheduler scheduler, Optional<Network> network) {
        this(scheduler, network, Optional.empty());
    }

    /** Returns a copy for the clients of one connection, which share what they learn about its ports. */
    public Environment forConnection() {
        return new Environment(scheduler, network, Optional.of(new PortProtocols(scheduler)));
    }

    /** A replacement for the real network that reaches members without sockets. Thread-safe. */
    public interface Network extends Dialer {
        HttpChannel http();

        GrpcChannel grpc();
    }
}
