package io.e3fx.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A raw HTTP connection for tests that check the exact bytes on the wire. */
public final class RawClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int SILENCE_MILLIS = 200;

    private final Socket socket;
    private final InputStream in;

    public RawClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Takes ownership of a connected socket. */
    public RawClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /**
     * An HTTP response.
     *
     * @param headers by name, with the original capitalization
     * @param body with any chunked encoding removed
     */
    public record Response(int status, Map<String, String> headers, String body) {
        public String header(String name) {
            return headers.getOrDefault(name, "absent");
        }
    }

    /** Sends a request without a body; {@code headers} are whole lines. */
    public RawClient send(String method, String target, String... headers) throws IOException {
        StringBuilder request = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: x\r\n");
        for (String header : headers) {
            request.append(header).append("\r\n");
        }
        return sendRaw(request + "\r\n");
    }

    public RawClient sendForm(String method, String target, String form, String... headers) throws IOException {
        StringBuilder request = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: x\r\n");
        for (String header : headers) {
            request.append(header).append("\r\n");
        }
        request.append("Content-Type: application/x-www-form-urlencoded\r\n");
        request.append("Content-Length: ").append(form.getBytes(UTF_8).length).append("\r\n\r\n");
        return sendRaw(request + form);
    }

    public RawClient sendJson(String method, String target, String json, String... headers) throws IOException {
        String[] more = Arrays.copyOf(headers, headers.length + 1);
        more[headers.length] = "Content-Length: " + json.getBytes(UTF_8).length;
        return send(method, target, more).sendRaw(json);
    }

    public RawClient sendRaw(String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return this;
    }

    /** Reads a complete response to a non-HEAD request. */
    public Response response() throws IOException {
        Response head = head();
        if (head.headers().containsKey("Content-Length")) {
            int length = Integer.parseInt(head.header("Content-Length"));
            return new Response(head.status(), head.headers(), new String(in.readNBytes(length), UTF_8));
        }
        StringBuilder body = new StringBuilder();
        for (String chunk = chunk(); !chunk.isEmpty(); chunk = chunk()) {
            body.append(chunk);
        }
        return new Response(head.status(), head.headers(), body.toString());
    }

    /** Reads the status line and the headers. */
    public Response head() throws IOException {
        String statusLine = line();
        Map<String, String> headers = new TreeMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(": ");
            headers.put(line.substring(0, colon), line.substring(colon + 2));
        }
        return new Response(Integer.parseInt(statusLine.split(" ", -1)[1]), headers, "");
    }

    /**
     * Reads one chunk of a chunked body. Like Python's urllib3, it returns only after the chunk's final CRLF has
     * arrived. The last chunk of a body is empty.
     */
    public String chunk() throws IOException {
        int length = Integer.parseInt(line().toLowerCase(Locale.ROOT), 16);
        String chunk = new String(in.readNBytes(length), UTF_8);
        if (!line().isEmpty()) {
            throw new IOException("no CRLF after a chunk");
        }
        return chunk;
    }

    /** Whether neither data nor EOF arrives within a short time. */
    public boolean isSilent() throws IOException {
        socket.setSoTimeout(SILENCE_MILLIS);
        try {
            in.read();
            return false;
        } catch (SocketTimeoutException _) {
            return true;
        } finally {
            socket.setSoTimeout(TIMEOUT_MILLIS);
        }
    }

    /** Whether the server has closed the connection. */
    public boolean isAtEnd() throws IOException {
        return in.read() < 0;
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int octet = in.read(); octet != '\n'; octet = in.read()) {
            if (octet < 0) {
                throw new EOFException("the server ended the connection");
            }
            line.write(octet);
        }
        return line.toString(UTF_8).stripTrailing();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
