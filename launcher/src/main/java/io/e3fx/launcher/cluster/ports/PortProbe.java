package io.e3fx.launcher.cluster.ports;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/** Checks whether a port on 127.0.0.1 is available. */
@FunctionalInterface
public interface PortProbe {

    boolean isFree(int port);

    /** Returns the name and PID of the program that uses the port, if known. */
    default Optional<String> holder(int port) {
        return Optional.empty();
    }

    /** Returns a probe that uses real sockets. */
    static PortProbe ofLoopback() {
        return new PortProbe() {
            @Override
            public boolean isFree(int port) {
                return !acceptsConnections(port) && canBind(port);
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
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), timeoutMillis);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean canBind(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 1);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
