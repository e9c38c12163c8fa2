package io.e3fx.node;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The base class for client port tests; provides an in-memory member and a connection to it. */
public abstract class WireTest {
    protected InMemoryNode node;
    protected RawClient client;

    @BeforeEach
    final void start() throws IOException {
        node = InMemoryNode.start();
        client = new RawClient(node.port());
    }

    @AfterEach
    final void stop() throws IOException {
        client.close();
        node.close();
    }
}
