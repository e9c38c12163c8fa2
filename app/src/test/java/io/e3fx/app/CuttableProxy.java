package io.e3fx.app;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** The way to a member, which a test can cut and mend: hands bytes on from a port of its own. Thread-safe. */
public final class CuttableProxy implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final ServerSocket front;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> blackholed = ConcurrentHashMap.newKeySet();
    private BooleanSupplier releasesResponses = () -> true;
    private int requestReads;
    private int responseReads;
    private volatile int serverPort;
    private volatile boolean isCut;
    private volatile BooleanSupplier dropsResponse = () -> false;

    /** A cable that ends nowhere yet. */
    public CuttableProxy() throws IOException {
        this.front = new ServerSocket(FreePorts.next(), 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** Leads to this port of the machine from now on. */
    public void connect(int port) {
        this.serverPort = port;
    }

    int port() {
        return front.getLocalPort();
    }

    public String url() {
        return "http://127.0.0.1:" + port();
    }

    /** Drops all connections and takes no new one. */
    void cut() {
        isCut = true;
        open.forEach(CuttableProxy::closeQuietly);
    }

    /** Closes a connection instead of forwarding response bytes while the condition holds. */
    public void dropResponseIf(BooleanSupplier condition) {
        dropsResponse = condition;
    }

    /** Discards all further bytes of the open connections without closing them, as a firewall does. */
    void blackhole() {
        blackholed.addAll(open);
    }

    /** Delays the member's bytes until the condition holds. It is checked when the client sends something. */
    synchronized void holdResponsesUntil(BooleanSupplier condition) {
        releasesResponses = condition;
    }

    /** The number of reads from clients so far. */
    synchronized int requestReads() {
        return requestReads;
    }

    /** The number of reads from the member so far. */
    synchronized int responseReads() {
        return responseReads;
    }

    /** Takes connections again. */
    void mend() {
        isCut = false;
    }

    @Override
    public void close() throws IOException {
        front.close();
        cut();
    }

    private void accept() {
        while (!front.isClosed()) {
            try {
                Socket client = front.accept();
                if (isCut) {
                    client.close();
                    continue;
                }
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                open.add(client);
                open.add(server);
                Thread.ofVirtual().start(() -> copy(client, server, false));
                Thread.ofVirtual().start(() -> copy(server, client, true));
            } catch (IOException _) {
                // No member yet, or no more.
            }
        }
    }

    private void copy(Socket from, Socket to, boolean isResponse) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0 && !isCut; count = in.read(buffer)) {
                if (isResponse && dropsResponse.getAsBoolean()) {
                    return;
                }
                countAndHold(isResponse);
                if (!blackholed.contains(from)) {
                    out.write(buffer, 0, count);
                }
            }
        } catch (IOException | InterruptedException _) {
            // One of the two has left.
        } finally {
            open.remove(from);
            open.remove(to);
        }
    }

    private synchronized void countAndHold(boolean isResponse) throws InterruptedException {
        if (isResponse) {
            responseReads++;
            while (!releasesResponses.getAsBoolean()) {
                wait();
            }
        } else {
            requestReads++;
            notifyAll();
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // It is gone anyway.
        }
    }
}
