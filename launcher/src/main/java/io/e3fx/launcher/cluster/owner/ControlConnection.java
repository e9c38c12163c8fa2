package io.e3fx.launcher.cluster.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import io.e3fx.launcher.cluster.owner.ControlError.Status;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The server's side of a connection that carries one HTTP/1.1 request without a body. Confined to one thread.
 *
 * <p>The JDK's server is not used, because its threads wake up while it is idle.
 */
final class ControlConnection {

    /** The maximum size of a request, which exceeds that of any valid one. */
    static final int MAX_REQUEST_BYTES = 8192;

    /** How long a client may take to send its whole request. */
    private static final Duration REQUEST_DEADLINE = Duration.ofSeconds(5);

    /** How long a rejected client may continue to send. */
    private static final Duration DISCARD_DEADLINE = Duration.ofMillis(200);

    private final Socket socket;
    private final InputStream in;
    private long deadlineNanos = System.nanoTime() + REQUEST_DEADLINE.toNanos();
    private int readBytes;

    /**
     * The head of a request.
     *
     * @param headers by lower-case name
     */
    record Request(String method, String target, Map<String, String> headers, boolean hasBody) {}

    ControlConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
        socket.setTcpNoDelay(true);
    }

    private String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = read(); next != '\n'; next = read()) {
            if (++readBytes > MAX_REQUEST_BYTES) {
                throw new ControlError(Status.INVALID, "the request exceeds " + MAX_REQUEST_BYTES + " bytes");
            }
            line.write(next);
        }
        return line.toString(UTF_8).strip();
    }

    Request readRequest() throws IOException {
        String[] parts = readLine().split(" ", -1);
        if (parts.length != 3 || !parts[2].startsWith("HTTP/1.")) {
            throw new ControlError(Status.INVALID, "the request is not valid HTTP/1.1");
        }
        Map<String, String> headers = new HashMap<>();
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            String[] header = line.split(":", 2);
            headers.put(header[0].toLowerCase(Locale.ROOT), header.length == 2 ? header[1].strip() : "");
        }
        boolean hasBody = headers.containsKey("transfer-encoding")
                ? !readLine().equals("0") || !readLine().isEmpty()
                : !headers.getOrDefault("content-length", "0").equals("0");
        return new Request(parts[0], parts[1], headers, hasBody);
    }

    void respond(Status status, JsonObject body) throws IOException {
        String json = JsonStyle.ASCII.write(body) + "\n";
        write("HTTP/1.1 " + status.code + " " + status.reason + "\r\n"
                + (status == Status.UNAUTHORIZED ? "WWW-Authenticate: Bearer\r\n" : "")
                + (status == Status.WRONG_METHOD ? "Allow: POST\r\n" : "")
                + "Content-Type: application/json\r\nContent-Length: " + json.length()
                + "\r\nConnection: close\r\n\r\n" + json);
    }

    void reject(Status status, String message) throws IOException {
        reject(status, message, JsonObject.EMPTY);
    }

    /** Responds with an error, and discards the rest of the request: closing with unread input resets the connection. */
    void reject(Status status, String message, JsonObject details) throws IOException {
        respond(status, JsonObject.EMPTY.with("error", message).withAll(details));
        socket.shutdownOutput();
        deadlineNanos = System.nanoTime() + DISCARD_DEADLINE.toNanos();
        try {
            while (true) {
                var _ = read();
            }
        } catch (EOFException | SocketTimeoutException _) {
            // The client has the response, or has had time to read it.
        }
    }

    private void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    private int read() throws IOException {
        long leftMillis = Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis();
        if (leftMillis <= 0) {
            throw new SocketTimeoutException();
        }
        socket.setSoTimeout((int) leftMillis);
        int next = in.read();
        if (next < 0) {
            throw new EOFException();
        }
        return next;
    }
}
