package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.transport.Endpoint;
import java.net.URI;

/**
 * The two ports of a member. Immutable.
 *
 * @param clientPort may change from one start to the next
 * @param peerPort changes only when the whole cluster moves
 */
public record MemberPorts(int clientPort, int peerPort) {

    private static final int MAX_PORT = 65_535;

    public MemberPorts {
        if (clientPort < 1 || clientPort > MAX_PORT || peerPort < 1 || peerPort > MAX_PORT) {
            throw new IllegalArgumentException("ports must be between 1 and 65535: " + clientPort + ", " + peerPort);
        }
        if (clientPort == peerPort) {
            throw new IllegalArgumentException("the client port and peer port must differ: " + clientPort);
        }
    }

    public Endpoint endpoint() {
        return new Endpoint(URI.create("http://127.0.0.1:" + clientPort));
    }
}
