package io.e3fx.client.v2;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Untimed;
import java.net.URI;
import java.util.List;

/** Creates clients and unreachable endpoints for tests. */
public final class Clients {
    private Clients() {}

    public static V2Client client(Endpoint... endpoints) {
        return new V2Client(List.of(endpoints), Untimed.options());
    }

    /** Returns an endpoint whose port is closed. */
    public static Endpoint unreachable() {
        return new Endpoint(URI.create("http://127.0.0.1:" + FreePorts.next()));
    }
}
