package io.e3fx.os;

import java.net.Proxy;
import java.net.Socket;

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
}
