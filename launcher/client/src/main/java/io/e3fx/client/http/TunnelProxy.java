package io.e3fx.client.http;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Tunnel;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * A loopback HTTP proxy that routes the JDK's HTTP client through a {@link Tunnel}, because that client lacks SOCKS
 * support. Thread-safe.
 *
 * <p>Each member gets its own proxy port. With a shared port, the client would reuse a connection that leads to one
 * member for plain HTTP requests to another.
 */
final class TunnelProxy extends ProxySelector implements AutoCloseable {

    private static final int END_OF_HEAD = 0x0d0a0d0a;

    private final Tunnel tunnel;
    private final Duration timeout;

    /**
     * The header that marks the proxy's own error responses, which mean that the request was not sent. The name is
     * random, so that no server's response can contain it.
     */
    private final String failureHeader = "Tunnel-" + UUID.randomUUID();

    private final Map<Endpoint, ServerSocket> listeners = new HashMap<>();
    private boolean isClosed;

    TunnelProxy(Tunnel tunnel, Duration timeout) {
        this.tunnel = tunnel;
        this.timeout = timeout;
    }

    /** Opens the proxy port for the member if necessary. Call this before each request to the member. */
    synchronized void prepare(Endpoint member) throws NotSentException {
        try {
            if (isClosed) {
                throw new IOException("the client is closed");
            }
            if (!listeners.containsKey(member)) {
                ServerSocket listener = Relay.listen();
                listeners.put(member, listener);
                Thread.ofVirtual().name("tunnel-proxy").start(() -> accept(listener, member));
            }
        } catch (IOException e) {
            throw new NotSentException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns why a plain HTTP request was not sent; empty if the response came from a server rather than from this
     * proxy.
     */
    Optional<String> failure(HttpResponse<?> response) {
        return response.headers().firstValue(failureHeader);
    }

    /**
     * Whether the failure means that the proxy rejected the CONNECT for an https request. Checks the message, because
     * the JDK has no exception type for this.
     */
    static boolean isRejectedConnect(Throwable failure) {
        return String.valueOf(failure.getMessage()).startsWith("Tunnel failed, got: ");
    }

    @Override
    public synchronized List<Proxy> select(URI uri) {
        ServerSocket listener = listeners.get(Endpoint.parse(uri.getScheme() + "://" + uri.getRawAuthority()));
        return List.of(
                new Proxy(Proxy.Type.HTTP, Objects.requireNonNull(listener).getLocalSocketAddress()));
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        // Nothing to do, because there is no other proxy to try.
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (ServerSocket listener : listeners.values()) {
            try {
                listener.close();
            } catch (IOException _) {
                // Nothing is left to release.
            }
        }
    }

    private void accept(ServerSocket listener, Endpoint member) {
        try (listener) {
            while (true) {
                Socket local = listener.accept();
                Thread.ofVirtual().name("relay").start(() -> serve(local, member));
            }
        } catch (IOException _) {
            // Forget the failed port. The next request opens a new one, unless the proxy is closed.
            synchronized (this) {
                if (!isClosed) {
                    listeners.remove(member);
                }
            }
        }
    }

    /**
     * Relays one connection to the member. For plain HTTP, the client puts an absolute URL in the request line, as it
     * does for any proxy. The request is still forwarded unchanged, because servers must accept that form (RFC 9112
     * section 3.2.2).
     */
    private void serve(Socket local, Endpoint member) {
        try (local) {
            if (member.isSecure()) {
                skipHead(local.getInputStream());
            }
            Socket remote;
            try {
                remote = tunnel.connect(member, timeout);
            } catch (IOException e) {
                reject(local, String.valueOf(e.getMessage()));
                return;
            }
            try (remote) {
                if (member.isSecure()) {
                    write(local, "HTTP/1.1 200 OK\r\n\r\n");
                }
                Relay.join(local, remote);
            }
        } catch (IOException _) {
            // The HTTP client notices the failure as a closed connection.
        }
    }

    /**
     * Responds with 502, then reads the rest of the request, because closing with unread bytes would reset the
     * connection.
     */
    private void reject(Socket local, String reason) throws IOException {
        write(
                local,
                "HTTP/1.1 502 Bad Gateway\r\nConnection: close\r\nContent-Length: 0\r\n" + failureHeader + ": "
                        + reason.replaceAll("[^ -~]", " ") + "\r\n\r\n");
        local.setSoTimeout(Math.toIntExact(timeout.toMillis()));
        local.getInputStream().transferTo(OutputStream.nullOutputStream());
    }

    private static void skipHead(InputStream in) throws IOException {
        int lastFour = 0;
        while (lastFour != END_OF_HEAD) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            lastFour = (lastFour << Byte.SIZE) | next;
        }
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }
}
