package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A scripted HTTP server that records each request and writes the bytes that the test supplies. A connection stays open
 * after a complete response, and is closed by {@link Script#cut}.
 */
public final class FakeMember implements AutoCloseable {

    public record RecordedRequest(String line, List<String> headers, String body) {
        public Optional<String> header(String name) {
            String prefix = name.toLowerCase(java.util.Locale.ROOT) + ": ";
            return headers.stream()
                    .filter(h -> h.toLowerCase(java.util.Locale.ROOT).startsWith(prefix))
                    .map(h -> h.substring(prefix.length()))
                    .findFirst();
        }
    }

    @FunctionalInterface
    public interface Script {
        void respond(RecordedRequest request, OutputStream out) throws IOException;

        static void cut() throws IOException {
            throw new IOException("cut by the script");
        }
    }

    /** The headers of a response from the keys API. */
    public static final String INDEXES =
            "X-Etcd-Cluster-Id: 8f2a2ec5c0087dcb\r\nX-Etcd-Index: 27\r\nX-Raft-Index: 31\r\n" + "X-Raft-Term: 4\r\n";

    private final ServerSocket server;
    private final Script script;
    private final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    public FakeMember(Script script) throws IOException {
        this.script = script;
        this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** Returns a member that responds to every request with the given JSON. */
    public static FakeMember json(int status, String body) throws IOException {
        return new FakeMember((_, out) -> write(out, status, "application/json", INDEXES, body));
    }

    /** Writes a complete response. */
    public static void write(OutputStream out, int status, String type, String headers, String body)
            throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        String head = "HTTP/1.1 "
                + status
                + " Whatever\r\nContent-Type: "
                + type
                + "\r\n"
                + headers
                + "Content-Length: "
                + bytes.length
                + "\r\n\r\n";
        out.write(head.getBytes(StandardCharsets.US_ASCII));
        out.write(bytes);
        out.flush();
    }

    /** Writes the status line and headers of a chunked response. */
    public static void begin(OutputStream out, String headers) throws IOException {
        String head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n"
                + headers
                + "Transfer-Encoding: chunked\r\n\r\n";
        out.write(head.getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    /** Writes one chunk. An empty chunk ends the response. */
    public static void chunk(OutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.write((Integer.toHexString(bytes.length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
        out.write(bytes);
        out.write("\r\n".getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    public Endpoint endpoint() {
        return new Endpoint(URI.create("http://127.0.0.1:" + server.getLocalPort()));
    }

    public List<RecordedRequest> requests() {
        return requests;
    }

    /** The request lines so far, without the HTTP version. */
    public List<String> lines() {
        return requests.stream()
                .map(request -> request.line().replace(" HTTP/1.1", ""))
                .toList();
    }

    /** How many connections were made so far. */
    public int connections() {
        return open.size();
    }

    @Override
    public void close() throws IOException {
        server.close();
        closeConnections();
    }

    /** Closes the connections that were made so far, and still accepts new ones. */
    public void closeConnections() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                socket.setTcpNoDelay(true);
                open.add(socket);
                Thread.ofVirtual().start(() -> serve(socket));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            while (true) {
                String line = line(in);
                if (line.isEmpty()) {
                    return;
                }
                List<String> headers = new CopyOnWriteArrayList<>();
                for (String header = line(in); !header.isEmpty(); header = line(in)) {
                    headers.add(header);
                }
                RecordedRequest head = new RecordedRequest(line, headers, "");
                int length =
                        head.header("Content-Length").map(Integer::parseInt).orElse(0);
                RecordedRequest request =
                        new RecordedRequest(line, headers, new String(in.readNBytes(length), StandardCharsets.UTF_8));
                requests.add(request);
                script.respond(request, socket.getOutputStream());
            }
        } catch (IOException | UncheckedIOException e) {
            // The client disconnected, or the script closed the connection.
        }
    }

    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
            if (b != '\r') {
                line.write(b);
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
