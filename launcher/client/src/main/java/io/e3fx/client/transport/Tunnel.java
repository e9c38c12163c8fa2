package io.e3fx.client.transport;

import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * Connects to members through an intermediate host. Thread-safe.
 *
 * <p>With a tunnel, a client opens no connection of its own, and TLS stays end to end.
 */
public interface Tunnel extends Dialer {

    /**
     * Waits for the tunnel, and returns the Unix socket or the port of its SOCKS 5 proxy, which also resolves the
     * member's host name. The address may change when the tunnel reconnects. It is always empty if the tunnel listens
     * at the member's address.
     *
     * @throws IOException if the tunnel is down or does not lead to the member. The message can be shown to the user.
     */
    Optional<SocketAddress> proxy(Endpoint member, Duration timeout) throws IOException;

    /** Returns the message for a member to which the SOCKS proxy cannot connect. */
    String unreachableText();
}
