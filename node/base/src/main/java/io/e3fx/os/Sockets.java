package io.e3fx.os;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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
}
