package io.e3fx.node.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.peer.PeerException.Reason;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.os.SystemError;
import io.e3fx.os.SystemError.Step;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections on the peer port and serves their calls. Thread-safe. */
public final class PeerServer implements AutoCloseable {
    /** The message kind of a successful response; failures use the code of a {@link Reason}. */
    static final byte DONE = 0;

    private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);

    /**
     * The maximum number of connections, each of which uses a thread. A peer normally opens two connections, and
     * briefly more after a network outage.
     */
    private static final int MAX_CONNECTIONS = 1000;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final AtomicBoolean hasReportedTooLong = new AtomicBoolean();
    private final List<InetSocketAddress> listenAddresses;
    private final PeerSockets sockets;
    private final Optional<Faults> faults;
    private final Service service;
    private final List<ServerSocketChannel> serverChannels = new ArrayList<>();
    private final List<Thread> acceptorThreads = new ArrayList<>();
    private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();

    /** Handles calls. The calls of a connection are passed in order, on that connection's thread. */
    @FunctionalInterface
    public interface Service {
        /**
         * Handles a call.
         *
         * @return the response; a {@link PeerException} is sent to the caller unchanged, any other failure as {@link
         *     Reason#FAILED}
         * @throws PeerException equivalent to returning a failed future
         */
        CompletableFuture<byte[]> serve(int kind, byte[] content) throws IOException;
    }

    /**
     * Creates a server that is not listening yet.
     *
     * @param faults the faults injected into incoming calls
     * @param maxBytes the maximum message size
     */
    public PeerServer(
            List<InetSocketAddress> listenAddresses,
            Optional<PeerTls> tls,
            Optional<Faults> faults,
            int maxBytes,
            Service service) {
        this.listenAddresses = List.copyOf(listenAddresses);
        this.sockets = new PeerSockets(tls, maxBytes);
        this.faults = faults;
        this.service = service;
    }

    /** {@return the first listen address} */
    public InetSocketAddress address() {
        return listenAddresses.getFirst();
    }

    /**
     * Starts listening.
     *
     * @throws IOException if an address cannot be bound
     */
    public void start() throws IOException {
        for (InetSocketAddress address : listenAddresses) {
            ServerSocketChannel channel = ServerSocketChannel.open();
            serverChannels.add(channel);
            try {
                channel.bind(address);
            } catch (IOException e) {
                close();
                throw new IOException(
                        "cannot listen on " + address.getHostString() + ":" + address.getPort() + ": "
                                + SystemError.describe(Step.BIND, e),
                        e);
            }
        }
        for (ServerSocketChannel channel : serverChannels) {
            acceptorThreads.add(Thread.ofPlatform().daemon().name("peer-port").start(() -> accept(channel)));
        }
    }

    private void accept(ServerSocketChannel channel) {
        while (channel.isOpen()) {
            try {
                SocketChannel connection = channel.accept();
                connections.add(connection);
                if (connections.size() > MAX_CONNECTIONS || !channel.isOpen()) {
                    disconnect(connection);
                } else {
                    Thread.ofPlatform().daemon().name("peer-in").start(() -> serve(connection));
                }
            } catch (IOException e) {
                if (channel.isOpen()) {
                    LOG.warn("cannot accept a peer connection: {}", e.getMessage());
                    // Pause before retrying, because the process may be temporarily out of file descriptors.
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
    }

    private void serve(SocketChannel connection) {
        try {
            PeerSockets.Accepted accepted = sockets.accept(connection);
            PeerConnection wire = accepted.wire();
            FaultyChannel channel = incomingChannel(accepted.caller(), wire);
            while (true) {
                PeerConnection.Message message = wire.read();
                channel.pass(() -> reply(wire, message));
            }
        } catch (PeerConnection.TooLongException e) {
            if (!hasReportedTooLong.getAndSet(true)) {
                LOG.warn(
                        "cannot receive {} from a peer: restart this member with the same"
                                + " --max-request-bytes as the others",
                        e.getMessage());
            }
        } catch (IOException e) {
            LOG.debug("peer connection closed", e);
        } finally {
            disconnect(connection);
        }
    }

    private FaultyChannel incomingChannel(Optional<MemberId> caller, PeerConnection wire) {
        return new FaultyChannel(() -> faults.flatMap(one -> one.effectOn(caller, Direction.IN)), wire);
    }

    private void reply(PeerConnection wire, PeerConnection.Message message) {
        CompletableFuture<byte[]> reply;
        try {
            reply = service.serve(message.kind(), message.content());
        } catch (IOException | RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        var _ = reply.whenComplete((content, failure) -> wire.send(
                failure == null
                        ? new PeerConnection.Message(DONE, message.callId(), content)
                        : errorResponse(message.callId(), failure)));
    }

    private static PeerConnection.Message errorResponse(long callId, Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        PeerException error =
                cause instanceof PeerException known ? known : new PeerException(Reason.FAILED, cause.toString());
        return new PeerConnection.Message(
                error.reason().code(),
                callId,
                String.valueOf(error.getMessage()).getBytes(StandardCharsets.UTF_8));
    }

    private void disconnect(SocketChannel connection) {
        connections.remove(connection);
        try {
            connection.close();
        } catch (IOException e) {
            LOG.debug("cannot close a peer connection", e);
        }
    }

    /** Closes all connections, and returns once the ports are released. */
    @Override
    public void close() {
        for (ServerSocketChannel channel : serverChannels) {
            try {
                channel.close();
            } catch (IOException e) {
                LOG.debug("cannot close a peer listener", e);
            }
        }
        connections.forEach(this::disconnect);
        // Wait for the acceptor threads to exit, because the OS does not release a port while a thread is blocked in
        // accept().
        for (Thread thread : acceptorThreads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
