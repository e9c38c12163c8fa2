package io.e3fx.launcher.etcdctl;

import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * A TCP proxy that can discard data in one direction. It also detects when a watch has started, by waiting for the
 * response to a {@code wait=true} request. No other signal works with all servers.
 */
public final class Relay implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final ServerSocket front;
    private volatile int[] serverPorts;
    private int turn;
    private final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
    private volatile AtomicBoolean hasWatch = new AtomicBoolean();
    private final AtomicLong responseBytes = new AtomicLong();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    private volatile boolean discardsRequests;
    private volatile Predicate<String> discardsResponsesTo = _ -> false;

    /** With several ports, the relay is a round-robin load balancer. */
    public Relay(int... serverPorts) throws IOException {
        this.front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.serverPorts = serverPorts.clone();
        Thread.ofVirtual().start(this::accept);
    }

    /** Sends new connections to these ports. */
    public void use(int... ports) {
        serverPorts = ports.clone();
    }

    public int port() {
        return front.getLocalPort();
    }

    /** How many bytes the server has sent so far. */
    public long responseBytes() {
        return responseBytes.get();
    }

    /** Discards everything that clients send from now on, without closing their connections. */
    public void discardRequests() {
        discardsRequests = true;
    }

    /** Discards the server's data on each connection whose first request has contained this text. */
    public void discardResponsesTo(String text) {
        discardsResponsesTo = request -> request.contains(text);
    }

    /**
     * Resets {@link #hasWatch}. From now on, only new connections can set it, so that a late response to an earlier
     * command is not mistaken for a new watch.
     */
    void forgetWatches() throws Exception {
        if (front.isClosed()) {
            return;
        }
        clientPorts.clear();
        // Wait until the relay has accepted all pending connections. It accepts them in order, so open one more and
        // wait for that one.
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port())) {
            ClusterFixture.await(
                    "the relay accepts", ClusterFixture.TIMEOUT, () -> clientPorts.contains(probe.getLocalPort()));
        }
        hasWatch = new AtomicBoolean();
    }

    /** Whether a watch has begun since {@link #forgetWatches}. */
    boolean hasWatch() {
        return hasWatch.get();
    }

    @Override
    public void close() throws IOException {
        front.close();
        for (Socket socket : open) {
            socket.close();
        }
    }

    private void accept() {
        while (!front.isClosed()) {
            try {
                Socket client = front.accept();
                AtomicBoolean started = hasWatch;
                clientPorts.add(client.getPort());
                open.add(client);
                Socket server = connect(client);
                open.add(server);
                AtomicBoolean isWatch = new AtomicBoolean();
                AtomicReference<String> first = new AtomicReference<>("");
                Thread.ofVirtual()
                        .start(() -> copy(client, server, request -> {
                            first.updateAndGet(known -> known.isEmpty() ? request : known);
                            isWatch.set(request.contains("wait=true"));
                            return !discardsRequests;
                        }));
                Thread.ofVirtual()
                        .start(() -> copy(server, client, response -> {
                            responseBytes.addAndGet(response.length());
                            if (isWatch.getAndSet(false)) {
                                started.set(true);
                            }
                            return !discardsResponsesTo.test(first.get());
                        }));
            } catch (IOException e) {
                // The server has not started yet, or has stopped.
            }
        }
    }

    private Socket connect(Socket client) throws IOException {
        try {
            return new Socket(InetAddress.getLoopbackAddress(), serverPorts[turn++ % serverPorts.length]);
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    private void copy(Socket from, Socket to, Predicate<String> forwards) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (forwards.test(new String(buffer, 0, count, StandardCharsets.ISO_8859_1))) {
                    out.write(buffer, 0, count);
                }
            }
        } catch (IOException e) {
            // The client or the server has disconnected.
        } finally {
            open.remove(from);
            open.remove(to);
        }
    }
}
