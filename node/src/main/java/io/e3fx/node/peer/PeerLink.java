package io.e3fx.node.peer;

import io.e3fx.node.faults.Effect;
import io.e3fx.node.peer.PeerException.Reason;
import io.e3fx.os.SystemError;
import io.e3fx.os.SystemError.Step;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing connection to a peer. It connects immediately and reconnects automatically. Calls wait for the first
 * attempt. While the peer is unreachable, calls fail immediately and the link retries at a short, fixed interval.
 * Thread-safe; calls never block.
 */
public final class PeerLink implements AutoCloseable {
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    /** The minimum age of a connection that is replaced because of a rejection. */
    static final Duration REDIAL_DELAY = Duration.ofSeconds(1);

    private final String name;
    private final Dialer dialer;
    private final Supplier<Optional<Effect>> faults;
    private final LongSupplier nanoTime;
    private final Timeouts timeouts = new Timeouts();

    // The following fields are guarded by this.
    private final Map<Long, CompletableFuture<byte[]>> pendingCalls = new HashMap<>();
    private final Queue<PeerConnection.Message> waiting = new ArrayDeque<>();
    private State state = State.CONNECTING;
    private String failureMessage = "";
    private long lastCallId;
    private long nextRedialNanos;
    private int redials;
    private @Nullable Connection connection;

    private enum State {
        /** A connection attempt is in progress; calls are queued until it ends. */
        CONNECTING,
        CONNECTED,
        /** The last connection attempt failed; calls fail immediately. */
        FAILING,
        CLOSED
    }

    @FunctionalInterface
    interface Dialer {
        /**
         * Connects to the peer. Blocks for a bounded time.
         *
         * @param redials how many connections were given up because of a rejection
         */
        PeerConnection dial(int redials) throws IOException;
    }

    /** An established connection and its fault injector. */
    private record Connection(PeerConnection wire, FaultyChannel channel) {
        void send(PeerConnection.Message message) {
            channel.pass(() -> wire.send(message));
        }
    }

    private PeerLink(String name, Dialer dialer, Supplier<Optional<Effect>> faults, LongSupplier nanoTime) {
        this.name = name;
        this.dialer = dialer;
        this.faults = faults;
        this.nanoTime = nanoTime;
    }

    /**
     * Creates a link and starts connecting.
     *
     * @param name the peer's name, for error messages and the thread name
     * @param faults supplies the active injected fault, if any
     * @param nanoTime the clock for {@link #REDIAL_DELAY}
     */
    static PeerLink open(String name, Dialer dialer, Supplier<Optional<Effect>> faults, LongSupplier nanoTime) {
        PeerLink link = new PeerLink(name, dialer, faults, nanoTime);
        Thread.ofPlatform().daemon().name("to " + name).start(link::run);
        return link;
    }

    /**
     * Calls the peer. The future completes on the connection's thread, so callbacks must not block.
     *
     * @param kind the message kind; must be positive
     * @return the response; fails with a {@link PeerException}
     */
    public CompletableFuture<byte[]> call(int kind, byte[] content) {
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        begin((byte) kind, content, response);
        return response;
    }

    /**
     * Calls the peer, and fails with a {@link java.util.concurrent.TimeoutException} if no response arrives in time.
     */
    public CompletableFuture<byte[]> call(int kind, byte[] content, Duration timeout) {
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        long callId = begin((byte) kind, content, response);
        var _ = response.whenComplete((_, _) -> forget(callId));
        return timeouts.orTimeout(response, timeout);
    }

    private long begin(byte kind, byte[] content, CompletableFuture<byte[]> response) {
        PeerConnection.Message message;
        Connection current;
        String reasonText;
        synchronized (this) {
            message = new PeerConnection.Message(kind, ++lastCallId, content);
            current = connection;
            reasonText = failureMessage;
            if (state != State.FAILING && state != State.CLOSED) {
                pendingCalls.put(message.callId(), response);
                if (current == null) {
                    waiting.add(message);
                    return message.callId();
                }
            }
        }
        if (current == null) {
            response.completeExceptionally(notSent(reasonText));
        } else {
            current.send(message);
        }
        return message.callId();
    }

    private synchronized void forget(long callId) {
        pendingCalls.remove(callId);
    }

    /** Returns false if calls would currently fail immediately. */
    public synchronized boolean isReachable() {
        return state == State.CONNECTING || state == State.CONNECTED;
    }

    private void run() {
        while (awaitNextAttempt()) {
            boolean hasResponded = false;
            try (PeerConnection wire = dialer.dial(redials())) {
                connected(wire);
                while (true) {
                    onResponse(wire.read());
                    hasResponded = true;
                }
            } catch (IOException e) {
                // If the peer has responded on this connection, reconnect at once. Otherwise treat the peer as
                // unreachable and retry after a delay.
                onConnectionLost(e, hasResponded);
            }
        }
    }

    /** Waits until the next connection attempt is due. Returns false if the link is closed. */
    private synchronized boolean awaitNextAttempt() {
        long end = System.nanoTime() + RETRY_DELAY.toNanos();
        while (state == State.FAILING && end - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, Math.max(1, end - System.nanoTime()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return state != State.CLOSED;
    }

    /** Switches to a new connection, and sends the calls that were queued while connecting. */
    private synchronized void connected(PeerConnection wire) throws IOException {
        if (state == State.CLOSED) {
            throw new IOException("this member is stopping");
        }
        Connection established = new Connection(wire, new FaultyChannel(faults, wire));
        connection = established;
        nextRedialNanos = nanoTime.getAsLong() + REDIAL_DELAY.toNanos();
        state = State.CONNECTED;
        while (!waiting.isEmpty()) {
            established.send(waiting.remove());
        }
    }

    private void onResponse(PeerConnection.Message message) {
        CompletableFuture<byte[]> response;
        synchronized (this) {
            response = pendingCalls.remove(message.callId());
        }
        if (response == null) {
            return; // Ignore a late response to a call that has timed out.
        }
        if (message.kind() == PeerServer.DONE) {
            response.complete(message.content());
        } else {
            response.completeExceptionally(new PeerException(
                    Reason.of(message.kind()), new String(message.content(), StandardCharsets.UTF_8)));
        }
    }

    private void onConnectionLost(IOException cause, boolean retryImmediately) {
        PeerException reason;
        List<CompletableFuture<byte[]>> failed;
        synchronized (this) {
            String problem = SystemError.of(connection == null ? Step.CONNECT : Step.TRANSFER, cause)
                    .map(SystemError::text)
                    .orElseGet(cause::toString);
            reason = pendingCallFailure(problem);
            if (state != State.CLOSED) {
                state = retryImmediately ? State.CONNECTING : State.FAILING;
                failureMessage = problem;
            }
            failed = takeCalls();
        }
        failed.forEach(response -> response.completeExceptionally(reason));
    }

    /**
     * Drops the connection, and removes and returns all pending calls. The caller must update {@code state} in the same
     * synchronized block. Otherwise a call that starts between the two steps would never complete.
     */
    private List<CompletableFuture<byte[]>> takeCalls() {
        connection = null;
        waiting.clear();
        List<CompletableFuture<byte[]>> calls = List.copyOf(pendingCalls.values());
        pendingCalls.clear();
        return calls;
    }

    /**
     * Returns the exception with which to fail the pending calls. If there is a connection, the peer may already have
     * received the calls, so the reason is {@code LOST} instead of {@code NOT_SENT}.
     */
    private PeerException pendingCallFailure(String reasonText) {
        return connection == null
                ? notSent(reasonText)
                : new PeerException(Reason.LOST, "connection to " + name + " lost");
    }

    private PeerException notSent(String reasonText) {
        return new PeerException(Reason.NOT_SENT, "no connection to " + name + ": " + reasonText);
    }

    /**
     * Retries a failed connection immediately. Use this when an incoming call shows that the peer is up again. During
     * the attempt, outgoing calls are queued instead of failing.
     */
    synchronized void retryNow() {
        if (state == State.FAILING) {
            state = State.CONNECTING;
            notifyAll();
        }
    }

    /**
     * Replaces the connection if a call that names its recipient was rejected, because the address may now belong to
     * another member. Keeps a connection that is younger than {@link #REDIAL_DELAY}.
     *
     * @param failure the failure of the call, or null if it succeeded
     */
    public void redialIfRejected(@Nullable Throwable failure) {
        if (failure instanceof PeerException error && error.reason() == Reason.REJECTED) {
            redial();
        }
    }

    private synchronized void redial() {
        long now = nanoTime.getAsLong();
        if (connection != null && now - nextRedialNanos >= 0) {
            nextRedialNanos = now + REDIAL_DELAY.toNanos();
            redials++;
            reconnect();
        }
    }

    private synchronized int redials() {
        return redials;
    }

    /** Closes the current connection, if any, which triggers a reconnect. */
    synchronized void reconnect() {
        if (connection != null) {
            connection.wire().close();
        }
    }

    @Override
    public void close() {
        PeerException reason;
        List<CompletableFuture<byte[]>> failed;
        synchronized (this) {
            state = State.CLOSED;
            failureMessage = "this member is stopping";
            reason = pendingCallFailure(failureMessage);
            reconnect();
            notifyAll();
            failed = takeCalls();
        }
        failed.forEach(response -> response.completeExceptionally(reason));
    }
}
