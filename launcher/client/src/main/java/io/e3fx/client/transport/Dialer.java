package io.e3fx.client.transport;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Opens sockets to members that are not reached directly. Thread-safe. */
public interface Dialer {

    /**
     * Connects to a member, without TLS. The caller closes the socket.
     *
     * @throws IOException if connecting fails. Nothing was sent, and the message can be shown to the user.
     */
    Socket connect(Endpoint member, Duration timeout) throws IOException;
}
