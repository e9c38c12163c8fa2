package io.e3fx.client.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.e3fx.client.Attempt;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Tunnel;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test plays the server on a real socket, while another thread sends the request. */
@Timeout(60)
class Http1ChannelTest {

    private static final Request WRITE = Request.ofKey(Request.Method.PUT, "/a").form("value", "1");
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofSeconds(30);

    @AutoClose
    private ServerSocket server = listen();

    @AutoClose("shutdownNow")
    private final ExecutorService caller = Executors.newCachedThreadPool();

    @AutoClose
    private Transport transport = new Transport(options(LONG, LONG));

    private Endpoint member = Endpoint.parse("127.0.0.1:" + server.getLocalPort());

    Http1ChannelTest() throws IOException {}

    @Test
    void refusedConnectionIsNotSent() throws Exception {
        server.close();

        assertNotSent(write(), Attempt.Kind.NOT_CONNECTED, "connection refused");
    }

    @Test
    void readOnPooledConnectionThatDropsIsRepeated() throws Exception {
        Future<String> first = write();
        Future<String> read;
        try (Socket socket = server.accept()) {
            respond(socket, OK);
            first.get();
            read = send(Request.get("/version"));
            assertThat(readRequest(socket)).startsWith("GET /version ");
        }
        try (Socket socket = server.accept()) {
            assertThat(respond(socket, OK)).startsWith("GET /version ");
            assertThat(read.get()).isEqualTo("200 ok");
        }
    }

    @Test
    void explainsResponseOfAnotherProtocol() throws Exception {
        Future<String> write = write();
        try (Socket socket = server.accept()) {
            respond(socket, "SSH-2.0-OpenSSH_9.2\r\n");
            assertThat(failure(write)).hasMessage("the response is not HTTP");
        }
    }

    @Test
    void closedClientIsNotSent() {
        transport.close();

        assertNotSent(write(), Attempt.Kind.NOT_CONNECTED, "the client is closed");
    }

    @Test
    void stalledTlsHandshakeIsNotSent() {
        transport = new Transport(options(SHORT, LONG));
        member = Endpoint.parse("https://" + member.authority());

        assertNotSent(write(), Attempt.Kind.TIMED_OUT, "connection timed out");
    }

    @Test
    void writeOnPooledConnectionThatDropsIsUnknownAndNotResent() throws Exception {
        Future<String> first = write();
        Future<String> second;
        try (Socket socket = server.accept()) {
            respond(socket, OK);
            first.get();
            second = write();
            assertThat(readRequest(socket)).endsWith("value=1");
        }

        assertThat(failure(second))
                .isExactlyInstanceOf(ConnectionClosedException.class)
                .hasMessage(FailureText.CONNECTION_CLOSED);
        assertNextRequestIsNew();
    }

    @Test
    void silenceAfterTheRequestIsUnknown() throws Exception {
        transport = new Transport(options(LONG, Duration.ofSeconds(2)));
        Future<String> write = write();
        try (Socket socket = server.accept()) {
            readRequest(socket);

            assertThat(failure(write)).isInstanceOf(NoResponseException.class);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void dropsIdleConnectionThatTheServerCloses() throws Exception {
        for (int i = 0; i < 20; i++) {
            Future<String> write = write();
            try (Socket socket = server.accept()) {
                respond(socket, OK);
                assertThat(write.get()).isEqualTo("200 ok");
                socket.shutdownOutput();
                assertThat(socket.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "307 Redirect\r\nLocation: /v2/keys/b",
                "401 Unauthorized",
                "401 Unauthorized\r\nWWW-Authenticate: Basic realm=\"etcd\"",
                "407 Proxy Authentication Required",
                "503 Unavailable\r\nRetry-After: 0",
                "200 OK\r\nContent-Encoding: gzip",
                "200 OK\r\nSet-Cookie: a=b"
            })
    void returnsResponseUnchangedAndDoesNotActOnIt(String head) throws Exception {
        Future<String> write = write();
        try (Socket socket = server.accept()) {
            respond(socket, "HTTP/1.1 " + head + "\r\nContent-Length: 4\r\n\r\nbody");
            assertThat(write.get()).isEqualTo(head.substring(0, 3) + " body");

            Future<String> next = send(Request.get("/next"));
            assertThat(respond(socket, OK).toLowerCase(Locale.ROOT))
                    .startsWith("get /next ")
                    .doesNotContain("cookie", "accept-encoding", "authorization");
            next.get();
        }
    }

    @Test
    void skipsInterimResponse() throws Exception {
        Future<String> write = write();
        try (Socket socket = server.accept()) {
            respond(socket, "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\n\r\n" + OK);

            assertThat(write.get()).isEqualTo("200 ok");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/a\0b", "/100%", "/a;b", "/a\\b", "/a b+c?d#e", "/%2F%2e%2e", "/键\uD83D\uDD11", "//a/../b"})
    void sendsTargetUnchanged(String path) throws Exception {
        Request request = Request.get("/v2/keys" + path).query("prevValue", path);
        Future<String> read = send(request);
        try (Socket socket = server.accept()) {
            assertThat(respond(socket, OK)).startsWith("GET " + request.target() + " HTTP/1.1\r\n");
            assertThat(read.get()).isEqualTo("200 ok");
        }
    }

    @Test
    void interruptClosesTheConnection() throws Exception {
        Future<String> write = write();
        try (Socket socket = server.accept()) {
            readRequest(socket);
            write.cancel(true);

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void closeAbortsRequestAsUnknownEvenOnInterruptedThread() throws Exception {
        Future<String> write = write();
        try (Socket socket = server.accept()) {
            readRequest(socket);
            Thread.currentThread().interrupt();
            transport.close();

            assertThat(Thread.interrupted()).isTrue();
            assertThat(failure(write)).isExactlyInstanceOf(ConnectionClosedException.class);
        }
    }

    @Test
    void unreadBodyBlocksTheServerUntilItIsClosed() throws Exception {
        Future<Response> read = caller.submit(() -> transport.send(member, Request.get("/")));
        try (Socket socket = server.accept()) {
            respond(socket, "HTTP/1.1 200 OK\r\n\r\n");
            CompletableFuture<Void> flood = CompletableFuture.runAsync(
                    () -> assertThatThrownBy(() -> {
                                byte[] block = new byte[1 << 20];
                                for (int i = 0; i < 128; i++) {
                                    socket.getOutputStream().write(block);
                                }
                            })
                            .isInstanceOf(IOException.class),
                    caller);
            try (Response response = read.get()) {
                response.body().skipNBytes(1 << 20);
                assertThat(flood).failsWithin(SHORT).withThrowableOfType(TimeoutException.class);
            }
            flood.get();
        }
    }

    @Test
    void tunnelResolvesTheNameAndMayChangeItsPort() throws Exception {
        useTunnel(LONG);
        for (int i = 0; i < 2; i++) {
            Future<String> write = write();
            try (ServerSocket _ = server;
                    Socket socket = server.accept()) {
                assertThat(readSocksTarget(socket)).isEqualTo("etcd.invalid:2379");
                socket.getOutputStream().write(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0});
                assertThat(respond(socket, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 2\r\n\r\nok"))
                        .startsWith("PUT /v2/keys/a ")
                        .contains("Host: etcd.invalid:2379\r\n");
                assertThat(write.get()).isEqualTo("200 ok");
            }
            server = listen();
        }
    }

    @Test
    void memberThatTheTunnelCannotReachIsNotSent() throws Exception {
        useTunnel(LONG);
        Future<String> write = write();
        try (Socket socket = server.accept()) {
            readSocksTarget(socket);
        }

        assertNotSent(write, Attempt.Kind.NOT_CONNECTED, "not reachable");
    }

    @Test
    void stalledTunnelIsNotSent() {
        useTunnel(SHORT);

        assertNotSent(write(), Attempt.Kind.TIMED_OUT, "connection timed out");
    }

    private void useTunnel(Duration connectTimeout) {
        member = Endpoint.parse("etcd.invalid:2379");
        transport = new Transport(options(connectTimeout, LONG).withTunnel(Optional.of(new Tunnel() {
            @Override
            public Optional<SocketAddress> proxy(Endpoint target, Duration timeout) {
                return Optional.of(server.getLocalSocketAddress());
            }

            @Override
            public String unreachableText() {
                return "not reachable";
            }

            @Override
            public Socket connect(Endpoint target, Duration timeout) {
                throw new AssertionError("a port without TLS is not probed");
            }
        })));
    }

    private void assertNextRequestIsNew() throws Exception {
        Future<String> next = send(Request.get("/next"));
        try (Socket socket = server.accept()) {
            assertThat(respond(socket, OK)).startsWith("GET /next ");
            next.get();
        }
    }

    private void assertNotSent(Future<String> request, Attempt.Kind kind, String message) {
        Throwable failure = failure(request);
        assertThat(failure).isInstanceOf(NotSentException.class).hasMessage(message);
        assertThat(Attempt.of(member, failure).kind()).isEqualTo(kind);
    }

    private static Throwable failure(Future<String> request) {
        return catchThrowable(request::get).getCause();
    }

    private Future<String> write() {
        return send(WRITE);
    }

    private Future<String> send(Request request) {
        return caller.submit(() -> {
            try (Response response = transport.send(member, request)) {
                return response.status() + " " + response.text();
            }
        });
    }

    private static ClientOptions options(Duration connect, Duration response) {
        return ClientOptions.defaults().withLimits(ClientLimits.defaults().withTimeouts(connect, response));
    }

    private static ServerSocket listen() throws IOException {
        ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(Math.toIntExact(LONG.toMillis()));
        return socket;
    }

    /** Reads a request, sends the response, and returns the request. */
    private static String respond(Socket socket, String response) throws IOException {
        String request = readRequest(socket);
        socket.getOutputStream().write(response.getBytes(ISO_8859_1));
        return request;
    }

    private static String readRequest(Socket socket) throws IOException {
        socket.setSoTimeout(Math.toIntExact(LONG.toMillis()));
        InputStream in = socket.getInputStream();
        String text = "";
        while (!text.endsWith(text.startsWith("PUT") ? "\r\n\r\nvalue=1" : "\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException(text);
            }
            text += (char) next;
        }
        return text;
    }

    /** Accepts a SOCKS 5 greeting, and returns the host name and port that the client asks for. */
    private static String readSocksTarget(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        OutputStream out = socket.getOutputStream();
        assertThat(in.readNBytes(3)).containsExactly(5, 1, 0);
        out.write(new byte[] {5, 0});
        assertThat(in.readNBytes(4)).containsExactly(5, 1, 0, 3);
        return new String(in.readNBytes(in.read()), ISO_8859_1) + ":" + in.readUnsignedShort();
    }
}
