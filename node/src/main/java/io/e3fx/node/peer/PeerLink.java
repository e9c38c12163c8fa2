package io.e3fx.node.peer;

import io.e3fx.node.faults.Effect;
import io.e3fx.node.peer.PeerException.Reason;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This member's connection to another one, for calls. It connects at once, and again each time that the connection is lost.
 * Calls wait for the first attempt. While the other member cannot be reached, calls fail at once, and the link tries again
 * after a short and constant pause, however long the member was away. Thread-safe; calling never blocks.
 */
public final class PeerLink implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final String name;
    private final Dialer dialer;
    private final Supplier<Optional<Effect>> faults;
    private final Timeouts timeouts = new Timeouts();

    // All guarded by this.
    private final Map<Long, CompletableFuture<byte[]>> open = new HashMap<>();
    private final Queue<PeerConnection.Message> waiting = new ArrayDeque<>();
    private State state = State.CONNECTING;
    private String whyFailing = "";
    private long lastCall;
    private @Nullable Connection connection;

    private enum State {
        /** Calls wait. */
        CONNECTING,
        CONNECTED,
        /** The last attempt has failed, and calls fail, too. */
        FAILING,
        CLOSED
    }

    /** Makes the connection. */
    @FunctionalInterface
    interface Dialer {
        /** Blocks, for a bounded time. */
        PeerConnection dial() throws IOException;
    }

    /** A connection that stands, and the faults on it. */
    private record Connection(PeerConnection wire, FaultyChannel channel) {
        void send(PeerConnection.Message message) {
            channel.pass(() -> wire.send(message));
        }
    }

    private PeerLink(String name, Dialer dialer, Supplier<Optional<Effect>> faults) {
        this.name = name;
        this.dialer = dialer;
        this.faults = faults;
    }

    /**
     * Begins to connect.
     *
     * @param name of the other side, for messages and the thread
     * @param faults the fault of this moment
     */
    static PeerLink open(String name, Dialer dialer, Supplier<Optional<Effect>> faults) {
        PeerLink link = new PeerLink(name, dialer, faults);
        Thread.ofPlatform().daemon().name("to " + name).start(link::run);
        return link;
    }

    /**
     * Calls the other member. The answer completes on the connection's thread: code that follows must not block.
     *
     * @param kind of the message, positive
     * @return the answer, or a failure with a {@link PeerException}
     */
    public CompletableFuture<byte[]> call(int kind, byte[] content) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        begin((byte) kind, content, answer);
        return answer;
    }

    /** The same, with a {@link java.util.concurrent.TimeoutException} when there is no answer after {@code most}. */
    public CompletableFuture<byte[]> call(int kind, byte[] content, Duration most) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        long call = begin((byte) kind, content, answer);
        var _ = answer.whenComplete((_, _) -> forget(call));
        return timeouts.limit(answer, most);
    }

    private long begin(byte kind, byte[] content, CompletableFuture<byte[]> answer) {
        PeerConnection.Message message;
        Connection current;
        String why;
        synchronized (this) {
            message = new PeerConnection.Message(kind, ++lastCall, content);
            current = connection;
            why = whyFailing;
            if (state != State.FAILING && state != State.CLOSED) {
                open.put(message.call(), answer);
                if (current == null) {
                    waiting.add(message);
                    return message.call();
                }
            }
        }
        if (current == null) {
            answer.completeExceptionally(notSent(why));
        } else {
            current.send(message);
        }
        return message.call();
    }

    private synchronized void forget(long call) {
        open.remove(call);
    }

    /** Whether calls have a chance, instead of failing at once. */
    public synchronized boolean isReachable() {
        return state == State.CONNECTING || state == State.CONNECTED;
    }

    private void run() {
        while (awaitTurn()) {
            boolean wasHeard = false;
            try (PeerConnection wire = dialer.dial()) {
                connected(wire);
                while (true) {
                    answered(wire.read());
                    wasHeard = true;
                }
            } catch (IOException e) {
                // A member that accepts connections and never answers is not there.
                lost(e, wasHeard);
            }
        }
    }

    /** Waits for the next attempt; false when the link is closed. */
    private synchronized boolean awaitTurn() {
        long end = System.nanoTime() + PAUSE.toNanos();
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

    /** Takes a new connection; waiting calls go first. */
    private synchronized void connected(PeerConnection wire) throws IOException {
        if (state == State.CLOSED) {
            throw new IOException("this member is stopping");
        }
        Connection made = new Connection(wire, new FaultyChannel(faults, wire));
        connection = made;
        state = State.CONNECTED;
        while (!waiting.isEmpty()) {
            made.send(waiting.remove());
        }
    }

    private void answered(PeerConnection.Message message) {
        CompletableFuture<byte[]> answer;
        synchronized (this) {
            answer = open.remove(message.call());
        }
        if (answer == null) {
            return; // The call's time was over.
        }
        if (message.kind() == PeerServer.DONE) {
            answer.complete(message.content());
        } else {
            answer.completeExceptionally(new PeerException(
                    Reason.of(message.kind()), new String(message.content(), StandardCharsets.UTF_8)));
        }
    }

    private void lost(IOException why, boolean isTriedAtOnce) {
        PeerException reason;
        List<CompletableFuture<byte[]>> failed;
        synchronized (this) {
            reason = connection == null
                    ? notSent(why.toString())
                    : new PeerException(Reason.LOST, "connection to " + name + " lost");
            if (state != State.CLOSED) {
                state = isTriedAtOnce ? State.CONNECTING : State.FAILING;
                whyFailing = why.toString();
            }
            failed = takeCalls();
        }
        failed.forEach(answer -> answer.completeExceptionally(reason));
    }

    /**
     * Lets go of the connection and of all calls. Under the lock that changes the state: a call in between would have neither
     * an answer nor a failure.
     */
    private List<CompletableFuture<byte[]>> takeCalls() {
        connection = null;
        waiting.clear();
        List<CompletableFuture<byte[]>> calls = List.copyOf(open.values());
        open.clear();
        return calls;
    }

    private PeerException notSent(String why) {
        return new PeerException(Reason.NOT_SENT, "no connection to " + name + ": " + why);
    }

    /** Tries at once, because the other member has called; calls wait for that. */
    synchronized void hurry() {
        if (state == State.FAILING) {
            state = State.CONNECTING;
            notifyAll();
        }
    }

    /** Makes the connection anew, if there is one. */
    synchronized void renew() {
        if (connection != null) {
            connection.wire().close();
        }
    }

    @Override
    public void close() {
        List<CompletableFuture<byte[]>> failed;
        synchronized (this) {
            state = State.CLOSED;
            whyFailing = "this member is stopping";
            renew();
            notifyAll();
            failed = takeCalls();
        }
        failed.forEach(answer -> answer.completeExceptionally(notSent("this member is stopping")));
    }
}
