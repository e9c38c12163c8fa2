package io.e3fx.launcher.bench;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A persistent HTTP connection for sequential requests. It does as little work as possible, because it competes with
 * the members for CPU time.
 */
final class HttpConnection implements AutoCloseable {
    private static final int MAX_HEADER_BYTES = 8192;

    /**
     * The read timeout, which is needed because a paused member never responds. It is long enough for an election to
     * finish.
     */
    private static final int TIMEOUT_MILLIS = 2000;

    private final Socket socket;
    private final InputStream in;
    private final byte[] line = new byte[MAX_HEADER_BYTES];

    HttpConnection(Endpoint member) throws IOException {
        this.socket = new Socket(member.host(), member.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        this.in = new BufferedInputStream(socket.getInputStream(), 4096);
    }

    /** Waits until the member accepts a write. */
    static void awaitWrite(Endpoint member) throws Exception {
        ClusterFixture.await(member + " takes a write", ClusterFixture.TIMEOUT, () -> {
            try (HttpConnection connection = new HttpConnection(member)) {
                return connection.exchange("PUT", "/v2/keys/first", "value=1") / 100 == 2;
            } catch (IOException _) {
                return false;
            }
        });
    }

    /** Sends a form, reads the whole response and returns its status code. The response must have a Content-Length. */
    int exchange(String method, String path, String form) throws IOException {
        String request = method
                + " "
                + path
                + " HTTP/1.1\r\nHost: "
                + socket.getInetAddress().getHostAddress()
                + ":"
                + socket.getPort()
                + "\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: "
                + form.length()
                + "\r\n\r\n"
                + form;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        int status = Integer.parseInt(headerLine().substring(9, 12));
        int length = -1;
        for (String header = headerLine(); !header.isEmpty(); header = headerLine()) {
            if (header.regionMatches(true, 0, "Content-Length:", 0, 15)) {
                length = Integer.parseInt(header.substring(15).trim());
            }
        }
        if (length < 0) {
            throw new IOException("a response without a length");
        }
        in.skipNBytes(length);
        return status;
    }

    private String headerLine() throws IOException {
        int length = 0;
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new EOFException("the connection ended within a response");
            }
            line[length++] = (byte) b;
        }
        return new String(line, 0, Math.max(0, length - 1), StandardCharsets.US_ASCII);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
