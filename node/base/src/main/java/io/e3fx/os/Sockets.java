package io.e3fx.os;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.Proxy;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates the client sockets of all modules, except those that lead through the user's tunnel. */
public final class Sockets {
    private Sockets() {}

    /**
     * Returns an unconnected socket that ignores Java's proxy settings, which macOS fills from the system's. Requests
     * use channels, which always ignore them, and a probe must take the same route.
     */
    public static Socket direct() {
        return new Socket(Proxy.NO_PROXY);
    }

    /**
     * Connects {@linkplain #direct directly} to the first address that accepts.
     *
     * @param timeout applies to each address
     * @throws IOException the failure of the first address, if all fail
     */
    public static Socket connect(List<InetAddress> addresses, int port, Duration timeout) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : addresses) {
            Socket socket = direct();
            try {
                socket.connect(new InetSocketAddress(address, port), Math.toIntExact(timeout.toMillis()));
                return socket;
            } catch (IOException e) {
                socket.close();
                failures.add(e);
            }
        }
        throw failures.getFirst();
    }

    /** Whether a {@linkplain #direct direct} connection to the address succeeds in time. Closes it at once. */
    public static boolean accepts(InetSocketAddress address, int timeoutMillis) {
        try (Socket socket = direct()) {
            socket.connect(address, timeoutMillis);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Whether a program listens on the port of 127.0.0.1. That program notices nothing, because this only binds the
     * port for an instant. It does not listen either, so no firewall asks the user.
     */
    public static boolean hasListener(int port) {
        if (isBound("127.0.0.1", port)) {
            return true;
        }
        if (OperatingSystem.current() == OperatingSystem.LINUX) {
            // Linux has counted the listeners on all interfaces too. macOS and Windows count only the same address.
            return false;
        }
        return isBound("0.0.0.0", port) || isBound("::", port);
    }

    private static boolean isBound(String address, int port) {
        InetAddress ip = InetAddress.ofLiteral(address);
        ProtocolFamily family = ip instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
        // A server's channel would listen.
        try (SocketChannel channel = SocketChannel.open(family)) {
            // Closed connections must not count. On Windows they never do, and the option could take the port away.
            channel.setOption(
                    StandardSocketOptions.SO_REUSEADDR,
                    !OperatingSystem.current().isWindows());
            channel.bind(new InetSocketAddress(ip, port));
            return false;
        } catch (IOException failure) {
            return SystemError.of(SystemError.Step.BIND, failure).equals(Optional.of(SystemError.ADDRESS_IN_USE));
        } catch (UnsupportedOperationException _) {
            // The system has no IPv6.
            return false;
        }
    }
}
