package io.e3fx.client.v2;

import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;

/** Creates clients and unreachable endpoints for tests. */
public final class Clients {
    private Clients() {}

    public static V2Client client(Endpoint... endpoints) {
        return new V2Client(List.of(endpoints));
    }

    /** Returns an endpoint whose port is closed. */
    public static Endpoint unreachable() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new Endpoint(URI.create("http://127.0.0.1:" + socket.getLocalPort()));
        }
    }
}
