package io.e3fx.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates ports for servers that bind later or restart. Such a port must stay free while it is not bound. The ports
 * lie below the ephemeral range, so outgoing connections cannot take them. Each test JVM has its own range, so parallel
 * tests cannot either.
 */
public final class FreePorts {
    private static final int PER_FORK = 3_000;
    private static final int FIRST =
            23_000 + (Integer.parseInt(System.getProperty("e3fx.test.fork", "1")) - 1) * PER_FORK;

    /**
     * The distance between allocated ports. It leaves adjacent ports free for members added later, and is coprime to
     * {@link #PER_FORK} so that every port in the range is tried.
     */
    private static final int STEP = 101;

    private static final AtomicInteger LAST =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PER_FORK));

    private FreePorts() {}

    /** A port that is free and was not returned recently. */
    public static int next() {
        for (int attempt = 0; attempt < PER_FORK; attempt++) {
            int port = FIRST + LAST.updateAndGet(last -> (last + STEP) % PER_FORK);
            try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return port;
            } catch (IOException _) {
                // The port is in use; try the next one.
            }
        }
        throw new IllegalStateException("no free port from " + FIRST);
    }
}
