package io.e3fx.app.ssh;

import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Tunnel;
import io.e3fx.client.transport.TunnelException;
import io.e3fx.os.Sockets;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Supervises the process of a tunnel: ssh or a tunnel command. The process runs while at least one {@code Hold} is
 * open, and is restarted with back-off when the connection drops. If a failure needs user action, the process is not
 * restarted until {@link #retry} is called. Thread-safe.
 */
public final class ProcessTunnel implements Tunnel {

    /**
     * How long the process keeps running after the last {@code Hold} is closed. The delay lets a new tab reuse the
     * tunnel that the connection check has just opened, without a second login.
     */
    static final Duration LINGER = Duration.ofSeconds(3);

    private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);
    private static final Duration UNTIL_RETRY = Duration.ofDays(10_000);

    /** A handle that keeps the tunnel open until the handle is closed. Closing is idempotent. */
    public interface Hold extends AutoCloseable {
        @Override
        void close();
    }

    private sealed interface State {
        record Stopped() implements State {}

        record Connecting() implements State {}

        record Up(Optional<SocketAddress> proxy, Map<String, byte[]> files) implements State {}

        record Down() implements State {}
    }

    private final Route route;
    private final Function<ProcessTunnel, Attempt> attempts;
    private State state = new State.Stopped();
    private Optional<TunnelFailure> failure = Optional.empty();
    private @Nullable Thread supervisor;
    private int holders;
    private long releases;

    ProcessTunnel(Route route, Function<ProcessTunnel, Attempt> attempts) {
        this.route = route;
        this.attempts = attempts;
    }

    public Route route() {
        return route;
    }

    /** Returns one of the route's {@link RemoteFiles}, which are in memory while the tunnel is up. */
    public synchronized byte[] file(String path) throws IOException {
        byte[] content = state instanceof State.Up up ? up.files().get(path) : null;
        if (content == null) {
            throw notConnected();
        }
        return content.clone();
    }

    /**
     * Keeps the tunnel open until the returned handle is closed. Starts the process if it is not running. Does not
     * block.
     */
    public synchronized Hold hold() {
        holders++;
        if (supervisor == null) {
            start();
        }
        AtomicBoolean isHeld = new AtomicBoolean(true);
        return () -> {
            if (isHeld.getAndSet(false)) {
                release();
            }
        };
    }

    /**
     * Reconnects immediately if the tunnel is down but in use. This may show a prompt, so call it only in response to a
     * user action.
     */
    public synchronized void retry() {
        if (state instanceof State.Down) {
            set(new State.Connecting());
        }
    }

    /** Like {@link #retry}, but also restarts a tunnel that has fetched {@link RemoteFiles}, to get their renewals. */
    public synchronized void fetchFilesAgain() {
        if (state instanceof State.Up up && !up.files().isEmpty()) {
            stop();
            start();
        } else {
            retry();
        }
    }

    /**
     * Reconnects if the tunnel is down, and waits until it is up or has failed. The caller must have an open
     * {@code Hold}.
     *
     * @return the failure, or empty if the tunnel is up
     */
    public synchronized Optional<TunnelFailure> open() throws InterruptedException {
        retry();
        await(() -> !(state instanceof State.Connecting), UNTIL_RETRY);
        return state instanceof State.Stopped
                ? Optional.of(new TunnelFailure(route, TunnelFailure.Kind.CANCELLED, ""))
                : failure;
    }

    /** The most recent failure; cleared when the tunnel comes up. */
    public synchronized Optional<TunnelFailure> failure() {
        return failure;
    }

    @Override
    public Socket connect(Endpoint member, Duration timeout) throws IOException {
        Optional<SocketAddress> proxy = proxy(member, timeout);
        if (proxy.isEmpty()) {
            return connect(Sockets.direct(), member, timeout);
        }
        try {
            return connect(SocksSocket.through(proxy.get()), member, timeout);
        } catch (InterruptedIOException timedOutOrCancelled) {
            throw timedOutOrCancelled;
        } catch (IOException _) {
            // If the target is unreachable, ssh closes the connection instead of sending a SOCKS error.
            throw new TunnelException(unreachableText());
        }
    }

    private Socket connect(Socket socket, Endpoint member, Duration timeout) throws IOException {
        try {
            socket.connect(address(member), Math.toIntExact(timeout.toMillis()));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public String unreachableText() {
        return "not reachable from the SSH host " + route.name();
    }

    @Override
    public Optional<SocketAddress> proxy(Endpoint member, Duration timeout) throws IOException {
        if (route instanceof Route.Command && !Route.Command.canForward(address(member))) {
            throw new TunnelException("not forwarded by " + route.name());
        }
        return awaitProxy(timeout);
    }

    private InetSocketAddress address(Endpoint member) {
        String host = member.host().replaceAll("[\\[\\]]", "");
        return route instanceof Route.Ssh
                ? InetSocketAddress.createUnresolved(host, member.port())
                : new InetSocketAddress(host, member.port());
    }

    private synchronized Optional<SocketAddress> awaitProxy(Duration timeout) throws IOException {
        try {
            // Wait for the tunnel to connect, unless it has already failed. Reconnecting may take long, and requests
            // should fail fast.
            await(() -> !(state instanceof State.Connecting) || failure.isPresent(), timeout);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("cancelled");
        }
        if (state instanceof State.Up up) {
            return up.proxy();
        }
        throw notConnected();
    }

    private TunnelException notConnected() {
        return new TunnelException("the tunnel via " + route.name() + " is not connected");
    }

    private synchronized void release() {
        holders--;
        long release = ++releases;
        if (holders == 0 && state instanceof State.Up) {
            CompletableFuture.delayedExecutor(LINGER.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> stopIfUnused(release));
        } else {
            stopIfUnused(release);
        }
    }

    private synchronized void stopIfUnused(long release) {
        if (holders == 0 && release == releases) {
            stop();
        }
    }

    private synchronized void start() {
        set(new State.Connecting());
        supervisor = Thread.ofVirtual().name("ssh").start(this::supervise);
    }

    synchronized void stop() {
        if (supervisor != null) {
            supervisor.interrupt();
            supervisor = null;
        }
        failure = Optional.empty();
        set(new State.Stopped());
    }

    private void supervise() {
        Duration backoff = MIN_BACKOFF;
        try {
            while (true) {
                long startNanos = System.nanoTime();
                Attempt attempt = attempts.apply(this);
                TunnelFailure cause = run(attempt);
                if (System.nanoTime() - startNanos > MAX_BACKOFF.toNanos()) {
                    backoff = MIN_BACKOFF;
                }
                pause(cause, cause.isTransient() && !attempt.hasFailedLogin() ? backoff : UNTIL_RETRY);
                backoff = Duration.ofMillis(Math.min(2 * backoff.toMillis(), MAX_BACKOFF.toMillis()));
            }
        } catch (InterruptedException _) {
            // The tunnel was stopped.
        }
    }

    /** Reports a defect as a dropped connection, so that the tunnel is retried and does not stay "connecting". */
    private TunnelFailure run(Attempt attempt) throws InterruptedException {
        try {
            return attempt.run();
        } catch (RuntimeException | Error defect) {
            Defects.report(defect);
            return new TunnelFailure(
                    route, TunnelFailure.Kind.DISCONNECTED, defect.getClass().getSimpleName());
        }
    }

    synchronized void ready(Optional<SocketAddress> proxy, Map<String, byte[]> files) {
        if (Thread.currentThread().equals(supervisor)) {
            failure = Optional.empty();
            set(new State.Up(proxy, files));
        }
    }

    private synchronized void pause(TunnelFailure cause, Duration duration) throws InterruptedException {
        checkSupervisor();
        failure = Optional.of(cause);
        set(new State.Down());
        await(() -> !(state instanceof State.Down), duration);
        checkSupervisor();
        set(new State.Connecting());
    }

    private void checkSupervisor() throws InterruptedException {
        if (!Thread.currentThread().equals(supervisor)) {
            throw new InterruptedException();
        }
    }

    private synchronized void set(State next) {
        state = next;
        notifyAll();
    }

    private synchronized void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean() && deadlineNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        }
    }
}
