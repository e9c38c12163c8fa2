package io.e3fx.client.transport;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Opens connections to members from another host, which also resolves their names. Thread-safe. */
public interface Tunnel {

    /**
     * Connects to a member, without TLS. The caller closes the socket.
     *
     * @throws IOException if there is no connection, so that nothing was sent; its message is for the user
     */
    Socket connect(Endpoint member, Duration timeout) throws IOException;
}
