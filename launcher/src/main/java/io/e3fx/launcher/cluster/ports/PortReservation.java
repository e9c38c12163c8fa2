package io.e3fx.launcher.cluster.ports;

import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A block of free loopback ports, reserved exclusively across processes. Seconds pass between selecting a port and
 * binding it, so without a reservation two clusters could select the same ports.
 *
 * <p>A block is reserved by binding a socket to its last port. This needs no shared file, and the reservation ends when
 * the process exits.
 */
public final class PortReservation implements AutoCloseable {

    /**
     * The first port of the first block. All blocks lie below the ephemeral range, so that no outgoing connection can
     * take a reserved port.
     */
    private static final int FIRST_PORT = 10_000;

    private static final int BLOCK_PORTS = 100;
    static final int BLOCKS = 70;

    private final ServerSocket lock;
    private final int basePort;

    private PortReservation(ServerSocket lock, int basePort) {
        this.lock = lock;
        this.basePort = basePort;
    }

    /**
     * Reserves a block of ports until {@link #close} is called.
     *
     * @throws ClusterException if no block is free
     */
    public static PortReservation acquire() throws ClusterException {
        return acquire(ThreadLocalRandom.current().nextInt(BLOCKS));
    }

    /** Reserves the first free block of ports, searching from the block with index {@code firstBlock}. */
    static PortReservation acquire(int firstBlock) throws ClusterException {
        for (int i = 0; i < BLOCKS; i++) {
            try {
                return reserve(FIRST_PORT + (firstBlock + i) % BLOCKS * BLOCK_PORTS);
            } catch (IOException _) {
                // The block is already reserved, or another program uses one of its ports.
            }
        }
        throw new ClusterException("no " + BLOCK_PORTS + " consecutive ports are free from " + FIRST_PORT + " to "
                + (FIRST_PORT + BLOCKS * BLOCK_PORTS - 1));
    }

    private static PortReservation reserve(int basePort) throws IOException {
        int lastPort = basePort + BLOCK_PORTS - 1;
        ServerSocket lock = bind(lastPort);
        try {
            for (int port = basePort; port < lastPort; port++) {
                bind(port).close();
            }
            return new PortReservation(lock, basePort);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    private static ServerSocket bind(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"));
    }

    public int basePort() {
        return basePort;
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
