package io.e3fx.client.http;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Tunnel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/** Forwards an HTTP client's loopback connections through a {@link Tunnel}. Stateless. */
public final class Relay {

    private Relay() {}

    /**
     * Connects to a member through the tunnel, and returns a loopback address that forwards one connection to that
     * member. The address has the member's host name, so that TLS host name verification still succeeds.
     */
    public static InetSocketAddress once(Tunnel tunnel, Endpoint member, Duration timeout) throws ConnectException {
        try {
            ServerSocket listener = listen();
            try {
                listener.setSoTimeout(Math.toIntExact(timeout.toMillis()));
                InetAddress named = InetAddress.getByAddress(
                        member.host(), listener.getInetAddress().getAddress());
                InetSocketAddress address = new InetSocketAddress(named, listener.getLocalPort());
                Socket remote = tunnel.connect(member, timeout);
                Thread.ofVirtual().name("relay").start(() -> acceptOne(listener, remote));
                return address;
            } catch (IOException e) {
                listener.close();
                throw e;
            }
        } catch (IOException e) {
            ConnectException notSent = new ConnectException(e.getMessage());
            notSent.initCause(e);
            throw notSent;
        }
    }

    private static void acceptOne(ServerSocket listener, Socket remote) {
        try (remote;
                Socket local = acceptAndClose(listener)) {
            join(local, remote);
        } catch (IOException _) {
            // The client has cancelled its request.
        }
    }

    private static Socket acceptAndClose(ServerSocket listener) throws IOException {
        try (listener) {
            return listener.accept();
        }
    }

    static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    /**
     * Copies data in both directions until the member closes its side. The member does so once the client has closed
     * its own side.
     */
    static void join(Socket local, Socket remote) throws IOException {
        local.setTcpNoDelay(true);
        remote.setTcpNoDelay(true);
        Thread.ofVirtual().name("relay").start(() -> copy(local, remote));
        copy(remote, local);
    }

    /**
     * Copies data from one socket to the other. Leaves {@code from} open, because a response may still have to be
     * written to it.
     */
    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // No need to report the failure: the HTTP client sees its connection close.
        }
        try {
            to.shutdownOutput();
        } catch (IOException _) {
            // The socket is already closed.
        }
    }
}
