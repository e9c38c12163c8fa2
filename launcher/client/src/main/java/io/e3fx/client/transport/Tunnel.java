package io.e3fx.client.transport;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Connects to members through an intermediate host, which also resolves the members' host names. Thread-safe. */
public interface Tunnel {

    /**
     * Connects to a member, without TLS. The caller closes the socket.
     *
     * @throws IOException if there is no connection, so that nothing was sent; its message is for the user
     */
    Socket connect(Endpoint member, Duration timeout) throws IOException;
}
