package io.e3fx.launcher.cluster.ports;

import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.os.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;

/** Checks whether a port is available. */
@FunctionalInterface
public interface PortProbe {

    boolean isFree(int port);

    /** Returns the name and PID of the program that uses the port, if known. */
    default Optional<String> holder(int port) {
        return Optional.empty();
    }

    /** Returns a probe that uses real sockets on 127.0.0.1. */
    static PortProbe ofLoopback() {
        return of(List.of(ListenAddress.HOME));
    }

    /**
     * Returns a probe that uses real sockets on the addresses of a cluster.
     *
     * @throws ClusterException if the machine does not have the cluster's listen address
     */
    static PortProbe of(ClusterSettings settings) throws ClusterException {
        if (settings.listen().isEmpty()) {
            return ofLoopback();
        }
        settings.listen().get().requirePresent();
        return of(List.of(ListenAddress.HOME, settings.listen().get()));
    }

    private static PortProbe of(List<ListenAddress> addresses) {
        return new PortProbe() {
            @Override
            public boolean isFree(int port) {
                return !acceptsConnections(port) && addresses.stream().allMatch(address -> canBind(address, port));
            }

            @Override
            public Optional<String> holder(int port) {
                return PortHolder.find(port);
            }
        };
    }

    /**
     * Returns whether the port accepts connections. Some systems let two processes bind the same port, so a successful
     * bind does not prove that it is free.
     */
    private static boolean acceptsConnections(int port) {
        final int timeoutMillis = 200;
        return Sockets.accepts(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), timeoutMillis);
    }

    private static boolean canBind(ListenAddress address, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address.ip(), port), 1);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
