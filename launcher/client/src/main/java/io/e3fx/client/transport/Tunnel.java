package io.e3fx.client.transport;

import java.io.IOException;
import java.net.Proxy;
import java.time.Duration;

/**
 * Connects to members through an intermediate host. Thread-safe.
 *
 * <p>With a tunnel, a client opens no connection of its own, and TLS stays end to end.
 */
public interface Tunnel extends Dialer {

    /**
     * Waits for the tunnel, and returns the way to a member: a SOCKS 5 proxy, which also resolves the member's host
     * name, or {@link Proxy#NO_PROXY} if the tunnel listens at the member's address. The proxy's address may change
     * when the tunnel reconnects, but its type does not.
     *
     * @throws IOException if the tunnel is down or does not lead to the member. The message can be shown to the user.
     */
    Proxy proxy(Endpoint member, Duration timeout) throws IOException;

    /** Returns the message for a member to which the SOCKS proxy cannot connect. */
    String unreachableText();
}
