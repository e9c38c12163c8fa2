package io.e3fx.app;

import io.e3fx.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A TCP proxy in front of a member, which a test can disconnect and restore. Thread-safe. */
public final class CuttableProxy implements AutoCloseable {

    /** What happens to bytes that a client has sent. */
    public enum ProxyAction {
        FORWARD,
        /** The bytes are dropped and the connection is closed. */
        DROP,
        /** The proxy disconnects the client, and holds the bytes back until {@link #deliverDelayed} is called. */
        DELAY
    }

    private record Delayed(Socket member, byte[] bytes) {}

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int FRAME_HEADER_BYTES = 9;
    private static final byte[] HTTP2_METHOD = {'P', 'R', 'I'};

    private final ServerSocket front;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> blackholed = ConcurrentHashMap.newKeySet();
    private boolean holdsResponses;
    private int responseReads;
    private volatile int serverPort;
    private volatile boolean isCut;
    private final Queue<Delayed> delayed = new ConcurrentLinkedQueue<>();
    private volatile Function<String, ProxyAction> policy = _ -> ProxyAction.FORWARD;
    private volatile UnaryOperator<String> responseEdit = UnaryOperator.identity();
    private volatile boolean isHttp2Only;
    private volatile BooleanSupplier dropsResponse = () -> false;
    private volatile Duration oneWay = Duration.ZERO;
    private final AtomicLong responseBytes = new AtomicLong();

    /** Creates a proxy that has no target yet. */
    public CuttableProxy() throws IOException {
        this.front = new ServerSocket(FreePorts.next(), 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** Forwards new connections to this local port. */
    public void connect(int port) {
        this.serverPort = port;
    }

    public int port() {
        return front.getLocalPort();
    }

    public String url() {
        return "http://127.0.0.1:" + port();
    }

    /** Delays the bytes of new connections by half of this time in each direction. The bandwidth is unlimited. */
    public void setRoundTrip(Duration roundTrip) {
        oneWay = roundTrip.dividedBy(2);
    }

    /** Returns how many bytes the proxy has read from the member. */
    public long responseBytes() {
        return responseBytes.get();
    }

    /** Drops all connections and rejects new ones. */
    public void cut() {
        isCut = true;
        open.forEach(CuttableProxy::closeQuietly);
    }

    /** While the condition holds, makes the proxy discard each response and close its connection. */
    public void dropResponseIf(BooleanSupplier condition) {
        dropsResponse = condition;
    }

    /**
     * Sets the function that chooses the action for each chunk of data from a client. The function receives the chunk
     * decoded as ISO 8859-1.
     */
    public void interceptRequests(Function<String, ProxyAction> decision) {
        policy = decision;
    }

    /**
     * Sets a function that rewrites each chunk of data from the member. The function receives the chunk decoded as ISO
     * 8859-1, and must not change its length.
     */
    public void editResponses(UnaryOperator<String> edit) {
        responseEdit = edit;
    }

    /** Sends the member the request bytes that the {@code DELAY} action has held back. */
    public void deliverDelayed() {
        for (Delayed request = delayed.poll(); request != null; request = delayed.poll()) {
            try {
                request.member().getOutputStream().write(request.bytes());
            } catch (IOException _) {
                // The member has closed the connection, so the request is lost.
            }
        }
    }

    /** Closes new connections that do not start with the HTTP/2 preface, as a port that serves only gRPC does. */
    public void acceptOnlyHttp2() {
        isHttp2Only = true;
    }

    /** Discards all further bytes of the open connections without closing them, as a firewall does. */
    public void blackhole() {
        blackholed.addAll(open);
    }

    /** Holds back the member's responses, or releases them. */
    public synchronized void holdResponses(boolean hold) {
        holdsResponses = hold;
        notifyAll();
    }

    /** Returns how many chunks of data the proxy has read from the member. */
    public synchronized int responseReads() {
        return responseReads;
    }

    /** Accepts connections again. */
    public void restore() {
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
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                open.add(client);
                open.add(server);
                Thread.ofVirtual().start(() -> copy(client, server, false));
                Thread.ofVirtual().start(() -> copy(server, client, true));
            } catch (IOException _) {
                // The member has not started yet, or has stopped.
            }
        }
    }

    private void copy(Socket from, Socket to, boolean isResponse) {
        boolean isDelayed = false;
        try (DelayedOutput out = new DelayedOutput(to.getOutputStream(), oneWay)) {
            InputStream in = from.getInputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            if (isHttp2Only && !isResponse) {
                byte[] method = in.readNBytes(HTTP2_METHOD.length);
                if (!Arrays.equals(method, HTTP2_METHOD)) {
                    return;
                }
                out.write(method);
            }
            for (int count = in.read(buffer); count >= 0 && !isCut; count = in.read(buffer)) {
                if (isResponse && dropsResponse.getAsBoolean()) {
                    return;
                }
                ProxyAction proxyAction = isResponse
                        ? ProxyAction.FORWARD
                        : policy.apply(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                if (proxyAction == ProxyAction.DELAY) {
                    isDelayed = true;
                    blackholed.add(to);
                    delayed.add(new Delayed(to, wholeRequest(from, buffer, count)));
                }
                if (proxyAction != ProxyAction.FORWARD) {
                    return;
                }
                if (isResponse) {
                    countAndHoldResponse();
                    responseBytes.addAndGet(count);
                }
                if (!blackholed.contains(from)) {
                    String bytes = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                    out.write((isResponse ? responseEdit.apply(bytes) : bytes).getBytes(StandardCharsets.ISO_8859_1));
                }
            }
        } catch (IOException | InterruptedException _) {
            // One side has closed the connection.
        } finally {
            for (Socket socket : isDelayed ? List.of(from) : List.of(from, to)) {
                closeQuietly(socket);
                open.remove(socket);
            }
        }
    }

    /** Reads up to the HTTP/2 frame that ends the client's gRPC request, waiting at most a second for it. */
    private static byte[] wholeRequest(Socket client, byte[] buffer, int count) throws IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        client.setSoTimeout(1000);
        try {
            for (int read = count; read >= 0; read = client.getInputStream().read(buffer)) {
                request.write(buffer, 0, read);
                if (endsStream(request.toByteArray())) {
                    break;
                }
            }
        } catch (SocketTimeoutException _) {
            // No END_STREAM frame arrived in time, so return what has been read.
        }
        return request.toByteArray();
    }

    /** Whether the bytes are complete HTTP/2 frames that end in a DATA frame with END_STREAM. */
    private static boolean endsStream(byte[] frames) {
        ByteBuffer in = ByteBuffer.wrap(frames);
        for (int at = 0; at + FRAME_HEADER_BYTES <= frames.length; ) {
            int end = at + FRAME_HEADER_BYTES + (in.getInt(at) >>> Byte.SIZE);
            if (end == frames.length) {
                return frames[at + 3] == 0 && (frames[at + 4] & 1) != 0;
            }
            at = end;
        }
        return false;
    }

    private synchronized void countAndHoldResponse() throws InterruptedException {
        responseReads++;
        while (holdsResponses) {
            wait();
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is being discarded anyway.
        }
    }
}
