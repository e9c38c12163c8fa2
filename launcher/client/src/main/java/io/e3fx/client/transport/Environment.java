package io.e3fx.client.transport;

import io.e3fx.os.Sockets;
import java.util.Optional;

/**
 * The time, threads and network that clients and the app run on.
 *
 * @param network if present, is used instead of real sockets, TLS and tunnels
 * @param ports what the clients of one connection know about its ports; if absent, each client finds out for itself
 * @param local present if the connection follows a local cluster
 */
public record Environment(
        Scheduler scheduler, Optional<Network> network, Optional<PortProtocols> ports, Optional<LocalPorts> local) {

    public static final Environment SYSTEM = new Environment(Scheduler.SYSTEM, Optional.empty());

    public Environment(Scheduler scheduler, Optional<Network> network) {
        this(scheduler, network, Optional.empty(), Optional.empty());
    }

    /** Returns a copy for the clients of one connection, which share what they learn about its ports. */
    public Environment forConnection() {
        return new Environment(scheduler, network, Optional.of(new PortProtocols(scheduler)), local);
    }

    public Environment following(LocalPorts cluster) {
        return new Environment(scheduler, network, ports, Optional.of(cluster));
    }

    /** Rejects an address that a member of the local cluster has vacated. */
    public void checkDestination(Endpoint address) throws NotSentException {
        if (local.isPresent()) {
            local.get().checkDestination(address);
        }
    }

    /** Whether a program on this computer listens on the port of 127.0.0.1. Does not connect to it. */
    public boolean hasLocalListener(int port) {
        return network.map(simulated -> simulated.hasLocalListener(port)).orElseGet(() -> Sockets.hasListener(port));
    }

    /** A replacement for the real network that reaches members without sockets. Thread-safe. */
    public interface Network extends Dialer {
        HttpChannel http();

        GrpcChannel grpc();

        default boolean hasLocalListener(int port) {
            return false;
        }
    }
}
